import type { Reader, Writer } from './byte-stream.ts';
import { readPlanes, writePlanes } from './planes.ts';

const POWERS = Array.from({ length: 10 }, (_, scale) => 10 ** scale);
/** Twice the difference of two such integers is still exact. */
const MAX_INTEGER = 2 ** 51;
const DOUBLES = POWERS.length;
/** Added to the scale if each value differs from the one before, so that no gaps are stored. */
const ALL_CHANGE = 16;
const WORD = 2 ** 32;

/** What the columns of all series in a page share. Similar numbers lie together, because that compresses best. */
export interface Streams<T> {
  /** How each column is stored, and its first value. */
  readonly forms: T;
  /** How many values repeat the one before, between two changes. */
  readonly gaps: T;
  /** The changes: the lowest byte of each, then the next byte of each … */
  readonly planes: T;
}

const isExact = (value: number, factor: number): boolean => {
  const integer = Math.round(value * factor);
  return Math.abs(integer) <= MAX_INTEGER && integer / factor === value && !Object.is(value, -0);
};

/** The power of ten that turns every value into an exact integer; null: there is none, or a value is −0. */
const scaleOf = (values: readonly number[]): number | null => {
  let scale = 0;
  for (const value of values)
    while (!isExact(value, POWERS[scale] ?? 0)) {
      scale += 1;
      if (scale === POWERS.length) return null;
    }
  const factor = POWERS[scale] ?? 0;
  return scale === 0 || values.every((value) => isExact(value, factor)) ? scale : null;
};

/** Two words for each step of one column after another, because most columns are short. */
let steps = new Uint32Array(1024);

/** Integers are stored by how much more than the smallest step it is from each to the next. */
const writeIntegers = ({ forms, planes }: Streams<Writer>, integers: readonly number[]): void => {
  forms.signed(integers[0] ?? 0);
  if (integers.length === 1) return;
  let [least, most] = [Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY];
  for (let i = 1; i < integers.length; i += 1) {
    const step = (integers[i] ?? 0) - (integers[i - 1] ?? 0);
    if (step < least) least = step;
    if (step > most) most = step;
  }
  const size = 2 * (integers.length - 1);
  if (steps.length < size) steps = new Uint32Array(2 * size);
  const words = steps.subarray(0, size);
  for (let i = 1; i < integers.length; i += 1) {
    const above = (integers[i] ?? 0) - (integers[i - 1] ?? 0) - least;
    words[2 * i - 2] = above;
    words[2 * i - 1] = above < WORD ? 0 : Math.floor(above / WORD);
  }
  let bytes = 0;
  for (let left = most - least; left >= 1; left /= 256) bytes += 1;
  forms.signed(least);
  forms.byte(bytes);
  writePlanes(planes, words, bytes);
};

const stepAt = (bytes: Uint8Array, at: number, width: number, length: number): number => {
  let step = 0;
  for (let plane = width - 1; plane >= 0; plane -= 1) step = step * 256 + (bytes[at + plane * length] ?? 0);
  return step;
};

/** Reads the first `needed` of `count` integers to the places from `first` on. */
const readIntegers = (
  { forms, planes }: Streams<Reader>,
  count: number,
  needed: number,
  into: Float64Array,
  first: number,
): void => {
  into[first] = forms.signed();
  if (count === 1) return;
  const least = forms.signed();
  const width = forms.byte();
  const { bytes, position } = planes;
  const length = count - 1;
  planes.skip(width * length);
  let integer = into[first] ?? 0; // a double from the start, which keeps the loops free of checks
  // Most steps have one or two bytes.
  if (width === 1)
    for (let i = 1; i < needed; i += 1) into[first + i] = integer += least + (bytes[position + i - 1] ?? 0);
  else if (width === 2)
    for (let i = 1, at = position; i < needed; i += 1, at += 1)
      into[first + i] = integer += least + ((bytes[at] ?? 0) | ((bytes[at + length] ?? 0) << 8));
  else
    for (let i = 1; i < needed; i += 1)
      into[first + i] = integer += least + stepAt(bytes, position + i - 1, width, length);
};

