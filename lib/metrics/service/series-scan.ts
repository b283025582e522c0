import type { SampleSpan } from '#lib/model/series/points.ts';
import { tooManySamples } from '#lib/model/series/query-error.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import type { BlockCursor } from '../storage/block-cursor.ts';
import { BlockGone } from '../storage/block-list.ts';
import type { Head } from '../tsdb/head.ts';
import { inOrder } from '../tsdb/merge.ts';
import { SampleBuffer } from '../tsdb/sample-buffer.ts';
import type { SeriesInfo } from '../tsdb/series-index.ts';
import { readableSpan } from '../tsdb/superseded.ts';

/** Of one series, the same as of a whole query: Prometheus's default `--query.max-samples`. */
const MAX_SAMPLES = 50_000_000;
const BLOCKS_BETWEEN_RESTS = 8;

/** Some of the oldest blocks, and their newest timestamp. */
interface Earlier {
  readonly count: number;
  readonly until: Ms;
}
const NO_BLOCKS: Earlier = { count: 0, until: Number.NEGATIVE_INFINITY };

/** The blocks that only the lookback reaches. Most series have a later sample for the first step, and don't need them. */
const earlierOf = (cursors: readonly BlockCursor[], { to, steps }: SampleSpan): Earlier => {
  if (steps === null) return NO_BLOCKS;
  const ends = cursors.map(({ block }) => block.lastAt);
  const reached = ends.findIndex((at) => at >= steps.from);
  // The other series are read twice, which must not take long.
  if (reached !== -1 && to > steps.from) return NO_BLOCKS;
  const count = reached === -1 ? ends.length : reached;
  return { count, until: Math.max(...ends.slice(0, count)) };
};

/** Reads one label set after another from the blocks and the head, so that a query holds the samples of only one. */
export class SeriesScan implements Disposable {
  readonly #head: Head;
  readonly #open: () => readonly BlockCursor[];
  readonly #span: SampleSpan;
  readonly #most: number;
  readonly #buffer = new SampleBuffer();
  #cursors: readonly BlockCursor[] = [];
  #earlier = NO_BLOCKS;
  /** How many of the oldest blocks the current attempt leaves out. */
  #skipped = 0;
  /** The head's count when the blocks were listed; −1: they have to be listed. */
  #dropped = -1;
  /** Where each run in the buffer ends. A series has two: its samples in blocks, and those in the head. */
  readonly #ends: number[] = [];
  /** Where reading goes on after a pause. The block is −1 between label sets. */
  #series = 0;
  #block = -1;

  /** @param open lists the blocks of the span */
  constructor(head: Head, open: () => readonly BlockCursor[], span: SampleSpan, most = MAX_SAMPLES) {
    this.#head = head;
    this.#open = open;
    this.#span = span;
    this.#most = most;
  }

  /**
   * Reads the series of one label set. A generator for each would cost as much as reading it.
   * @returns false if the caller should pause, and then call it again
   * @throws PromqlEvalError if they have too many samples
   */
  read(infos: readonly SeriesInfo[]): boolean {
    if (this.#dropped !== this.#head.dropped) this.#startOver();
    if (this.#block < 0) this.#begin(infos.length === 1 ? this.#earlier.count : 0);
    try {
      while (this.#readOn(infos)) {
        if (this.#isEnough()) return true;
        this.#begin(0);
      }
      return false;
    } catch (cause) {
      if (!(cause instanceof BlockGone)) throw cause;
      this.#dropped = -1;
      return false;
    }
  }

  /** The samples that were read, oldest first; null: there are none. */
  take(): Iterable<Sample> | null {
    this.#block = -1;
    if (this.#buffer.length === 0) return null;
    const columns = this.#buffer.take();
    return columns.isRising ? columns : inOrder(columns, this.#ends.slice(0, 2 * this.#series));
  }

  [Symbol.dispose](): void {
    for (const cursor of this.#cursors) cursor.close();
    this.#cursors = [];
  }

  /** Samples have moved to another block. It is listed before they leave the old place, so none is missed. */
  #startOver(): void {
    this[Symbol.dispose]();
    this.#dropped = this.#head.dropped;
    this.#cursors = this.#open();
    this.#earlier = earlierOf(this.#cursors, this.#span);
    this.#block = -1;
  }

  #begin(skipped: number): void {
    this.#buffer.clear();
    this.#series = 0;
    this.#block = this.#skipped = skipped;
  }

  /** Whether the blocks that were left out don't matter. Drops the samples if the query has no use for their values. */
  #isEnough(): boolean {
    const { steps } = this.#span;
    if (steps === null) return true;
    if (this.#skipped > 0 && !this.#buffer.hasOrdered(this.#earlier.until, steps.from)) return false;
    if (steps.wants !== undefined && !this.#buffer.some(steps.wants)) this.#buffer.clear();
    return true;
  }

  #readOn(infos: readonly SeriesInfo[]): boolean {
    const buffer = this.#buffer;
    const cursors = this.#cursors;
    for (; this.#series < infos.length; this.#series += 1, this.#block = 0) {
      const info = infos[this.#series];
      if (info === undefined) break;
      const span = readableSpan(info.ref, this.#span, this.#head.superseded);
      while (span !== null && this.#block < cursors.length) {
        const wasSlow = cursors[this.#block++]?.read(info.ref, span, buffer);
        if (buffer.length > this.#most) throw tooManySamples();
        if (wasSlow === true || this.#block % BLOCKS_BETWEEN_RESTS === 0) return false;
      }
      this.#ends[2 * this.#series] = buffer.length;
      if (span !== null) this.#head.read(info, span, buffer);
      this.#ends[2 * this.#series + 1] = buffer.length;
    }
    return true;
  }
}
