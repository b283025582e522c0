import type { Task } from '#lib/model/task.ts';

import type { Draft } from './draft.ts';
import type { KeptBody } from './kept-body.ts';
import { keyOf, LineReader } from './line-reader.ts';
import type { TextFormat } from './line-reader.ts';

/** Reading this many bytes or finding this many series takes about a millisecond. */
const PIECE_BYTES = 64 * 1024;
const PIECE_SERIES = 500;
/** Marks a line whose value can't be replaced alone, for example because it has a timestamp. */
export const NO_VALUE = 0x7fffffff;

/**
 * The lines of one accepted body. A segment starts after the previous value line, so comments belong to the line
 * below them.
 */
export class Lines {
  count = 0;
  length = new Int32Array(64);
  keyAt = new Int32Array(64);
  keyLength = new Int32Array(64);
  valueAt = new Int32Array(64);
  local = new Int32Array(64);

  push(length: number, keyAt: number, keyLength: number, valueAt: number, local: number): void {
    if (this.count === this.length.length) this.#grow();
    this.length[this.count] = length;
    this.keyAt[this.count] = keyAt;
    this.keyLength[this.count] = keyLength;
    this.valueAt[this.count] = valueAt;
    this.local[this.count] = local;
    this.count += 1;
  }

  #grow(): void {
    for (const column of ['length', 'keyAt', 'keyLength', 'valueAt', 'local'] as const) {
      const larger = new Int32Array(this.count * 2);
      larger.set(this[column]);
      this[column] = larger;
    }
  }
}

/** The last accepted body. */
export interface Held {
  readonly body: KeptBody;
  readonly format: TextFormat;
  readonly lines: Lines;
  readonly samples: number;
  /** The samples that are left after relabeling, including repeated ones. */
  readonly kept: number;
}

/** The local ids of the series in a body, by key. */
export const keysIn = ({ body, lines }: Held): Map<string, number> => {
  const { bytes } = body;
  const keys = new Map<string, number>();
  let start = 0;
  for (let line = 0; line < lines.count; line += 1) {
    const from = start + (lines.keyAt[line] ?? 0);
    const local = lines.local[line] ?? -1;
    if (local >= 0) keys.set(keyOf(bytes, from, lines.keyLength[line] ?? 0), local);
    start += lines.length[line] ?? 0;
  }
  return keys;
};

const sameKey = (
  before: Held,
  line: number,
  start: number,
  body: Uint8Array,
  keyAt: number,
  keyLength: number,
): boolean => {
  const length = Math.abs(keyLength);
  if (keyLength !== before.lines.keyLength[line] || (before.lines.local[line] ?? -1) < 0) return false;
  const from = start + (before.lines.keyAt[line] ?? 0);
  for (let i = length - 1; i >= 0; i -= 1) if (before.body.memory[from + i] !== body[keyAt + i]) return false;
  return true;
};

/**
 * Reads every line of a text.
 * @param before the last accepted body, which usually has the same lines in the same order
 * @throws Rejected
 */
export function* readLines(
  body: Uint8Array,
  format: TextFormat,
  before: Held | null,
  draft: Draft,
): Task<Lines> {
  const lines = new Lines();
  const reader = new LineReader(body, format);
  let expected = 0;
  let expectedStart = 0;
  let segment = 0;
  let restAt = PIECE_BYTES;
  let restFound = PIECE_SERIES;
  while (reader.hasMore) {
    if (reader.next >= restAt || draft.found.size >= restFound) {
      restAt = reader.next + PIECE_BYTES;
      restFound = draft.found.size + PIECE_SERIES;
      yield;
    }
    if (!reader.read()) continue;
    const { at, keyLength } = reader;
    let local = -1;
    if (before !== null && expected < before.lines.count) {
      if (sameKey(before, expected, expectedStart, body, at, keyLength))
        local = before.lines.local[expected] ?? -1;
      expectedStart += before.lines.length[expected] ?? 0;
      expected += 1;
    }
    const added = draft.add(reader, local);
    if (added === null) continue;
    const valueAt = reader.isPlain ? reader.valueAt - segment : NO_VALUE;
    lines.push(reader.next - segment, at - segment, keyLength, valueAt, added);
    segment = reader.next;
  }
  return lines;
}
