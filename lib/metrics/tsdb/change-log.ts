import { EntriesByRef } from './by-ref.ts';

const CHUNK_BITS = 14;
const CHUNK_SIZE = 2 ** CHUNK_BITS;
const IN_CHUNK = CHUNK_SIZE - 1;

/** The 32-bit words of an entry: two for its value, then these. */
const [ORDINAL, PREVIOUS, WORDS] = [2, 3, 4];

/** A part of a log. What a query reads of an entry lies together, because the entries of a series are far apart. */
export class LogChunk {
  readonly ref = new Int32Array(CHUNK_SIZE);
  readonly words = new Int32Array(WORDS * CHUNK_SIZE);
  /** The same memory. Every second one is a value. */
  readonly doubles = new Float64Array(this.words.buffer);
}

/** The ordinal of an entry, whether its series became stale there or not. */
export const ordinalOf = (written: number): number => (written < 0 ? -1 - written : written);

/** The entries of a series in parallel columns, newest first. */
export interface Chain {
  readonly entries: number[];
  readonly ordinals: number[];
  readonly values: number[];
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
    chunk.words[WORDS * at + ORDINAL] = ordinal;
    chunk.doubles[2 * at] = value;
    chunk.words[WORDS * at + PREVIOUS] = this.tail.replace(ref, entry);
    this.length = entry + 1;
  }

  /**
   * Reads the entries that give a series its values at the scrapes from `first` on, before `end`.
   * @returns how many there are; the arrays may be longer
   */
  chain(ref: number, first: number, end: number, { entries, ordinals, values }: Chain): number {
    const chunks = this.#chunks;
    let count = 0;
    for (let entry = this.tail.get(ref); entry >= 0;) {
      const chunk = chunks[entry >>> CHUNK_BITS];
      if (chunk === undefined) break;
      const at = entry & IN_CHUNK;
      const written = chunk.words[WORDS * at + ORDINAL] ?? 0;
      if (ordinalOf(written) < end) {
        entries[count] = entry;
        ordinals[count] = written;
        values[count++] = chunk.doubles[2 * at] ?? 0;
        if (ordinalOf(written) <= first) break;
      }
      entry = chunk.words[WORDS * at + PREVIOUS] ?? -1;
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
      copy.ref.set(chunk.ref.subarray(start, end), done);
      for (let at = start; at < end; at += 1, done += 1) {
        copy.ordinal[done] = chunk.words[WORDS * at + ORDINAL] ?? 0;
        copy.value[done] = chunk.doubles[2 * at] ?? 0;
      }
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
