import { Reader, Writer } from '#lib/metrics/tsdb/byte-stream.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { Head } from './head.ts';
import type { Lines } from './lines.ts';
import type { Shape } from './shape.ts';
import { addWords } from './token-filter.ts';

/** A part of the lines in three blocks, which are compressed and read separately. */
export interface Chunk {
  /** Streams, times and shapes. */
  readonly columns: Uint8Array;
  /** The variables: for each shape, the first one of each of its lines, then the second ones and so on. */
  readonly variables: Uint8Array;
  /** The values of the metadata in the same order, and lines that are kept as a whole. */
  readonly values: Uint8Array;
  /** The words that can be searched, by hash. */
  readonly words: ReadonlySet<number>;
}

const NEWLINE = 10;
/** The usual size of the variables of a chunk. */
const VARIABLES_BYTES = 128 * 1024;
const escaped = (value: string): string =>
  /[\\\n]/.test(value) ? value.replaceAll('\\', '\\\\').replaceAll('\n', '\\n') : value;
const unescaped = (value: string): string =>
  value.includes('\\') ? value.replaceAll(/\\(.)/g, (_, next) => (next === 'n' ? '\n' : next)) : value;

/** The units that times are stored in. Most senders have milliseconds. */
const UNITS = [1_000_000, 1000, 1];

const writeTimes = (out: Writer, head: Head, lines: readonly number[]): void => {
  const unit = UNITS.find((size) => lines.every((line) => (head.us[line] ?? 0) % size === 0)) ?? 1;
  out.varint(unit);
  let before = 0;
  for (const line of lines) {
    const time = (head.us[line] ?? 0) / unit;
    out.signed(time - before);
    before = time;
  }
  const hasNs = lines.some((line) => head.ns[line] !== 0);
  out.byte(hasNs ? 1 : 0);
  if (hasNs) for (const line of lines) out.varint(head.ns[line] ?? 0);
};

const writeVariables = (out: Writer, head: Head, lines: readonly number[], count: number): void => {
  const { places, firstPlace } = head;
  for (let variable = 0; variable < count; variable += 1) {
    let size = 0;
    for (const line of lines) {
      const place = (firstPlace[line] ?? 0) + 2 * variable;
      size += (places[place + 1] ?? 0) - (places[place] ?? 0) + 1;
    }
    const room = out.room(size);
    let at = 0;
    for (const line of lines) {
      const place = (firstPlace[line] ?? 0) + 2 * variable;
      const record = head.recordOf(line);
      const end = places[place + 1] ?? 0;
      for (let i = places[place] ?? 0; i < end; i += 1) room[at++] = record[i] ?? 0;
      room[at++] = NEWLINE;
    }
  }
};

const writeValues = (
  out: Writer,
  head: Head,
  lines: readonly number[],
  { keys }: Shape,
  words: Set<number>,
): void => {
  const isWhole = keys[0] === '';
  const all = lines.map((line) => (isWhole ? [head.text(line), ...head.values(line)] : head.values(line)));
  for (const index of keys.keys()) {
    const text = Buffer.from(all.map((values) => `${escaped(values[index] ?? '')}\n`).join(''));
    addWords(text, 0, text.length, words);
    out.room(text.length).set(text);
  }
};

/** @param lines their indexes, sorted by stream and time */
export const encodeChunk = (head: Head, lines: readonly number[]): Chunk => {
  const [columns, variables, values] = [
    new Writer(8 * lines.length),
    new Writer(VARIABLES_BYTES),
    new Writer(),
  ];
  const words = new Set<number>();
  const { stream, shape } = head;
  const streams = Map.groupBy(lines, (line) => stream[line] ?? 0);
  columns.varint(lines.length);
  columns.varint(streams.size);
  for (const [stream, own] of streams) {
    columns.varint(stream);
    columns.varint(own.length);
  }
  writeTimes(columns, head, lines);
  const shapes = Map.groupBy(lines, (line) => shape[line] ?? 0);
  columns.varint(shapes.size);
  const places = new Map<number, number>();
  for (const [id, own] of shapes) {
    const shape = head.shapes[id];
    if (shape === undefined) continue;
    const before = [variables.bytes().length, values.bytes().length];
    places.set(id, places.size);
    writeVariables(variables, head, own, shape.parts.length - 1);
    if (shape.keys.length > 0) writeValues(values, head, own, shape, words);
    for (const number of [
      id,
      own.length,
      variables.bytes().length - (before[0] ?? 0),
      values.bytes().length - (before[1] ?? 0),
    ])
      columns.varint(number);
  }
  for (const line of lines) columns.varint(places.get(head.shape[line] ?? 0) ?? 0);
  addWords(variables.bytes(), 0, variables.bytes().length, words);
  return { columns: columns.bytes(), variables: variables.bytes(), values: values.bytes(), words };
};

