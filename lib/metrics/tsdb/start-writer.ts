import { NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import { hasFeature } from '#lib/model/series/features.ts';

import { isInBounds, valueOf } from './ordered-writes.ts';
import type { OrderedWrites } from './ordered-writes.ts';
import type { Segments } from './segments.ts';
import type { SeriesIndex, SeriesInfo } from './series-index.ts';
import { startLabels } from './start-series.ts';

/** A sample with the time since which its series has been counting. */
interface StartedSample {
  readonly at: Ms;
  readonly value: SampleValue;
  /** 0: unknown. */
  readonly start: Ms;
}

/** The start timestamp of a scraped sample. */
export interface ScrapedStart extends Omit<StartedSample, 'at'> {
  readonly ref: number;
  /** Null: the sample has the time of the scrape. */
  readonly stampMs: Ms | null;
}

/** Finds or adds a series whose samples have their own timestamps; null: its writer has no room for it. */
type OwnSeries = (labels: Labels) => number | null;

/** What the appender of a target provides. */
interface TargetSeries {
  readonly clock: number;
  /** How many series the target may have. */
  readonly most: () => number;
  readonly find: (labels: Labels, clock: number | null) => number | null;
  readonly seriesOf: (labels: Labels, clock: number | null) => number;
  /** Sets the value of a series from the current scrape on. */
  readonly set: (ref: number, value: number) => void;
  readonly end: (ref: number) => void;
}

const zeroLike = (value: SampleValue): SampleValue =>
  typeof value === 'number'
    ? 0
    : { ...value, count: 0, sum: 0, zeroCount: 0, positive: NO_BUCKETS, negative: NO_BUCKETS };

/**
 * Writes start timestamps: to start series with `st-storage`, and as samples of zero with
 * `created-timestamp-zero-ingestion`.
 */
export class StartWriter {
  readonly #index: SeriesIndex;
  readonly #segments: Segments;
  readonly #now: () => Ms;
  /** The newest timestamp of series without a clock. Unlike their samples, it stays in memory after sealing. */
  readonly #newest = new WeakMap<SeriesInfo, Ms>();

  constructor(index: SeriesIndex, segments: Segments, now: () => Ms) {
    this.#index = index;
    this.#segments = segments;
    this.#now = now;
  }

  /** Adds samples with timestamps of their own, and their start timestamps. */
  write(ref: number, samples: readonly Sample[], writes: OrderedWrites, own: OwnSeries): void {
    for (const sample of samples) {
      const { at, stale, start = 0 } = sample;
      const value = valueOf(sample);
      this.#writeOwn(ref, { at, value, start: stale ? 0 : start }, own, () =>
        writes.add(ref, at, value, stale),
      );
    }
  }

  /**
   * Follows the start timestamps of one target. Call the result for each scrape, before its samples are added: with
   * all of its start timestamps, or without any if they are the same as before.
   */
  follow(target: TargetSeries): (at: Ms, starts?: readonly ScrapedStart[]) => void {
    const own: OwnSeries = (labels) => this.#admitted(target, labels, null);
    /** By the reference of their owner. */
    let known = new Map<number, { readonly start: Ms; readonly series: number | null }>();
    let lastAt = Number.NEGATIVE_INFINITY;
    return (at, starts) => {
      const previousAt = lastAt;
      lastAt = at;
      if (starts === undefined) return;
      const before = known;
      known = new Map();
      for (const { ref, start, value, stampMs } of starts) {
        const info = this.#index.get(ref);
        if (info === undefined || known.has(ref)) continue;
        if (stampMs !== null) {
          this.#writeStamped(info, { at: stampMs, value, start }, own);
          continue;
        }
        const last = before.get(ref);
        if (last?.start === start) {
          known.set(ref, last);
          continue;
        }
        if (last === undefined || start > previousAt) this.#writeScrapedZero(info, { at, value, start }, own);
        const series = hasFeature('st-storage')
          ? this.#admitted(target, startLabels(info.labels), target.clock)
          : null;
        if (series !== null) target.set(series, start);
        known.set(ref, { start, series });
      }
      for (const [ref, { series }] of before) if (series !== null && !known.has(ref)) target.end(series);
    };
  }

  /** Finds or adds a series of a target; null: there is no room for it. */
  #admitted(target: TargetSeries, labels: Labels, clock: number | null): number | null {
    const isFull = this.#index.onClock(target.clock).size >= target.most();
    const ref = isFull ? target.find(labels, clock) : target.seriesOf(labels, clock);
    if (ref !== null && clock === null) this.#index.assign(ref, target.clock);
    return ref;
  }

  /** @param add adds the sample itself, and returns whether it was accepted */
  #writeOwn(ref: number, sample: StartedSample, own: OwnSeries, add: () => boolean): void {
    const info = this.#index.get(ref);
    const { at, value, start } = sample;
    if (info !== undefined && this.#needsZero(info, sample))
      this.#segments.open.point(ref, start, zeroLike(value), false);
    if (!add() || info === undefined) return;
    this.#newest.set(info, Math.max(at, this.#newest.get(info) ?? at));
    const series = start !== 0 && hasFeature('st-storage') ? own(startLabels(info.labels)) : null;
    if (series !== null) this.#segments.open.point(series, at, start, false);
  }

  #writeStamped({ labels }: SeriesInfo, sample: StartedSample, own: OwnSeries): void {
    const ref = isInBounds(sample.at, this.#now()) ? own(labels) : null;
    if (ref !== null) this.#writeOwn(ref, sample, own, () => true);
  }

  /** The zero lies between two scrapes, so it is a run of its own, which ends where the scraped one takes over. */
  #writeScrapedZero(info: SeriesInfo, sample: StartedSample, own: OwnSeries): void {
    const ref = this.#needsZero(info, sample) ? own(info.labels) : null;
    if (ref === null) return;
    this.#segments.open.point(ref, sample.start, zeroLike(sample.value), false);
    this.#segments.open.point(ref, sample.at, 0, true);
  }

  /** A zero must be newer than all other samples of its series, or it would look like one more reset. */
  #needsZero(series: SeriesInfo, { at, start }: StartedSample): boolean {
    if (!hasFeature('created-timestamp-zero-ingestion')) return false;
    const segments = this.#segments;
    if (start >= at || start <= segments.replayedUntil || !isInBounds(start, this.#now())) return false;
    return this.#index
      .sameLabels(series)
      .every((info) =>
        info.clock === null
          ? start > Math.max(segments.newestOwnAt(info.ref), this.#newest.get(info) ?? 0)
          : !segments.hasSample(info, start, at - 1),
      );
  }
}
