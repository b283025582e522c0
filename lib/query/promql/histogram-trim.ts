import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import { negativeBuckets, positiveBuckets, shareBelow, type NativeBucket } from './histogram-buckets.ts';

/** The observations of a bucket that are left, and their estimated mean. */
interface Left {
  readonly count: number;
  readonly mean: number;
}

const isFinite = Number.isFinite;

/** The middle of a bucket, or of what is left of it. An infinite bound counts as zero, or as the other one. */
const middleOf = (lower: number, upper: number, isPositive: boolean, isCustom: boolean): number => {
  if (!isFinite(lower)) return isFinite(upper) ? (upper > 0 ? upper / 2 : upper) : 0;
  if (!isFinite(upper)) return lower;
  if (isCustom) return (lower + upper) / 2;
  const size = Math.sqrt(Math.abs(lower * upper));
  return isPositive ? size : -size;
};

/** Nothing is known about the values in an infinite bucket, so most are removed as a whole. */
const infiniteLeft = ({ lower, upper, count }: NativeBucket, limit: number, keepsLower: boolean): Left => {
  if (lower === Number.NEGATIVE_INFINITY) {
    if (keepsLower) {
      if (limit >= upper) return { count, mean: 0 };
      if (limit > 0 && isFinite(upper)) return { count: (count * limit) / upper, mean: limit / 2 };
      return upper <= 0 ? { count, mean: limit } : { count: 0, mean: 0 };
    }
    if (limit <= lower) return { count, mean: 0 };
    if (limit >= 0 && upper > limit && isFinite(upper))
      return { count: count * (1 - limit / upper), mean: (limit + upper) / 2 };
    return { count: 0, mean: 0 };
  }
  return !keepsLower && limit >= lower ? { count, mean: limit } : { count: 0, mean: 0 };
};

/** What is left of a bucket below a limit, or above it. */
const leftOf = (
  bucket: NativeBucket,
  limit: number,
  keepsLower: boolean,
  isPositive: boolean,
  isCustom: boolean,
): Left => {
  const { lower, upper, count } = bucket;
  if (keepsLower ? upper <= limit : lower >= limit)
    return { count, mean: middleOf(lower, upper, isPositive, isCustom) };
  if (keepsLower ? lower >= limit : upper <= limit) return { count: 0, mean: 0 };
  if (!isFinite(lower) || !isFinite(upper)) return infiniteLeft(bucket, limit, keepsLower);
  const below = count * shareBelow(bucket, limit, isCustom);
  return keepsLower
    ? { count: below, mean: middleOf(lower, limit, isPositive, isCustom) }
    : { count: count - below, mean: middleOf(limit, upper, isPositive, isCustom) };
};

const zeroLeft = (histogram: Histogram, limit: number, keepsLower: boolean): Left => {
  const { zeroThreshold, zeroCount: count, positive, negative } = histogram;
  const [above, below] = [positive.indexes.length > 0, negative.indexes.length > 0];
  const upper = below && !above ? 0 : zeroThreshold;
  const lower = above && !below ? 0 : -zeroThreshold;
  if (keepsLower ? limit >= upper && limit > lower : limit <= lower)
    return { count, mean: (lower + upper) / 2 };
  if (keepsLower ? limit <= lower : limit >= upper) return { count: 0, mean: 0 };
  const [from, to] = keepsLower ? [lower, limit] : [limit, upper];
  return { count: (count * (to - from)) / (upper - lower), mean: (from + to) / 2 };
};

/**
 * Removes the observations above a limit (`</`), or below it (`>/`). Those in the same bucket are estimated, and so is
 * the new sum (Prometheus documentation, "Operators": histogram trim operators).
 */
export const trimmed = (histogram: Histogram, limit: number, keepsLower: boolean): Histogram => {
  const isCustom = histogram.bounds !== null;
  const positive = positiveBuckets(histogram).map((each) => leftOf(each, limit, keepsLower, true, isCustom));
  const negative = negativeBuckets(histogram)
    .reverse()
    .map((each) => leftOf(each, limit, keepsLower, false, isCustom));
  // Of a negated histogram, Prometheus keeps the zero bucket, and doesn't count it.
  const zero = histogram.zeroCount > 0 ? zeroLeft(histogram, limit, keepsLower) : null;
  const isSame = (left: readonly Left[], { counts }: Buckets): boolean =>
    left.every(({ count }, i) => count === counts[i]);
  if (
    isSame(positive, histogram.positive) &&
    isSame(negative, histogram.negative) &&
    (zero === null || zero.count === histogram.zeroCount)
  )
    return histogram;
  const kept = ({ indexes }: Buckets, left: readonly Left[]): Buckets => ({
    indexes: indexes.filter((_index, i) => left[i]?.count !== 0),
    counts: left.flatMap(({ count }) => (count === 0 ? [] : [count])),
  });
  let [count, sum] = [0, 0];
  for (const left of [...positive, ...negative, ...(zero === null ? [] : [zero])]) {
    count += left.count;
    sum += left.mean * left.count;
  }
  return {
    ...histogram,
    count,
    sum,
    zeroCount: zero?.count ?? histogram.zeroCount,
    positive: kept(histogram.positive, positive),
    negative: kept(histogram.negative, negative),
  };
};
