import { formatGeneral, formatValue } from '#lib/model/series/format-value.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';

import { upperBound } from './bucket-bounds.ts';

/** A bucket of a native histogram with its bounds. */
export interface NativeBucket {
  readonly lower: number;
  readonly upper: number;
  readonly count: number;
  readonly includesLower: boolean;
  readonly includesUpper: boolean;
}

/** The buckets below zero, ascending. */
export const negativeBuckets = (histogram: Histogram): NativeBucket[] =>
  histogram.negative.indexes
    .map((index, i) => ({
      lower: -upperBound(index, histogram),
      upper: -upperBound(index - 1, histogram),
      count: histogram.negative.counts[i] ?? 0,
      includesLower: true,
      includesUpper: false,
    }))
    .reverse();

/** The buckets above zero, or all custom ones, ascending. */
export const positiveBuckets = (histogram: Histogram): NativeBucket[] =>
  histogram.positive.indexes.map((index, i) => ({
    lower: upperBound(index - 1, histogram),
    upper: upperBound(index, histogram),
    count: histogram.positive.counts[i] ?? 0,
    includesLower: histogram.bounds !== null && index === 0,
    includesUpper: true,
  }));

const zeroBucketOf = ({ zeroThreshold, zeroCount }: Histogram): NativeBucket => ({
  lower: -zeroThreshold,
  upper: zeroThreshold,
  count: zeroCount,
  includesLower: true,
  includesUpper: true,
});

/** All buckets that aren't empty, ascending. Those beside the zero bucket end where it begins. */
export const bucketsOf = (histogram: Histogram): NativeBucket[] => {
  const { zeroThreshold: zero } = histogram;
  const outside = (bucket: NativeBucket): NativeBucket => ({
    ...bucket,
    upper: bucket.upper < 0 && bucket.upper > -zero ? -zero : bucket.upper,
    lower: bucket.lower > 0 && bucket.lower < zero ? zero : bucket.lower,
  });
  return [
    ...negativeBuckets(histogram).map(outside),
    ...(histogram.zeroCount > 0 ? [zeroBucketOf(histogram)] : []),
    ...positiveBuckets(histogram).map(outside),
  ];
};

/** The share of a bucket's width that is below a value within it. */
export const shareBelow = ({ lower, upper }: NativeBucket, value: number, isLinear: boolean): number => {
  if (isLinear) return (value - lower) / (upper - lower);
  const [logLower, logUpper, log] = [lower, upper, value].map((each) => Math.log2(Math.abs(each)));
  const [from = 0, to = 0, at = 0] = [logLower, logUpper, log];
  return value > 0 ? (at - from) / (to - from) : 1 - (at - to) / (from - to);
};

/** How the API says which bounds a bucket includes. */
const boundaryRule = ({ includesLower, includesUpper }: NativeBucket): number =>
  includesLower ? (includesUpper ? 3 : 1) : includesUpper ? 0 : 2;

/** A histogram in the API's JSON (Prometheus documentation, "HTTP API": native histograms). */
export const histogramJson = (histogram: Histogram): string => {
  const buckets = bucketsOf(histogram).map(
    (bucket) =>
      `[${boundaryRule(bucket)},"${formatValue(bucket.lower)}","${formatValue(bucket.upper)}","${formatValue(bucket.count)}"]`,
  );
  const list = buckets.length === 0 ? '' : `,"buckets":[${buckets.join(',')}]`;
  return `{"count":"${formatValue(histogram.count)}","sum":"${formatValue(histogram.sum)}"${list}}`;
};

/** A histogram as the value of a label, like Prometheus. */
export const histogramText = (histogram: Histogram): string => {
  const buckets = [
    ...negativeBuckets(histogram),
    ...(histogram.zeroCount === 0 ? [] : [zeroBucketOf(histogram)]),
    ...positiveBuckets(histogram),
  ].map(
    ({ lower, upper, count, includesLower, includesUpper }) =>
      `, ${includesLower ? '[' : '('}${formatGeneral(lower)},${formatGeneral(upper)}${includesUpper ? ']' : ')'}:${formatGeneral(count)}`,
  );
  return `{count:${formatGeneral(histogram.count)}, sum:${formatGeneral(histogram.sum)}${buckets.join('')}}`;
};
