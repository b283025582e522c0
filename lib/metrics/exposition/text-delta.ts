import type { Exemplar } from '#lib/model/series/exemplar.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';

import { readTail } from './line-reader.ts';
import { parseNumber } from './number.ts';
import { NO_VALUE } from './text-body.ts';
import type { Held } from './text-body.ts';
import { LF, Rejected, SPACE } from './text-key.ts';

const ZERO = 0x30;
/** Every integer with so many digits is exact in a double. */
const EXACT_DIGITS = 15;

/** The number of equal bytes from these offsets. Compares four 32-bit words at a time, in the byte order of most machines. */
const equalRun = (a: DataView, aAt: number, b: DataView, bAt: number, most: number): number => {
  let n = 0;
  while (
    n + 16 <= most &&
    ((a.getInt32(aAt + n, true) ^ b.getInt32(bAt + n, true)) |
      (a.getInt32(aAt + n + 4, true) ^ b.getInt32(bAt + n + 4, true)) |
      (a.getInt32(aAt + n + 8, true) ^ b.getInt32(bAt + n + 8, true)) |
      (a.getInt32(aAt + n + 12, true) ^ b.getInt32(bAt + n + 12, true))) ===
      0
  )
    n += 16;
  for (; n + 4 <= most; n += 4) {
    const different = a.getInt32(aAt + n, true) ^ b.getInt32(bAt + n, true);
    if (different !== 0) return n + ((31 - Math.clz32(different & -different)) >> 3); // its lowest bit
  }
  while (n < most && a.getUint8(aAt + n) === b.getUint8(bAt + n)) n += 1;
  return n;
};

const viewOf = (bytes: Uint8Array): DataView =>
  new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);

/**
 * The exemplar after a value, and where its line ends.
 * @returns null if the line has a timestamp or an error, which the full parse handles
 */
const exemplarAfter = (
  body: Uint8Array,
  from: number,
): { readonly end: number; readonly exemplars: readonly Exemplar[] } | null => {
  const newline = body.indexOf(LF, from);
  const end = newline === -1 ? body.length : newline;
  try {
    const { stampMs, exemplars } = readTail(body, from, end, 'openmetrics');
    return stampMs === null ? { end, exemplars } : null;
  } catch (cause) {
    if (cause instanceof Rejected) return null;
    throw cause;
  }
};

/** What differs between two bodies with the same lines. The next comparison overwrites its columns. */
export interface Delta {
  /** The series whose value changed, by local id, and their new values. */
  readonly locals: Int32Array;
  readonly values: Float64Array;
  readonly exemplars: readonly { readonly local: number; readonly exemplars: readonly Exemplar[] }[];
  /** Pairs of a line and its new length. */
  readonly lengths: Int32Array;
}

const columnsFor = (lines: number) => ({
  locals: new Int32Array(lines),
  values: new Float64Array(lines),
  lengths: new Int32Array(2 * lines),
});
let columns = columnsFor(0);

/**
 * Compares a body with the one before. Equal parts are skipped, and only changed numbers are parsed.
 * @param values the current value of each series
 * @returns null if anything but values changed
 */
export const deltaOf = (before: Held, body: Uint8Array, values: readonly SampleValue[]): Delta | null => {
  const old = viewOf(before.body.memory);
  const fresh = viewOf(body);
  const { format } = before;
  const { count, length: lineLengths, valueAt: valueStarts, local: lineLocals } = before.lines;
  if (columns.locals.length < count) columns = columnsFor(count);
  const { locals, values: numbers, lengths } = columns;
  const exemplars: Delta['exemplars'][number][] = [];
  const size = body.length;
  let changed = 0;
  let resized = 0;
  let was = 0;
  let at = 0;
  let line = 0;
  while (line < count) {
    let run = equalRun(old, was, fresh, at, Math.min(before.body.length - was, size - at));
    for (; line < count && (lineLengths[line] ?? 0) <= run; line += 1) {
      const length = lineLengths[line] ?? 0;
      was += length;
      at += length;
      run -= length;
    }
    if (line === count) break;
    const valueAt = valueStarts[line] ?? NO_VALUE;
    if (run < valueAt) return null;
    const from = at + valueAt;
    // Most values are integers, which are read on the way to their end.
    let value = 0;
    let end = from;
    for (; end < size; end += 1) {
      const digit = (body[end] ?? 0) - ZERO;
      if (digit < 0 || digit > 9) break;
      value = value * 10 + digit;
    }
    if (end === from || end - from > EXACT_DIGITS || body[end] !== LF) {
      while (end < size && (body[end] ?? 0) > SPACE) end += 1;
      const parsed = parseNumber(body, from, end);
      if (parsed === null) return null; // the full parse reports the error
      value = parsed;
    }
    const local = lineLocals[line] ?? -1;
    if (end < size && body[end] !== LF) {
      const rest = format === 'openmetrics' ? exemplarAfter(body, end) : null;
      if (rest === null) return null;
      end = rest.end;
      if (rest.exemplars.length > 0) exemplars.push({ local, exemplars: rest.exemplars });
    }
    if (local >= 0 && !Object.is(values[local], value)) {
      locals[changed] = local;
      numbers[changed++] = value;
    }
    const next = Math.min(end + 1, size);
    if (next - at !== lineLengths[line]) {
      lengths[resized++] = line;
      lengths[resized++] = next - at;
    }
    was += lineLengths[line] ?? 0;
    at = next;
    line += 1;
  }
  const left = size - at;
  if (before.body.length - was !== left || equalRun(old, was, fresh, at, left) !== left) return null;
  return {
    locals: locals.subarray(0, changed),
    values: numbers.subarray(0, changed),
    exemplars,
    lengths: lengths.subarray(0, resized),
  };
};
