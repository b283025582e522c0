import { hasSameBounds, NO_BUCKETS, reduceResolution } from '#lib/model/series/histogram.ts';
import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import { upperBound } from './bucket-bounds.ts';

/** A histogram that is added, or subtracted if the sign is −1. */
export interface Term {
  readonly histogram: Histogram;
  readonly sign: 1 | -1;
}

/** Adds up the counts of one bucket. */
type Total = (values: readonly number[]) => number;

const plainSum: Total = (values) => values.reduce((sum, value) => sum + value);

const withoutEmpty = (counts: ReadonlyMap<number, number>): Buckets => {
  const kept = [...counts].filter(([, count]) => count !== 0).sort(([a], [b]) => a - b);
  return { indexes: kept.map(([index]) => index), counts: kept.map(([, count]) => count) };
};

const mapCounts = ({ indexes, counts }: Buckets, change: (count: number) => number): Buckets =>
  withoutEmpty(new Map(indexes.map((index, i) => [index, change(counts[i] ?? 0)])));

const changed = (
  histogram: Histogram,
  change: (count: number) => number,
  isNegative: boolean,
): Histogram => ({
  ...histogram,
  count: change(histogram.count),
  sum: change(histogram.sum),
  zeroCount: change(histogram.zeroCount),
  positive: mapCounts(histogram.positive, change),
  negative: mapCounts(histogram.negative, change),
  isGauge: isNegative || histogram.isGauge,
});

export const multiplied = (histogram: Histogram, factor: number): Histogram =>
  changed(histogram, (count) => count * factor, factor < 0);

/** Without buckets if the divisor is zero. */
export const divided = (histogram: Histogram, divisor: number): Histogram => {
  const result = changed(histogram, (count) => count / divisor, divisor < 0);
  return divisor === 0 ? { ...result, positive: NO_BUCKETS, negative: NO_BUCKETS } : result;
};

/** The zero threshold that a histogram can be given: the end of the bucket that contains the wanted one. */
const possibleThreshold = (histogram: Histogram, wanted: number): number => {
  if (wanted === histogram.zeroThreshold) return wanted;
  for (const { indexes } of [histogram.positive, histogram.negative])
    for (const index of indexes) {
      const upper = upperBound(index, histogram);
      if (upperBound(index - 1, histogram) < wanted && upper > wanted) return upper;
    }
  return wanted;
};

/** Moves the buckets within a zero threshold to the zero bucket. */
const withThreshold = (histogram: Histogram, threshold: number): Histogram => {
  if (threshold === histogram.zeroThreshold) return histogram;
  let { zeroCount } = histogram;
  const outside = ({ indexes, counts }: Buckets): Buckets => {
    const first = indexes.findIndex((index) => upperBound(index - 1, histogram) >= threshold);
    const inside = first < 0 ? indexes.length : first;
    for (const count of counts.slice(0, inside)) zeroCount += count;
    return { indexes: indexes.slice(inside), counts: counts.slice(inside) };
  };
  const [positive, negative] = [outside(histogram.positive), outside(histogram.negative)];
  return { ...histogram, zeroThreshold: threshold, zeroCount, positive, negative };
};

const commonThreshold = (histograms: readonly Histogram[]): number => {
  let threshold = Math.max(...histograms.map(({ zeroThreshold }) => zeroThreshold));
  for (;;) {
    const possible = Math.max(...histograms.map((each) => possibleThreshold(each, threshold)));
    if (!(possible > threshold)) return threshold;
    threshold = possible;
  }
};

/** The bounds that all histograms have. */
const commonBounds = (lists: readonly (readonly number[])[]): readonly number[] =>
  lists.reduce((common, bounds) => {
    const known = new Set(bounds);
    return common.every((bound) => known.has(bound)) && common.length === bounds.length
      ? common
      : common.filter((bound) => known.has(bound));
  });

/** Merges custom buckets into those that end at some of their bounds. */
const withBounds = (histogram: Histogram, bounds: readonly number[]): Histogram => {
  if (histogram.bounds === bounds) return histogram;
  const counts = new Map<number, number>();
  let target = 0;
  histogram.positive.indexes.forEach((index, i) => {
    const bound = upperBound(index, histogram);
    while (target < bounds.length && (bounds[target] ?? 0) < bound) target += 1;
    counts.set(target, (counts.get(target) ?? 0) + (histogram.positive.counts[i] ?? 0));
  });
  return { ...histogram, bounds, positive: withoutEmpty(counts) };
};

