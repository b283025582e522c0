import { isSameHistogram } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

import { changeOver, lastChange, startsAgain } from './rates.ts';
import { maximum, mean, minimum, plus, quantile, sum, totalOf } from './statistics.ts';
import type { Compensated } from './statistics.ts';
import { isHistogram, isNumber, item, neighbors } from './vector.ts';
import type { Point, Range } from './vector.ts';

/** @param scalars the other arguments of the call */
type RangeFunction = (range: Range, scalars: readonly number[], at: Ms) => SampleValue | null;
type Numbers = readonly Point<number>[];

const valuesOf = <Value>(points: readonly Point<Value>[]): Value[] => points.map(({ value }) => value);

/** A function that ignores histograms, and needs at least so many numbers. */
const ofNumbers =
  (
    least: number,
    calculate: (points: Numbers, scalars: readonly number[], at: Ms) => number,
  ): RangeFunction =>
  ({ points }, scalars, now) => {
    const numbers = points.flatMap(({ at, value }) => (isNumber(value) ? [{ at, value }] : []));
    return numbers.length < least ? null : calculate(numbers, scalars, now);
  };

const ofValues = (calculate: (values: readonly number[]) => number): RangeFunction =>
  ofNumbers(1, (points) => calculate(valuesOf(points)));

const isSame = (a: SampleValue, b: SampleValue): boolean =>
  isHistogram(a) && isHistogram(b) ? isSameHistogram(a, b) : a === b || Object.is(a, b);

/** Counts the points in the range that differ from the one before. Only an `anchored` range has one before it. */
const ofPairs =
  (differs: (before: SampleValue, after: SampleValue) => boolean): RangeFunction =>
  ({ points, from }) =>
    item(points, -1).at <= from
      ? null
      : neighbors(points).filter(([before, after]) => after.at > from && differs(before.value, after.value))
          .length;

/** The last time of an extreme value. */
const timeOf = (extreme: typeof minimum): RangeFunction =>
  ofNumbers(1, (points) => {
    const best = extreme(valuesOf(points));
    const found = points.filter(({ value }) => isSame(value, best));
    return item(found, -1).at / 1000;
  });

const variance = (values: readonly number[]): number => {
  let [center, squares]: [Compensated, Compensated] = [
    [0, 0],
    [0, 0],
  ];
  for (const [i, value] of values.entries()) {
    const distance = value - (center[0] + center[1]);
    center = plus(center, distance / (i + 1));
    squares = plus(squares, distance * (value - (center[0] + center[1])));
  }
  return (squares[0] + squares[1]) / values.length;
};

const medianDeviation = (values: readonly number[]): number => {
  const median = values.some(Number.isNaN) ? Number.NaN : quantile(0.5, values);
  const distances = values.map((value) => Math.abs(value - median));
  return quantile(0.5, distances);
};

/** The line of least squares: its slope per second, and its value at `origin`. */
const fitted = (points: Numbers, origin: Ms): readonly [slope: number, intercept: number] => {
  const first = item(points, 0).value;
  if (points.every(({ value }) => value === first))
    return Number.isFinite(first) ? [0, first] : [Number.NaN, Number.NaN];
  const total = (term: (x: number, y: number) => number): number =>
    sum(points.map(({ at, value }) => term((at - origin) / 1000, value)));
  const [sumX, sumY, count] = [total((x) => x), total((_x, y) => y), points.length];
  const slope = (total((x, y) => x * y) - (sumX * sumY) / count) / (total((x) => x * x) - sumX ** 2 / count);
  return [slope, sumY / count - (slope * sumX) / count];
};

const smoothed = (points: Numbers, [smoothing = 0, trendFactor = 0]: readonly number[]): number => {
  let level = item(points, 0).value;
  let trend = item(points, 1).value - level;
  for (const { value } of points.slice(1)) {
    const next = smoothing * value + (1 - smoothing) * (level + trend);
    trend = trendFactor * (next - level) + (1 - trendFactor) * trend;
    level = next;
  }
  return level;
};

/** Takes the left value of each interval, the right one, or their mean. NaN counts as zero. */
const integral = (points: Numbers, [strategy = 2]: readonly number[]): number =>
  sum(
    neighbors(points).map(([before, after]) => {
      const [left, right] = [before.value || 0, after.value || 0];
      return item([left, right, (left + right) / 2], strategy) * ((after.at - before.at) / 1000);
    }),
  );

/** The functions of a range that has at least one point. */
export const RANGE_FUNCTIONS: Readonly<Record<string, RangeFunction>> = {
  rate: (range) => changeOver(range, true, true),
  increase: (range) => changeOver(range, true, false),
  delta: (range) => changeOver(range, false, false),
  irate: (range) => lastChange(range, true),
  idelta: (range) => lastChange(range, false),
  changes: ofPairs((before, after) => !isSame(before, after)),
  resets: ofPairs(startsAgain),
  deriv: ofNumbers(2, (points) => fitted(points, item(points, 0).at)[0]),
  predict_linear: ofNumbers(2, (points, [seconds = 0], at) => {
    const [slope, intercept] = fitted(points, at);
    return slope * seconds + intercept;
  }),
  double_exponential_smoothing: ofNumbers(2, smoothed),
  integral: ofNumbers(1, integral),
  sum_over_time: ({ points }) => totalOf(valuesOf(points), sum),
  avg_over_time: ({ points }) => totalOf(valuesOf(points), mean),
  min_over_time: ofValues(minimum),
  max_over_time: ofValues(maximum),
  stdvar_over_time: ofValues(variance),
  stddev_over_time: ofValues((values) => Math.sqrt(variance(values))),
  mad_over_time: ofValues(medianDeviation),
  quantile_over_time: ofNumbers(1, (points, [share = 0]) => quantile(share, valuesOf(points))),
  count_over_time: ({ points }) => points.length,
  present_over_time: () => 1,
  ts_of_first_over_time: ({ points }) => item(points, 0).at / 1000,
  ts_of_last_over_time: ({ points }) => item(points, -1).at / 1000,
  ts_of_min_over_time: timeOf(minimum),
  ts_of_max_over_time: timeOf(maximum),
};
