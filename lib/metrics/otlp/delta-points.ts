import type { ExplicitPoint, ExponentialPoint, NumberPoint } from './request.ts';

/** The most buckets that a side of an exponential histogram gets, as in OpenTelemetry's SDKs. */
const MAX_BUCKETS = 160;

type Side = ExponentialPoint['positive'];

/** Adds the next delta of a sum to its total. */
export const addNumbers = (total: NumberPoint, delta: NumberPoint): NumberPoint => ({
  ...delta,
  asDouble: (total.asDouble ?? total.asInt ?? 0) + (delta.asDouble ?? delta.asInt ?? 0),
});

/** Adds the next delta of a histogram to its total. Null if the bounds differ, so that it must start again. */
export const addExplicit = (total: ExplicitPoint, delta: ExplicitPoint): ExplicitPoint | null =>
  total.explicitBounds.join() === delta.explicitBounds.join()
    ? {
        ...delta,
        count: total.count + delta.count,
        sum: total.sum === undefined || delta.sum === undefined ? undefined : total.sum + delta.sum,
        bucketCounts: total.bucketCounts.map((count, i) => count + (delta.bucketCounts[i] ?? 0)),
      }
    : null;

/** The counts on one side of some histograms, by their index at a scale that isn't finer than theirs. */
const countsAt = (
  points: readonly ExponentialPoint[],
  side: 'positive' | 'negative',
  scale: number,
): Map<number, number> => {
  const counts = new Map<number, number>();
  for (const point of points)
    for (const [i, count] of point[side].bucketCounts.entries()) {
      const index = Math.floor((point[side].offset + i) / 2 ** (point.scale - scale));
      if (count !== 0) counts.set(index, (counts.get(index) ?? 0) + count);
    }
  return counts;
};

/** @returns null if there are too many buckets */
const sideOf = (counts: ReadonlyMap<number, number>): Side | null => {
  const indexes = [...counts.keys()].sort((a, b) => a - b);
  const [offset = 0] = indexes;
  const length = (indexes.at(-1) ?? -1) - offset + 1;
  if (!(length <= MAX_BUCKETS)) return null;
  return { offset, bucketCounts: Array.from({ length }, (_, i) => counts.get(offset + i) ?? 0) };
};

/** Indexes have 32 bits, so halving them more often changes nothing. */
const MAX_HALVINGS = 32;

/**
 * Adds the next delta of an exponential histogram to its total, at the finest scale at which the buckets fit. Null if
 * there is none.
 */
export const addExponential = (total: ExponentialPoint, delta: ExponentialPoint): ExponentialPoint | null => {
  for (let halvings = 0; halvings <= MAX_HALVINGS; halvings += 1) {
    const scale = Math.min(total.scale, delta.scale) - halvings;
    const positive = sideOf(countsAt([total, delta], 'positive', scale));
    const negative = sideOf(countsAt([total, delta], 'negative', scale));
    if (positive === null || negative === null) continue;
    const [count, sum] = [total.count + delta.count, total.sum + delta.sum];
    return { ...delta, scale, positive, negative, count, sum, zeroCount: total.zeroCount + delta.zeroCount };
  }
  return null;
};
