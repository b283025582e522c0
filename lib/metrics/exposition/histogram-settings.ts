import { MIN_SCHEMA, reduceResolution } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';

import { Rejected } from './text-key.ts';

/** How the histograms of a target are read. */
export interface HistogramSettings {
  /** `scrape_native_histograms` */
  readonly readsNative: boolean;
  /** `convert_classic_histograms_to_nhcb` */
  readonly convertsClassic: boolean;
  /** `always_scrape_classic_histograms` */
  readonly keepsClassic: boolean;
  /** `native_histogram_bucket_limit`; 0: no limit */
  readonly maxBuckets: number;
  /** The finest schema, from `native_histogram_min_bucket_factor`. */
  readonly maxSchema: number;
}

/**
 * Reduces the resolution of a histogram until it is within the limits.
 * @param at where it is in the body
 * @throws Rejected if it has too many buckets even so
 */
export const fitted = (
  histogram: Histogram,
  { maxBuckets, maxSchema }: HistogramSettings,
  at: number,
): Histogram => {
  let fit = reduceResolution(histogram, Math.min(histogram.schema, maxSchema));
  while (maxBuckets > 0 && fit.positive.indexes.length + fit.negative.indexes.length > maxBuckets) {
    if (fit.bounds !== null || fit.schema <= MIN_SCHEMA)
      throw new Rejected(`a histogram has more buckets than native_histogram_bucket_limit ${maxBuckets}`, at);
    fit = reduceResolution(fit, fit.schema - 1);
  }
  return fit;
};
