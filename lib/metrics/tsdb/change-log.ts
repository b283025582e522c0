import { EntriesByRef } from './by-ref.ts';

const CHUNK_BITS = 14;
const CHUNK_SIZE = 2 ** CHUNK_BITS;
const IN_CHUNK = CHUNK_SIZE - 1;

/** A part of a log, in parallel columns. */
export class LogChunk {
  readonly ref = new Int32Array(CHUNK_SIZE);
  readonly ordinal = new Int32Array(CHUNK_SIZE);
  readonly value = new Float64Array(CHUNK_SIZE);
  readonly previous = new Int32Array(CHUNK_SIZE);
}

/**
 * Changed values, in the order in which they were added. The entries of each series form a linked list, newest first.
 */
export class ChangeLog {
  length = 0;
  /** The newest entry of each series. */
  readonly tail = new EntriesByRef();
  readonly #chunks: LogChunk[] = [];
  readonly #spare: LogChunk[];

  /**
   * @param spare chunks of earlier logs, which are used first. With new ones, V8 would collect the whole heap for each
   *   64 MB of samples
   */
  constructor(spare: LogChunk[] = []) {
    this.#spare = spare;
  }

  /** @param ordinal negative (−1 − ordinal) where the series became stale */
  push(ref: number, ordinal: number, value: number): void {
    const entry = this.length;
    const chunk = this.#chunks[entry >>> CHUNK_BITS] ?? this.#grow();
    const at = entry & IN_CHUNK;
    chunk.ref[at] = ref;
    chunk.ordinal[at] = ordinal;
    chunk.value[at] = value;
    chunk.previous[at] = this.tail.replace(ref, entry);
    this.length = entry + 1;
  }

  /** The entry of the same series before this one; −1: none. */
  before(entry: number): number {
    return this.#chunks[entry >>> CHUNK_BITS]?.previous[entry & IN_CHUNK] ?? -1;
  }

  ordinal(entry: number): number {
    return this.#chunks[entry >>> CHUNK_BITS]?.ordinal[entry & IN_CHUNK] ?? 0;
  }

  value(entry: number): number {
    return this.#chunks[entry >>> CHUNK_BITS]?.value[entry & IN_CHUNK] ?? 0;
  }

  /**
   * Reads all entries of a series, newest first.
   * @returns how many there are; the arrays may be longer
   */
  chain(ref: number, ordinals: number[], values: number[]): number {
    let count = 0;
    for (let entry = this.tail.get(ref); entry >= 0; count += 1) {
      const chunk = this.#chunks[entry >>> CHUNK_BITS];
      if (chunk === undefined) break;
      const at = entry & IN_CHUNK;
      ordinals[count] = chunk.ordinal[at] ?? 0;
      values[count] = chunk.value[at] ?? 0;
      entry = chunk.previous[at] ?? -1;
    }
    return count;
  }

  /** A copy of the entries from `from` on, before `to`. */
  slice(from: number, to: number): { ref: Int32Array; ordinal: Int32Array; value: Float64Array } {
    const count = Math.min(to, this.length) - from;
    const copy = {
      ref: new Int32Array(count),
      ordinal: new Int32Array(count),
      value: new Float64Array(count),
    };
    for (let done = 0; done < count;) {
      const chunk = this.#chunks[(from + done) >>> CHUNK_BITS];
      if (chunk === undefined) break;
      const start = (from + done) & IN_CHUNK;
      const end = Math.min(CHUNK_SIZE, start + count - done);
      for (const column of ['ref', 'ordinal', 'value'] as const)
        copy[column].set(chunk[column].subarray(start, end), done);
      done += end - start;
    }
    return copy;
  }

  /** Leaves its memory to later logs. It can't be read afterwards. */
  release(): void {
    this.#spare.splice(0, this.#spare.length, ...this.#chunks.splice(0));
  }

  #grow(): LogChunk {
    const chunk = this.#spare.pop() ?? new LogChunk();
    this.#chunks.push(chunk);
    return chunk;
  }
}