/** The variables or metadata of the lines with one shape. */
interface Group {
  readonly shape: Shape;
  readonly lines: number;
  readonly variables: readonly [from: number, to: number];
  readonly values: readonly [from: number, to: number];
  /** Once they were needed. */
  variableTexts?: readonly string[];
  valueTexts?: readonly string[];
}

/** A chunk that was read. Its variables and values are only read when they are needed. */
export class ChunkLines implements Lines {
  readonly count: number;
  readonly us: Float64Array;
  readonly ns: Uint16Array;
  readonly stream: Int32Array;
  readonly shape: Int32Array;
  readonly streams: readonly Labels[];
  readonly shapes: readonly Shape[];
  readonly #groups = new Map<number, Group>();
  /** The place of each line among those with its shape. */
  readonly #places: Int32Array;
  readonly #readVariables: () => Buffer;
  readonly #readValues: () => Buffer;
  #variables: string | null = null;
  #values: Buffer | null = null;

  /** @throws RangeError if the columns are damaged */
  constructor(
    columns: Uint8Array,
    { streams, shapes }: Pick<Lines, 'streams' | 'shapes'>,
    readVariables: () => Buffer,
    readValues: () => Buffer,
  ) {
    this.streams = streams;
    this.shapes = shapes;
    this.#readVariables = readVariables;
    this.#readValues = readValues;
    const reader = new Reader(columns);
    const count = reader.varint();
    reader.expect(count);
    this.count = count;
    this.us = new Float64Array(count);
    this.ns = new Uint16Array(count);
    this.stream = new Int32Array(count);
    this.shape = new Int32Array(count);
    this.#places = new Int32Array(count);
    let at = 0;
    for (let left = reader.varint(); left > 0; left -= 1) {
      const stream = reader.varint();
      const end = at + reader.varint();
      this.stream.fill(stream, at, end);
      at = end;
    }
    const unit = reader.varint();
    let time = 0;
    for (let i = 0; i < count; i += 1) {
      time += reader.signed();
      this.us[i] = time * unit;
    }
    if (reader.byte() === 1) for (let i = 0; i < count; i += 1) this.ns[i] = reader.varint();
    const used: number[] = [];
    let [variables, values] = [0, 0];
    for (let left = reader.varint(); left > 0; left -= 1) {
      const [id, lines] = [reader.varint(), reader.varint()];
      const shape = shapes[id];
      if (shape === undefined) throw new RangeError('a shape is missing');
      const ends = [variables + reader.varint(), values + reader.varint()] as const;
      this.#groups.set(id, { shape, lines, variables: [variables, ends[0]], values: [values, ends[1]] });
      used.push(id);
      [variables, values] = ends;
    }
    const next = new Int32Array(used.length);
    for (let i = 0; i < count; i += 1) {
      const index = reader.varint();
      this.shape[i] = used[index] ?? 0;
      this.#places[i] = next[index] ?? 0;
      next[index] = (next[index] ?? 0) + 1;
    }
  }

  #group(line: number): Group {
    const group = this.#groups.get(this.shape[line] ?? -1);
    if (group === undefined) throw new RangeError('a line has no shape');
    return group;
  }

  #variablesOf(group: Group): string {
    // Variables are ASCII, which this decodes fastest.
    this.#variables ??= this.#readVariables().toString('latin1');
    return this.#variables.slice(...group.variables);
  }

  #valueOf(group: Group, place: number, key: number): string {
    group.valueTexts ??= (this.#values ??= this.#readValues()).toString('utf8', ...group.values).split('\n');
    return unescaped(group.valueTexts[key * group.lines + place] ?? '');
  }

  text(line: number): string {
    const group = this.#group(line);
    const { parts, keys } = group.shape;
    const place = this.#places[line] ?? 0;
    if (keys[0] === '') return this.#valueOf(group, place, 0);
    const variables = (group.variableTexts ??=
      parts.length === 1 ? [] : this.#variablesOf(group).split('\n'));
    let text = parts[0] ?? '';
    for (let i = 1, at = place; i < parts.length; i += 1, at += group.lines)
      text += (variables[at] ?? '') + (parts[i] ?? '');
    return text;
  }

  mayContain(): boolean {
    return true; // `hasVariable` has already excluded the others
  }

  metadata(line: number): Labels {
    const group = this.#group(line);
    const { keys } = group.shape;
    if (keys.length === 0) return {};
    const place = this.#places[line] ?? 0;
    return Object.fromEntries(
      keys.flatMap((key, i) => (key === '' ? [] : [[key, this.#valueOf(group, place, i)]])),
    );
  }

  hasVariable(shape: number, text: string, ignoresCase: boolean): boolean | null {
    const group = this.#groups.get(shape);
    if (group === undefined) return false;
    if (group.shape.keys[0] === '') return null;
    if (group.shape.parts.length === 1) return false;
    const variables = this.#variablesOf(group);
    return (ignoresCase ? variables.toLowerCase() : variables).includes(text);
  }
}
