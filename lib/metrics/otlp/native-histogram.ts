import {
  CUSTOM_SCHEMA,
  MAX_SCHEMA,
  MIN_SCHEMA,
  NO_BUCKETS,
  reduceResolution,
} from '#lib/model/series/histogram.ts';
import type { Buckets, Histogram } from '#lib/model/series/histogram.ts';

import type { ExplicitPoint, ExponentialPoint } from './request.ts';

/** OTLP doesn't say how wide the zero bucket is. This is the width that Prometheus assumes. */
const ZERO_THRESHOLD = 1e-128;

const bucketsOf = (counts: readonly number[], first: number): Buckets => {
  const filled = counts.flatMap((count, i) => (count === 0 ? [] : [{ index: first + i, count }]));
  return { indexes: filled.map(({ index }) => index), counts: filled.map(({ count }) => count) };
};

/** Whether a data point can become a native histogram. The widest buckets of OTLP are too wide. */
export const isRepresentable = ({ scale }: ExponentialPoint): boolean => scale >= MIN_SCHEMA;

/** An exponential histogram. OTLP's bucket 0 begins at 1, and that of Prometheus ends there. */
export const exponentialHistogram = (point: ExponentialPoint): Histogram => {
  const { scale: schema, count, sum, zeroCount, positive, negative } = point;
  const histogram = {
    schema,
    count,
    sum,
    zeroCount,
    zeroThreshold: ZERO_THRESHOLD,
    bounds: null,
    isGauge: false,
    positive: bucketsOf(positive.bucketCounts, positive.offset + 1),
    negative: bucketsOf(negative.bucketCounts, negative.offset + 1),
  };
  return reduceResolution(histogram, Math.min(schema, MAX_SCHEMA));
};

/** A histogram with explicit bounds as one with custom buckets (`convert_histograms_to_nhcb`). */
export const customHistogram = ({
  count,
  sum = 0,
  bucketCounts,
  explicitBounds,
}: ExplicitPoint): Histogram => ({
  schema: CUSTOM_SCHEMA,
  count,
  sum,
  zeroCount: 0,
  zeroThreshold: 0,
  isGauge: false,
  bounds: explicitBounds.filter(Number.isFinite),
  positive: bucketsOf(bucketCounts, 0),
  negative: NO_BUCKETS,
});
