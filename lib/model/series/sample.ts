import type { Histogram } from './histogram.ts';
import type { Labels } from './labels.ts';
import type { Ms } from '../time.ts';

/** One point of a series. Stale markers are a flag because JavaScript doesn't preserve NaN payloads. */
export interface Sample {
  readonly at: Ms;
  /** NaN if the sample is a histogram. */
  readonly value: number;
  readonly stale: boolean;
  readonly histogram?: Histogram | undefined;
  /** Since when a counter has been counting. Only samples that are received or sent have it. */
  readonly start?: Ms | undefined;
}

/** Returns the start timestamp of a series' sample by the time of the sample; 0: it has none. */
export type StartLookup = (at: Ms) => Ms;

/** A series with its samples, oldest first. */
export interface SeriesPoints {
  readonly labels: Labels;
  readonly samples: readonly Sample[];
}

/** Derived metrics at one timestamp, in the same shape as a scrape. */
export interface SeriesBatch {
  readonly at: Ms;
  readonly values: readonly {
    readonly labels: Labels;
    /** NaN if there is a histogram. */
    readonly value: number;
    readonly histogram?: Histogram | undefined;
  }[];
  /** Series that end at this timestamp. */
  readonly stale: readonly Labels[];
}