const isMixed = (histograms: readonly Histogram[]): boolean =>
  histograms.some(({ bounds }) => (bounds === null) !== (histograms[0]?.bounds === null));

/** Gives histograms the same buckets. Null if only some of them have custom ones. */
const aligned = (histograms: readonly Histogram[]): readonly Histogram[] | null => {
  if (isMixed(histograms)) return null;
  const lists = histograms.flatMap(({ bounds }) => (bounds === null ? [] : [bounds]));
  if (lists.length > 0) {
    const bounds = commonBounds(lists);
    return histograms.map((each) => withBounds(each, bounds));
  }
  const schema = Math.min(...histograms.map((each) => each.schema));
  const threshold = commonThreshold(histograms);
  return histograms.map((each) => reduceResolution(withThreshold(each, threshold), schema));
};

/**
 * Adds and subtracts histograms, bucket by bucket (Prometheus specification, "Native histograms"). They get the lowest
 * resolution and the widest zero bucket of all, or the custom bounds that all of them have.
 * @returns null if only some of them have custom buckets
 */
export const combined = (terms: readonly Term[], total: Total = plainSum): Histogram | null => {
  const histograms = aligned(terms.map(({ histogram }) => histogram));
  const [first] = histograms ?? [];
  if (histograms === null || first === undefined) return null;
  const signed = (i: number, value: number): number => (terms[i]?.sign === -1 ? -value : value);
  const totalOf = (valueOf: (histogram: Histogram) => number): number =>
    total(histograms.map((each, i) => signed(i, valueOf(each))));
  const side = (bucketsOf: (histogram: Histogram) => Buckets): Buckets => {
    const columns = new Map<number, number[]>();
    histograms.forEach((each, i) => {
      const { indexes, counts } = bucketsOf(each);
      indexes.forEach((index, n) => {
        let column = columns.get(index);
        if (column === undefined) columns.set(index, (column = histograms.map(() => 0)));
        column[i] = signed(i, counts[n] ?? 0);
      });
    });
    return withoutEmpty(new Map(Array.from(columns, ([index, column]) => [index, total(column)])));
  };
  return {
    ...first,
    count: totalOf(({ count }) => count),
    sum: totalOf(({ sum }) => sum),
    zeroCount: totalOf(({ zeroCount }) => zeroCount),
    positive: side(({ positive }) => positive),
    negative: side(({ negative }) => negative),
    isGauge: terms.some(({ histogram }) => histogram.isGauge),
  };
};

/** Whether custom buckets had to be merged to add these histograms. */
export const hasDifferentBounds = (histograms: readonly Histogram[]): boolean =>
  histograms.some((each, i) => {
    const before = histograms[i - 1];
    return before !== undefined && !hasSameBounds(before, each);
  });

const hasFallen = (before: Buckets, now: Buckets): boolean => {
  const counts = new Map(now.indexes.map((index, i) => [index, now.counts[i] ?? 0]));
  return before.indexes.some((index, i) => {
    const [count, old = 0] = [counts.get(index), before.counts[i]];
    return count === undefined ? old !== 0 : count < old; // differences of gauges can be negative
  });
};

/** Whether the counts started again between two histograms. */
export const isReset = (before: Histogram, now: Histogram): boolean => {
  if (now.count < before.count) return true;
  if (now.bounds !== null || before.bounds !== null) {
    const [old, fresh] = aligned([before, now]) ?? [];
    return old === undefined || fresh === undefined || hasFallen(old.positive, fresh.positive);
  }
  if (now.schema > before.schema || now.zeroThreshold < before.zeroThreshold) return true;
  if (possibleThreshold(before, now.zeroThreshold) !== now.zeroThreshold) return true;
  const old = reduceResolution(withThreshold(before, now.zeroThreshold), now.schema);
  return (
    now.zeroCount < old.zeroCount ||
    hasFallen(old.positive, now.positive) ||
    hasFallen(old.negative, now.negative)
  );
};