/** Doubles are stored by the bits in which each differs from the one before. */
const writeDoubles = ({ planes }: Streams<Writer>, values: readonly number[]): void => {
  const words = new Uint32Array(Float64Array.from(values).buffer);
  for (let i = words.length - 1; i > 1; i -= 1) words[i] = (words[i] ?? 0) ^ (words[i - 2] ?? 0);
  writePlanes(planes, words, 8);
};
const readDoubles = ({ planes }: Streams<Reader>, count: number): Float64Array => {
  const words = readPlanes(planes, count, 8);
  for (let i = 2; i < words.length; i += 1) words[i] = (words[i] ?? 0) ^ (words[i - 2] ?? 0);
  return new Float64Array(words.buffer);
};

/** A column of numbers without those that repeat the one before. */
export interface ChangedNumbers {
  /** Starts with the first number of the column. */
  readonly changed: readonly number[];
  /** How many numbers were left out before each of `changed` but the first. */
  readonly gaps: readonly number[];
}

export const changesIn = (values: readonly number[]): ChangedNumbers => {
  let last = values[0] ?? 0;
  const changed = [last];
  const gaps: number[] = [];
  let repeats = 0;
  for (let i = 1; i < values.length; i += 1) {
    const value = values[i] ?? 0;
    if (Object.is(value, last)) repeats += 1;
    else {
      gaps.push(repeats);
      changed.push(value);
      last = value;
      repeats = 0;
    }
  }
  return { changed, gaps };
};

/**
 * Writes the numbers of one series as changes: where they are, and by how much. Most numbers are integers or have a few
 * decimals, and their steps are small.
 * @param count how many numbers there are with those left out
 */
export const writeChanges = (
  out: Streams<Writer>,
  { changed, gaps }: ChangedNumbers,
  count: number,
): void => {
  if (count === 0) return;
  const scale = scaleOf(changed);
  const areAllChanged = changed.length === count;
  out.forms.byte((scale ?? DOUBLES) + (areAllChanged ? ALL_CHANGE : 0));
  if (!areAllChanged) {
    out.forms.varint(changed.length);
    for (const gap of gaps) out.gaps.varint(gap);
  }
  if (scale === null) writeDoubles(out, changed);
  else {
    const factor = POWERS[scale] ?? 0;
    writeIntegers(out, scale === 0 ? changed : changed.map((value) => Math.round(value * factor)));
  }
};

let decoded = new Float64Array(1024);

/**
 * @param needed only so many of the first are decoded
 * @returns an array that starts with the numbers. The next call overwrites it
 * @throws RangeError if the column doesn't have this number of values
 */
export const readChanges = (from: Streams<Reader>, count: number, needed = count): Float64Array => {
  if (decoded.length < count) decoded = new Float64Array(2 * count);
  const values = decoded;
  if (count === 0) return values;
  const form = from.forms.byte();
  const scale = form % ALL_CHANGE;
  const changes = form >= ALL_CHANGE ? count : from.forms.varint();
  if (changes < 1 || changes > count || scale > DOUBLES) throw new RangeError('a column can’t be read');
  // The changes lie at the end, so that repeating one never overwrites the next.
  const first = count - changes;
  const read = Math.min(changes, needed);
  if (scale === DOUBLES) values.set(readDoubles(from, changes), first);
  else readIntegers(from, changes, read, values, first);
  if (scale > 0 && scale < DOUBLES) {
    const factor = POWERS[scale] ?? 0;
    for (let i = first; i < first + read; i += 1) values[i] = (values[i] ?? 0) / factor;
  }
  if (changes === count) return values;
  for (let i = first, length = 0; length < needed; i += 1) {
    const value = values[i] ?? 0;
    const end = i === count - 1 ? count : length + 1 + from.gaps.varint();
    if (end > i + 1) throw new RangeError('a column is longer than it says');
    while (length < end) values[length++] = value;
  }
  return values;
};

/** Moves on as `readChanges` would, without creating anything. */
export const skipChanges = ({ forms, gaps, planes }: Streams<Reader>, count: number): void => {
  if (count === 0) return;
  const form = forms.byte();
  const changes = form >= ALL_CHANGE ? count : forms.varint();
  if (changes < count) gaps.skipVarints(changes - 1);
  if (form % ALL_CHANGE === DOUBLES) return planes.skip(8 * changes);
  forms.skipVarints(Math.min(2, changes));
  if (changes > 1) planes.skip(forms.byte() * (changes - 1));
};
