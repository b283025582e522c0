import { reduceResolution } from '#lib/model/series/histogram.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';
import { combined, divided, isReset, multiplied } from '#lib/query/promql/histogram-math.ts';

import { isHistogram, isNumber, item, neighbors } from './vector.ts';
import type { Point, Range } from './vector.ts';

/** Whether a counter started again, or changed between a number and a histogram. */
export const startsAgain = (before: SampleValue, after: SampleValue): boolean => {
  if (isNumber(before)) return isHistogram(after) || after < before;
  return isNumber(after) || isReset(before, after);
};

const times = (value: SampleValue, factor: number): SampleValue =>
  isNumber(value) ? value * factor : multiplied(value, factor);

const over = (value: SampleValue, divisor: number): SampleValue =>
  isNumber(value) ? value / divisor : divided(value, divisor);

/** `start − subtracted + added`, in this order. Null if the values don't fit together. */
const balance = (
  start: SampleValue,
  subtracted: readonly SampleValue[],
  added: readonly SampleValue[] = [],
): SampleValue | null => {
  const all = [start, ...subtracted, ...added];
  const signOf = (i: number): 1 | -1 => (i > 0 && i <= subtracted.length ? -1 : 1);
  if (all.every(isNumber)) return all.reduce((total, value, i) => total + signOf(i) * value);
  return all.every(isHistogram)
    ? combined(all.map((histogram, i) => ({ histogram, sign: signOf(i) })))
    : null;
};

const asGauge = (value: SampleValue): SampleValue => (isNumber(value) ? value : { ...value, isGauge: true });

const beforeResets = (values: readonly SampleValue[]): SampleValue[] =>
  neighbors(values).flatMap(([before, after]) => (startsAgain(before, after) ? [before] : []));

/** Whether there are both numbers and histograms. */
export const isMixed = (points: readonly Point[]): boolean =>
  new Set(points.map(({ value }) => typeof value)).size > 1;

/** The increase of a counter between its first and its last value. */
const increaseOf = (values: readonly SampleValue[]): SampleValue | null => {
  const [first, last] = [item(values, 0), item(values, -1)];
  if (!values.every(isHistogram)) return balance(last, [first], beforeResets(values));
  // The buckets of a first histogram don't matter if it is reset at once.
  const isSkipped = startsAgain(first, item(values, 1));
  const counted = values.slice(isSkipped ? 1 : 0);
  if (new Set(counted.map(({ bounds }) => bounds === null)).size > 1) return null;
  const change = balance(last, isSkipped ? [] : [first], beforeResets(counted));
  if (change === null || isNumber(change)) return change;
  return reduceResolution(change, Math.min(...counted.map(({ schema }) => schema)));
};

const countOf = (value: SampleValue): number => (isNumber(value) ? value : value.count);

const extrapolated = ({ points, from, to }: Range, isCounter: boolean, unit: number): SampleValue | null => {
  if (points.length < 2) return null;
  const [first, last] = [item(points, 0), item(points, -1)];
  const change = isCounter
    ? increaseOf(points.map(({ value }) => value))
    : balance(last.value, [first.value]);
  if (change === null) return null;
  const sampled = (last.at - first.at) / 1000;
  const spacing = sampled / (points.length - 1);
  const reach = (ms: Ms): number => (ms / 1000 >= spacing * 1.1 ? spacing / 2 : ms / 1000);
  const canBeZero = isCounter && countOf(change) > 0 && countOf(first.value) >= 0;
  const toZero = canBeZero ? sampled * (countOf(first.value) / countOf(change)) : Infinity;
  const toStart = toZero < reach(first.at - from) ? toZero : reach(first.at - from);
  return times(change, (sampled + toStart + reach(to - last.at)) / sampled / unit);
};

/** The value at a time between two points. A counter that was reset in between starts at zero. */
export const interpolated = (before: Point, after: Point, at: Ms, isCounter: boolean): SampleValue | null => {
  const isNew = isCounter && startsAgain(before.value, after.value);
  const [passed, length] = [at - before.at, after.at - before.at];
  if (isNumber(before.value) && isNumber(after.value)) {
    const start = isNew ? 0 : before.value;
    return start + ((after.value - start) * passed) / length;
  }
  if (isNew) return times(after.value, passed / length);
  const change = balance(after.value, [before.value]);
  return change === null ? null : balance(times(change, passed / length), [], [before.value]);
};

/** The change between the values at both ends of an `anchored` or `smoothed` range. */
const exact = ({ points, from, to, extended }: Range, isCounter: boolean): SampleValue | null => {
  if (item(points, -1).at <= from || item(points, 0).at > to) return null;
  const valueAt = (at: Ms): SampleValue | null => {
    const before = points.findLast((point) => point.at <= at);
    const after = points.find((point) => point.at > at);
    if (before === undefined) return item(points, 0).value;
    if (extended === 'anchored' || after === undefined || before.at === at) return before.value;
    return interpolated(before, after, at, isCounter);
  };
  const [start, end] = [valueAt(from), valueAt(to)];
  if (start === null || end === null) return null;
  const inside = points.filter(({ at }) => at > from && at < to).map(({ value }) => value);
  return balance(end, [start], isCounter ? beforeResets([start, ...inside, end]) : []);
};

/** `rate`, `increase` and `delta`. */
export const changeOver = (range: Range, isCounter: boolean, isPerSecond: boolean): SampleValue | null => {
  if (isMixed(range.points)) return null;
  const unit = isPerSecond ? (range.to - range.from) / 1000 : 1;
  const change = range.extended === null ? extrapolated(range, isCounter, unit) : exact(range, isCounter);
  return change === null ? null : asGauge(range.extended === null ? change : over(change, unit));
};

/** `irate` and `idelta`. */
export const lastChange = ({ points }: Range, isRate: boolean): SampleValue | null => {
  if (points.length < 2 || isMixed(points.slice(-2))) return null;
  const [before, last] = [item(points, -2), item(points, -1)];
  const change =
    isRate && startsAgain(before.value, last.value) ? last.value : balance(last.value, [before.value]);
  return change === null ? null : asGauge(isRate ? over(change, (last.at - before.at) / 1000) : change);
};
