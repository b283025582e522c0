import { quantileOf } from '#lib/query/promql/quantile.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { RangeExpr } from './ast.ts';
import type { Grid } from './grid.ts';

/** A series with a value for each instant of a grid; NaN: none. */
export interface GridSeries {
  readonly labels: Labels;
  readonly values: Float64Array;
}

/** Collects the values of lines, and returns those of each window. */
export interface Windows {
  add(at: number, value: number): void;
  values(): Float64Array;
}

/** The first and the last instant whose window contains a time. The window begins after its start. */
const createPlaces =
  ({ from, stepMs, count }: Grid, { rangeMs, offsetMs }: RangeExpr) =>
  (at: number) => {
    const first = Math.ceil((at + offsetMs - from) / stepMs);
    const end = Math.ceil((at + offsetMs + rangeMs - from) / stepMs);
    return [Math.max(0, first), Math.min(count, end)] as const;
  };

/** Sums, for which each line only counts at the start and the end of its windows. */
const createSums = (grid: Grid, expr: RangeExpr): Windows => {
  const changes = new Float64Array(grid.count + 1);
  const lines = new Int32Array(grid.count + 1);
  const placesOf = createPlaces(grid, expr);
  const isRate = expr.op === 'rate' || expr.op === 'bytes_rate';
  return {
    add: (at, value) => {
      const [first, end] = placesOf(at);
      if (first >= end) return;
      changes[first] = (changes[first] ?? 0) + value;
      changes[end] = (changes[end] ?? 0) - value;
      lines[first] = (lines[first] ?? 0) + 1;
      lines[end] = (lines[end] ?? 0) - 1;
    },
    values: () => {
      let [sum, count] = [0, 0];
      return Float64Array.from({ length: grid.count }, (_, i) => {
        sum += changes[i] ?? 0;
        count += lines[i] ?? 0;
        if (count === 0) sum = 0; // without rounding errors of earlier windows
        return count === 0 ? Number.NaN : isRate ? sum / (expr.rangeMs / 1000) : sum;
      });
    },
  };
};

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
const variance = (values: readonly number[]): number => {
  const center = mean(values);
  return mean(values.map((value) => (value - center) ** 2));
};

const reduce = ({ op, parameter }: RangeExpr, values: readonly number[]): number => {
  switch (op) {
    case 'avg_over_time':
      return mean(values);
    case 'max_over_time':
      return values.reduce((a, b) => Math.max(a, b), -Infinity);
    case 'min_over_time':
      return values.reduce((a, b) => Math.min(a, b), Infinity);
    case 'first_over_time':
      return values[0] ?? Number.NaN;
    case 'last_over_time':
      return values.at(-1) ?? Number.NaN;
    case 'stdvar_over_time':
      return variance(values);
    case 'stddev_over_time':
      return Math.sqrt(variance(values));
    case 'quantile_over_time':
      return quantileOf(parameter, values);
    default:
      return values.length;
  }
};

const createLists = (grid: Grid, expr: RangeExpr): Windows => {
  const samples: { readonly at: number; readonly value: number }[] = [];
  return {
    add: (at, value) => void samples.push({ at, value }),
    values: () => {
      samples.sort((a, b) => a.at - b.at);
      let [start, end] = [0, 0];
      return Float64Array.from({ length: grid.count }, (_, i) => {
        const to = grid.from + i * grid.stepMs - expr.offsetMs;
        while (end < samples.length && (samples[end]?.at ?? 0) <= to) end += 1;
        while (start < end && (samples[start]?.at ?? 0) <= to - expr.rangeMs) start += 1;
        return start === end
          ? Number.NaN
          : reduce(
              expr,
              samples.slice(start, end).map(({ value }) => value),
            );
      });
    },
  };
};

/** Whether the values of several series can be added, so that they can be collected together. */
export const isSum = ({ op }: RangeExpr): boolean =>
  ['rate', 'count_over_time', 'bytes_rate', 'bytes_over_time', 'sum_over_time', 'absent_over_time'].includes(
    op,
  );

export const createWindows = (grid: Grid, expr: RangeExpr): Windows =>
  isSum(expr) ? createSums(grid, expr) : createLists(grid, expr);
