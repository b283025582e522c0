import type { SampleValue } from '#lib/model/series/histogram.ts';
import { combined } from '#lib/query/promql/histogram-math.ts';

import { isHistogram, isNumber, item } from './vector.ts';

/** A sum, and what its additions lost by rounding. */
export type Compensated = readonly [sum: number, lost: number];

/** Adds a value like Prometheus: by Kahan's summation, with Neumaier's improvement. */
export const plus = ([sum, lost]: Compensated, value: number): Compensated => {
  const next = sum + value;
  if (Math.abs(next) === Infinity) return [next, 0];
  return [next, lost + (Math.abs(sum) >= Math.abs(value) ? sum - next + value : value - next + sum)];
};

export const sum = (values: readonly number[]): number => {
  const [total, lost] = values.reduce(plus, [0, 0]);
  return total + lost;
};

export const mean = (values: readonly number[]): number => {
  const [total, lost] = values.reduce(plus, [0, 0]);
  if (!Number.isFinite(total) && values.every(Number.isFinite))
    return sum(values.map((value) => value / values.length));
  return total / values.length + lost / values.length;
};

/** The sum or mean of either numbers or histograms. Null if they can't be added. */
export const totalOf = (values: readonly SampleValue[], total: typeof sum): SampleValue | null => {
  if (values.every(isNumber)) return total(values);
  if (!values.every(isHistogram)) return null;
  return combined(
    values.map((histogram) => ({ histogram, sign: 1 })),
    total,
  );
};

/** The smallest value. Any number wins over NaN. */
export const minimum = (values: readonly number[]): number =>
  values.reduce((best, value) => (value < best || Number.isNaN(best) ? value : best));

/** The largest value. Any number wins over NaN. */
export const maximum = (values: readonly number[]): number =>
  values.reduce((best, value) => (value > best || Number.isNaN(best) ? value : best));

/** Interpolates between the two nearest ranks. NaN is the smallest value. */
export const quantile = (share: number, values: readonly number[]): number => {
  if (Number.isNaN(share)) return Number.NaN;
  if (share < 0 || share > 1) return share * Infinity;
  const numbers = values.filter((value) => !Number.isNaN(value)).toSorted((a, b) => a - b);
  const sorted = [...values.filter(Number.isNaN), ...numbers];
  const rank = share * (sorted.length - 1);
  const weight = rank % 1;
  const lower = item(sorted, Math.floor(rank));
  return weight === 0 ? lower : lower * (1 - weight) + item(sorted, Math.ceil(rank)) * weight;
};
