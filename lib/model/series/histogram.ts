/** The buckets of one side of a histogram that aren't empty, in ascending order. */
export interface Buckets {
  readonly indexes: readonly number[];
  /** Parallel to `indexes`. */
  readonly counts: readonly number[];
}

/**
 * A native histogram (Prometheus specification, "Native histograms"). Bucket `i` of an exponential schema `s` has the
 * upper bound `2^(i / 2^s)`, and the lower bound is that of the bucket before. Values are never changed.
 */
export interface Histogram {
  /** −4 to 8, or `CUSTOM_SCHEMA`. */
  readonly schema: number;
  readonly count: number;
  readonly sum: number;
  /** The zero bucket contains values up to this distance from zero. */
  readonly zeroThreshold: number;
  readonly zeroCount: number;
  readonly positive: Buckets;
  readonly negative: Buckets;
  /** The upper bounds of custom buckets without the last one, which is infinite; null with an exponential schema. */
  readonly bounds: readonly number[] | null;
  /** Its counts may fall without a reset. */
  readonly isGauge: boolean;
}

export const CUSTOM_SCHEMA = -53;
export const MIN_SCHEMA = -4;
export const MAX_SCHEMA = 8;

/** The value of a sample. */
export type SampleValue = number | Histogram;

export const NO_BUCKETS: Buckets = { indexes: [], counts: [] };

const isSameList = (a: readonly number[], b: readonly number[]): boolean =>
  a === b || (a.length === b.length && a.every((value, i) => Object.is(value, b[i])));

const isSameBuckets = (a: Buckets, b: Buckets): boolean =>
  isSameList(a.indexes, b.indexes) && isSameList(a.counts, b.counts);

/** Whether two histograms have the same custom bounds, or none. */
export const hasSameBounds = (a: Histogram, b: Histogram): boolean =>
  a.bounds === null || b.bounds === null ? a.bounds === b.bounds : isSameList(a.bounds, b.bounds);

/** Whether two histograms have the same buckets in the same places, so that only counts differ. */
export const hasSameLayout = (a: Histogram, b: Histogram): boolean =>
  a.schema === b.schema &&
  Object.is(a.zeroThreshold, b.zeroThreshold) &&
  hasSameBounds(a, b) &&
  isSameList(a.positive.indexes, b.positive.indexes) &&
  isSameList(a.negative.indexes, b.negative.indexes);

/** Whether two histograms have the same observations, whether they are gauges or not. */
export const isSameHistogram = (a: Histogram, b: Histogram): boolean =>
  a.schema === b.schema &&
  Object.is(a.count, b.count) &&
  Object.is(a.sum, b.sum) &&
  Object.is(a.zeroThreshold, b.zeroThreshold) &&
  Object.is(a.zeroCount, b.zeroCount) &&
  hasSameBounds(a, b) &&
  isSameBuckets(a.positive, b.positive) &&
  isSameBuckets(a.negative, b.negative);

export const isSameValue = (a: SampleValue | undefined, b: SampleValue): boolean =>
  typeof a === 'object' && typeof b === 'object' ? isSameHistogram(a, b) : Object.is(a, b);

/** Merges neighboring buckets until the schema is `schema`, which is lower than that of the buckets. */
const mergeBuckets = ({ indexes, counts }: Buckets, steps: number): Buckets => {
  const merged: { indexes: number[]; counts: number[] } = { indexes: [], counts: [] };
  indexes.forEach((index, i) => {
    const target = Math.ceil(index / 2 ** steps);
    const last = merged.indexes.length - 1;
    if (last >= 0 && merged.indexes[last] === target)
      merged.counts[last] = (merged.counts[last] ?? 0) + (counts[i] ?? 0);
    else {
      merged.indexes.push(target);
      merged.counts.push(counts[i] ?? 0);
    }
  });
  return merged;
};

/** The histogram with a lower exponential schema: each step halves the number of buckets. */
export const reduceResolution = (histogram: Histogram, schema: number): Histogram => {
  const steps = histogram.schema - schema;
  if (histogram.bounds !== null || steps <= 0) return histogram;
  return {
    ...histogram,
    schema,
    positive: mergeBuckets(histogram.positive, steps),
    negative: mergeBuckets(histogram.negative, steps),
  };
};

/** The histogram with the lists of another one where they are equal, so that both need less memory. */
export const withSharedLists = (histogram: Histogram, other: SampleValue | undefined): Histogram => {
  if (typeof other !== 'object' || !hasSameLayout(histogram, other)) return histogram;
  return {
    ...histogram,
    positive: { indexes: other.positive.indexes, counts: histogram.positive.counts },
    negative: { indexes: other.negative.indexes, counts: histogram.negative.counts },
    bounds: other.bounds,
  };
};
