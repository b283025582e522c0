import type { Histogram } from '#lib/model/series/histogram.ts';

import { bucketsOf, shareBelow, type NativeBucket } from './histogram-buckets.ts';
import { addTo, type CompensatedSum } from './kahan.ts';

/** What observations of NaN did to an estimate. They are counted, but in no bucket. */
export type NaNEffect = 'none' | 'skewed' | 'result';

const observedIn = (buckets: readonly NativeBucket[]): number =>
  buckets.reduce((sum, { count }) => sum + count, 0);

/** Whether a bucket contains zero, which only the zero bucket does. */
const isZeroBucket = ({ lower, upper }: NativeBucket): boolean => lower <= 0 && upper >= 0;

/** Ends the zero bucket at zero if all other buckets are on one side. */
const withinSides = (bucket: NativeBucket, { positive, negative }: Histogram): NativeBucket => {
  if (negative.indexes.length === 0 && positive.indexes.length > 0) return { ...bucket, lower: 0 };
  if (positive.indexes.length === 0 && negative.indexes.length > 0) return { ...bucket, upper: 0 };
  return bucket;
};

/** The value at a share of a bucket's width: linear in zero and custom buckets, exponential in others. */
const valueAt = (bucket: NativeBucket, share: number, isCustom: boolean): number => {
  const { lower, upper } = bucket;
  if (isCustom || isZeroBucket(bucket)) return lower + (upper - lower) * share;
  const [logLower, logUpper] = [Math.log2(Math.abs(lower)), Math.log2(Math.abs(upper))];
  if (lower > 0) return 2 ** (logLower + (logUpper - logLower) * share);
  return -(2 ** (logUpper + (logLower - logUpper) * (1 - share)));
};

/**
 * The φ-quantile of a native histogram (Prometheus documentation, "Functions": `histogram_quantile`). Above the median,
 * buckets are counted from the end, because the last ones have the fewest observations.
 */
export const histogramQuantile = (
  quantile: number,
  histogram: Histogram,
): { readonly value: number; readonly effect: NaNEffect } => {
  const plain = (value: number) => ({ value, effect: 'none' }) as const;
  if (quantile < 0) return plain(Number.NEGATIVE_INFINITY);
  if (quantile > 1) return plain(Number.POSITIVE_INFINITY);
  if (histogram.count === 0 || Number.isNaN(quantile)) return plain(Number.NaN);
  const isCustom = histogram.bounds !== null;
  const mayHaveNaN = Number.isNaN(histogram.sum);
  const isForward = mayHaveNaN || quantile < 0.5;
  const all = bucketsOf(histogram);
  const ordered = isForward ? all : all.toReversed();
  const rank = (isForward ? quantile : 1 - quantile) * histogram.count;
  let counted = 0;
  let bucket: NativeBucket = { lower: 0, upper: 0, count: 0, includesLower: true, includesUpper: true };
  for (const each of ordered) {
    bucket = each;
    counted += each.count;
    if (counted >= rank) break;
  }
  if (isCustom && bucket.lower === Number.NEGATIVE_INFINITY) {
    if (bucket.upper <= 0) return plain(bucket.upper);
    bucket = { ...bucket, lower: 0 };
  } else if (isCustom && bucket.upper === Number.POSITIVE_INFINITY) return plain(bucket.lower);
  else if (!isCustom && bucket.lower < 0 && bucket.upper > 0) bucket = withinSides(bucket, histogram);
  counted = Math.min(counted, histogram.count);
  if (counted < rank) return mayHaveNaN ? { value: Number.NaN, effect: 'result' } : plain(bucket.upper);
  const inBucket = isForward ? rank - (counted - bucket.count) : counted - rank;
  const effect = mayHaveNaN && observedIn(all) < histogram.count ? 'skewed' : 'none';
  return { value: valueAt(bucket, inBucket / bucket.count, isCustom), effect };
};

/**
 * The share of observations between two values (Prometheus documentation, "Functions": `histogram_fraction`).
 * `isPartial`: observations of NaN are in no fraction.
 */
export const histogramFraction = (
  lower: number,
  upper: number,
  histogram: Histogram,
): { readonly value: number; readonly isPartial: boolean } => {
  if (histogram.count === 0 || Number.isNaN(lower) || Number.isNaN(upper))
    return { value: Number.NaN, isPartial: false };
  if (lower >= upper) return { value: 0, isPartial: false };
  const isCustom = histogram.bounds !== null;
  const buckets = bucketsOf(histogram).map((bucket) => {
    if (!isCustom) return isZeroBucket(bucket) ? withinSides(bucket, histogram) : bucket;
    // As with classic histograms, the first bucket starts at 0 if it can.
    return bucket.lower === Number.NEGATIVE_INFINITY && bucket.upper > 0 ? { ...bucket, lower: 0 } : bucket;
  });
  const observed = observedIn(buckets);
  const mayHaveNaN = Number.isNaN(histogram.sum);
  const total = mayHaveNaN ? observed : histogram.count;
  /** The estimated number of observations below a value. */
  const rankOf = (value: number): number => {
    let rank = 0;
    for (const bucket of buckets) {
      if (bucket.lower >= value) return Math.min(rank, total);
      if (bucket.upper > value) {
        // Nothing is known about the values in a bucket without a lower bound.
        const below =
          bucket.lower === Number.NEGATIVE_INFINITY
            ? bucket.count
            : rank + bucket.count * shareBelow(bucket, value, isCustom || isZeroBucket(bucket));
        return Math.min(below, total);
      }
      rank += bucket.count;
    }
    return total;
  };
  return {
    value: (rankOf(upper) - rankOf(lower)) / histogram.count,
    isPartial: mayHaveNaN && observed < histogram.count,
  };
};

/** The estimated variance. Each observation counts as the middle of its bucket. */
export const histogramVariance = (histogram: Histogram): number => {
  const mean = histogram.sum / histogram.count;
  const squares: CompensatedSum = { sum: 0, lost: 0 };
  for (const bucket of bucketsOf(histogram)) {
    const { lower, upper, count } = bucket;
    const size = Math.sqrt(upper * lower);
    const middle =
      histogram.bounds !== null ? (upper + lower) / 2 : isZeroBucket(bucket) ? 0 : upper < 0 ? -size : size;
    const delta = middle - mean;
    addTo(squares, count * delta * delta);
  }
  return (squares.sum + squares.lost) / histogram.count;
};
