import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

import { EntriesByRef } from './by-ref.ts';
import type { SampleBuffer } from './sample-buffer.ts';

const CHUNK_BITS = 14;
const CHUNK_SIZE = 2 ** CHUNK_BITS;
const IN_CHUNK = CHUNK_SIZE - 1;

/** Samples in parallel columns. */
interface Columns {
  readonly ref: Int32Array;
  readonly at: Float64Array;
  readonly value: Float64Array;
  readonly stale: Uint8Array;
}

const columnsFor = (count: number): Columns => ({
  ref: new Int32Array(count),
  at: new Float64Array(count),
  value: new Float64Array(count),
  stale: new Uint8Array(count),
});

interface Chunk extends Columns {
  readonly previous: Int32Array;
}

/**
 * Samples with their own timestamps, in the order in which they were added. The entries of each series form a linked
 * list, last one first. It grows by chunks, because copying to new memory costs more than adding the samples.
 */
export class OwnLog {
  length = 0;
  /** The last entry of each series. */
  readonly tail = new EntriesByRef();
  /** The newest entry of each series with a sample that isn't later than the ones before. */
  readonly #unordered = new EntriesByRef();
  readonly #chunks: Chunk[] = [];

  push(ref: number, at: Ms, value: number, stale: boolean): void {
    const entry = this.length;
    const before = this.tail.replace(ref, entry);
    const unordered = this.#unordered.get(ref);
    const newest = unordered >= 0 ? unordered : before;
    if (newest >= 0 && at <= this.at(newest)) this.#unordered.replace(ref, newest);
    else if (unordered >= 0) this.#unordered.replace(ref, entry);
    const chunk = this.#chunks[entry >>> CHUNK_BITS] ?? this.#grow();
    const i = entry & IN_CHUNK;
    chunk.ref[i] = ref;
    chunk.at[i] = at;
    chunk.value[i] = value;
    chunk.stale[i] = stale ? 1 : 0;
    chunk.previous[i] = before;
    this.length = entry + 1;
  }

  /** Whether each sample of a series is later than the one before. */
  isOrdered(ref: number): boolean {
    return !this.#unordered.has(ref);
  }

  /** The entry of a series with the latest timestamp; −1: none. */
  newest(ref: number): number {
    return (this.isOrdered(ref) ? this.tail : this.#unordered).get(ref);
  }

  ref(entry: number): number {
    return this.#chunkOf(entry).ref[entry & IN_CHUNK] ?? 0;
  }

  at(entry: number): Ms {
    return this.#chunkOf(entry).at[entry & IN_CHUNK] ?? 0;
  }

  value(entry: number): number {
    return this.#chunkOf(entry).value[entry & IN_CHUNK] ?? 0;
  }

  isStale(entry: number): boolean {
    return this.#chunkOf(entry).stale[entry & IN_CHUNK] === 1;
  }

  /**
   * Finds the entries of a series in `[from, to]`, the one that was added last first.
   * @param found is overwritten with them
   * @returns how many there are; one at most if `isLastOnly` and the series is ordered
   */
  find(ref: number, from: Ms, to: Ms, isLastOnly: boolean, found: number[]): number {
    const isOrdered = this.isOrdered(ref);
    let count = 0;
    for (let entry = this.tail.get(ref); entry >= 0;) {
      const number = entry >> CHUNK_BITS;
      const { at: instants, previous } = this.#chunkOf(entry);
      for (; entry >> CHUNK_BITS === number; entry = previous[entry & IN_CHUNK] ?? -1) {
        const at = instants[entry & IN_CHUNK] ?? 0;
        if (at >= from && at <= to) found[count++] = entry;
        if (isOrdered && (at < from || (isLastOnly && count > 0))) return count;
      }
    }
    return count;
  }

  /** Adds the first `count` entries to a buffer, from the last of them to the first. */
  copy(
    entries: readonly number[],
    count: number,
    histograms: ReadonlyMap<number, Histogram> | null,
    samples: SampleBuffer,
  ): void {
    for (let i = count - 1; i >= 0;) {
      let entry = entries[i] ?? 0;
      const number = entry >> CHUNK_BITS;
      const { at, value, stale } = this.#chunkOf(entry);
      for (; entry >> CHUNK_BITS === number; entry = i === -1 ? -1 : (entries[i] ?? 0)) {
        const place = entry & IN_CHUNK;
        if (histograms === null && stale[place] === 0) samples.addNumber(at[place] ?? 0, value[place] ?? 0);
        else samples.add(at[place] ?? 0, histograms?.get(entry) ?? value[place] ?? 0, stale[place] === 1);
        i -= 1;
      }
    }
  }

  /** A copy of the entries from `from` on, before `to`. */
  slice(from: number, to: number): Columns {
    const copy = columnsFor(to - from);
    for (let entry = from; entry < to;) {
      const chunk = this.#chunkOf(entry);
      const start = entry & IN_CHUNK;
      const end = Math.min(CHUNK_SIZE, start + to - entry);
      for (const column of ['ref', 'at', 'value', 'stale'] as const)
        copy[column].set(chunk[column].subarray(start, end), entry - from);
      entry += end - start;
    }
    return copy;
  }

  #chunkOf(entry: number): Chunk {
    const chunk = this.#chunks[entry >>> CHUNK_BITS];
    if (chunk === undefined) throw new RangeError(`there is no entry ${entry}`);
    return chunk;
  }

  #grow(): Chunk {
    const { ref, at, value, stale } = columnsFor(CHUNK_SIZE);
    const chunk = { ref, at, value, stale, previous: new Int32Array(CHUNK_SIZE) };
    this.#chunks.push(chunk);
    return chunk;
  }
}
