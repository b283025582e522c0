import type { Histogram } from '#lib/model/series/histogram.ts';
import { bucketFraction } from '#lib/query/promql/bucket.ts';
import { histogramFraction, histogramQuantile } from '#lib/query/promql/histogram-estimates.ts';

import { computed, groupsOf, isHistogram, item, without } from './vector.ts';
import type { Vector } from './vector.ts';

interface Bucket {
  readonly bound: number;
  readonly count: number;
}

/** Calculates a number from each histogram, native or classic. One that has both forms is left out. */
const estimates = (
  vector: Vector,
  ofNative: (histogram: Histogram) => number,
  ofClassic: (buckets: readonly Bucket[]) => number,
): Vector =>
  computed(
    groupsOf(vector, (labels) => without(labels, ['le'])),
    ({ members }) => {
      const native = members.map(({ value }) => value).find(isHistogram);
      const buckets = members.flatMap(({ labels: { le }, value }) =>
        le === undefined || isHistogram(value)
          ? []
          : [{ bound: Number(le.replace('Inf', 'Infinity')), count: value }],
      );
      if (native !== undefined) return buckets.length === 0 ? ofNative(native) : null;
      return buckets.length === 0 ? null : ofClassic(buckets.toSorted((a, b) => a.bound - b.bound));
    },
  );

/** Raises each count to the one before it if it is less, or differs from it only by rounding. */
const monotonic = (buckets: readonly Bucket[]): number[] => {
  const counts: number[] = [];
  for (const { count } of buckets) {
    const before = counts.at(-1) ?? count;
    const isClose = Math.abs(count - before) / (Math.abs(count) + Math.abs(before)) < 1e-12;
    counts.push(isClose || count < before ? before : count);
  }
  return counts;
};

const classicQuantile = (share: number, buckets: readonly Bucket[]): number => {
  if (share < 0 || share > 1) return share * Infinity;
  const counts = monotonic(buckets);
  if (item(buckets, -1).bound !== Infinity || buckets.length < 2 || item(counts, -1) === 0) return Number.NaN;
  const rank = share * item(counts, -1);
  const index = counts.slice(0, -1).findIndex((count) => count >= rank);
  if (index < 0) return item(buckets, -2).bound;
  const upper = item(buckets, index).bound;
  if (index === 0 && upper <= 0) return upper;
  const [lower, below] = [buckets[index - 1]?.bound ?? 0, counts[index - 1] ?? 0];
  return lower + (upper - lower) * ((rank - below) / (item(counts, index) - below));
};

/** `histogram_quantile`. */
export const quantiles = (vector: Vector, share: number): Vector =>
  estimates(
    vector,
    (histogram) => histogramQuantile(share, histogram).value,
    (buckets) => classicQuantile(share, buckets),
  );

/** `histogram_fraction`. */
export const fractions = (vector: Vector, lower: number, upper: number): Vector =>
  estimates(
    vector,
    (histogram) => histogramFraction(lower, upper, histogram).value,
    (buckets) => bucketFraction(lower, upper, buckets).value,
  );
