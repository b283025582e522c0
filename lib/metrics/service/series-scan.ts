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

/** Of one series, the same as of a whole query: Prometheus's default `--query.max-samples`. */
const MAX_SAMPLES = 50_000_000;
const READS_BETWEEN_RESTS = 32;

/** Reads one label set after another from the blocks and the head, so that a query holds the samples of only one. */
export class SeriesScan implements Disposable {
  readonly #head: Head;
  readonly #open: () => readonly BlockCursor[];
  readonly #span: SampleSpan;
  readonly #most: number;
  readonly #buffer = new SampleBuffer();
  #cursors: readonly BlockCursor[] = [];
  #sealedUntil: Ms = Number.NEGATIVE_INFINITY;
  /** The head's count when the blocks were listed; −1: they have to be listed. */
  #dropped = -1;
  /** Where each run in the buffer ends. A series has two: its samples in blocks, and those in the head. */
  readonly #ends: number[] = [];
  /** Where reading goes on after a pause. */
  #series = 0;
  #block = 0;
  #reads = 0;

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
    if (this.#series + this.#block === 0 && this.#readRecent(infos)) return true;
    try {
      return this.#readAll(infos);
    } catch (cause) {
      if (!(cause instanceof BlockGone)) throw cause;
      this.#dropped = -1;
      return false;
    }
  }

  /** The samples that were read, oldest first; null: there are none. */
  take(): Iterable<Sample> | null {
    const runs = 2 * this.#series;
    this.#series = 0;
    if (this.#buffer.length === 0) return null;
    const columns = this.#buffer.take();
    return columns.isRising ? columns : inOrder(columns, this.#ends.slice(0, runs));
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
    this.#sealedUntil = Math.max(...this.#cursors.map(({ block }) => block.lastAt));
    this.#buffer.clear();
    this.#series = 0;
    this.#block = 0;
  }

  /** @returns whether the head is enough, because every step sees a sample that is newer than all blocks */
  #readRecent(infos: readonly SeriesInfo[]): boolean {
    const { steps } = this.#span;
    const only = infos.length === 1 ? infos[0] : undefined;
    if (only === undefined || steps === null || steps.from <= this.#sealedUntil) return false;
    if (this.#cursors.length === 0 && steps.wants === undefined) return false; // nothing to save
    const buffer = this.#buffer;
    this.#head.read(only, this.#span, buffer);
    const isEnough = buffer.hasOrdered(this.#sealedUntil, steps.from);
    if (!isEnough || (steps.wants !== undefined && !buffer.some(steps.wants))) buffer.clear();
    return isEnough;
  }

  #readAll(infos: readonly SeriesInfo[]): boolean {
    const buffer = this.#buffer;
    const cursors = this.#cursors;
    for (; this.#series < infos.length; this.#series += 1, this.#block = 0) {
      const info = infos[this.#series];
      if (info === undefined) break;
      while (this.#block < cursors.length) {
        const wasSlow = cursors[this.#block++]?.read(info.ref, this.#span, buffer);
        if (buffer.length > this.#most) throw tooManySamples();
        if (wasSlow === true || (this.#reads += 1) % READS_BETWEEN_RESTS === 0) return false;
      }
      this.#ends[2 * this.#series] = buffer.length;
      this.#head.read(info, this.#span, buffer);
      this.#ends[2 * this.#series + 1] = buffer.length;
    }
    return true;
  }
}
