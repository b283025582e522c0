import { isSameValue } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Segments } from './segments.ts';

/**
 * How far timestamps from targets may be from the current time, as in Prometheus. Samples outside are dropped. A block
 * lasts as long as its newest sample, and shares a file with those that start on the same day: one wrong timestamp
 * could keep all of them on disk for ever.
 */
const MAX_AHEAD_MS = 10 * 60_000;
const MAX_BEHIND_MS = 3_600_000;

export const isInBounds = (at: Ms, now: Ms, behindMs = 0): boolean =>
  at <= now + MAX_AHEAD_MS && at >= now - Math.max(MAX_BEHIND_MS, behindMs);

/** In Prometheus's words, so that senders log what they know. */
export type Rejection =
  | 'out of order sample'
  | 'duplicate sample for timestamp'
  | 'out of bounds'
  | 'too old sample'
  | 'too many series';

const TIME_REMEDY =
  'Check the sender’s clock. For late samples, raise storage.tsdb.out_of_order_time_window; for history, use "quorate import --from URL"';

/** Tells a sender how many samples were rejected for each reason, and what to do about old ones. */
export const describeRejected = (rejected: readonly (readonly [reason: string, count: number])[]): string => {
  const counts = rejected.map(([reason, count]) => `${reason} (${count})`).join(', ');
  const isAboutTime = rejected.some(([reason]) => reason === 'out of bounds' || reason === 'too old sample');
  return isAboutTime ? `${counts}. ${TIME_REMEDY}` : counts;
};

export interface Written {
  /** Numbers. */
  readonly samples: number;
  readonly histograms: number;
  readonly rejected: ReadonlyMap<Rejection, number>;
}

/** What a writer remembers of a series, so that it needn't be found by its labels again. */
export interface WrittenBefore {
  readonly labels: Labels;
  /** Null until it was written. */
  ref: number | null;
}

/** Numbers of many series in columns, without an object for each. */
export interface WrittenNumbers {
  readonly series: readonly WrittenBefore[];
  readonly instants: readonly Ms[];
  readonly values: readonly number[];
  /** The indexes of samples that end their series. */
  readonly stale: ReadonlySet<number>;
}

export const valueOf = ({ value, histogram }: Sample): SampleValue => histogram ?? value;

/** Adds samples with timestamps of their own that are in order, each series for itself. */
export class OrderedWrites {
  readonly #segments: Segments;
  readonly #now: Ms;
  readonly #outOfOrderMs: Ms;
  /** The newest timestamp of all series before these writes. */
  readonly #lastAt: Ms;
  readonly #rejected = new Map<Rejection, number>();
  #samples = 0;
  #histograms = 0;

  /** @param outOfOrderMs how much older than the newest one of the store a sample may be that is out of order */
  constructor(segments: Segments, now: Ms, outOfOrderMs: Ms) {
    this.#segments = segments;
    this.#now = now;
    this.#outOfOrderMs = outOfOrderMs;
    this.#lastAt = segments.lastAt;
    segments.changed(now);
  }

  /**
   * @param ref null: there is no room for the series
   * @returns whether the sample was added
   */
  add(ref: number | null, at: Ms, value: SampleValue, stale: boolean): boolean {
    const reason = ref === null ? 'too many series' : this.#reasonAgainst(ref, at, value, stale);
    if (reason === 'repeated') return false;
    if (ref === null || reason !== null) {
      const counted = reason ?? 'too many series';
      this.#rejected.set(counted, (this.#rejected.get(counted) ?? 0) + 1);
      return false;
    }
    this.#segments.open.point(ref, at, value, stale);
    if (typeof value === 'object') this.#histograms += 1;
    else this.#samples += 1;
    return true;
  }

  /** What has been added so far. */
  get written(): Written {
    return { samples: this.#samples, histograms: this.#histograms, rejected: this.#rejected };
  }

  #reasonAgainst(ref: number, at: Ms, value: SampleValue, stale: boolean): Rejection | 'repeated' | null {
    if (!isInBounds(at, this.#now, this.#outOfOrderMs))
      return this.#outOfOrderMs > 0 && at < this.#now ? 'too old sample' : 'out of bounds';
    if (at > this.#segments.newestOwnAt(ref)) return null;
    const newest = this.#segments.newestOwn(ref);
    if (newest === null) return null;
    if (at < newest.at) {
      if (this.#outOfOrderMs === 0) return 'out of order sample';
      return Math.max(newest.at, this.#lastAt) - at <= this.#outOfOrderMs ? null : 'too old sample';
    }
    return isSameValue(value, valueOf(newest)) && stale === newest.stale
      ? 'repeated'
      : 'duplicate sample for timestamp';
  }
}
