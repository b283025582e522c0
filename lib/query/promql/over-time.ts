import type { Ms } from '#lib/model/time.ts';

import { anchoredValues } from './extended-range.ts';
import { addTo, meanOf, sumOf } from './kahan.ts';
import { quantileOf } from './quantile.ts';
import { DELTA, extrapolatedChange, INCREASE, isReset, lastChange, RATE } from './rate.ts';
import { fitLine } from './regression.ts';
import type { Comparison, Window } from './window.ts';

/** Returns the value of a window, or null if the series has none at this time. */
export type WindowFunction = (window: Window) => number | null;

/** Variance by Welford's running mean (Technometrics 1962), compensated. */
const varianceOf = (values: readonly number[]): number => {
  const mean = { sum: 0, lost: 0 };
  const squares = { sum: 0, lost: 0 };
  for (const [i, value] of values.entries()) {
    const delta = value - (mean.sum + mean.lost);
    addTo(mean, delta / (i + 1));
    addTo(squares, delta * (value - (mean.sum + mean.lost)));
  }
  return (squares.sum + squares.lost) / values.length;
};

/** The median distance from the median. NaN if any value is. */
const medianDeviation = (values: readonly number[]): number => {
  if (values.some(Number.isNaN)) return Number.NaN;
  const median = quantileOf(0.5, values);
  return quantileOf(
    0.5,
    values.map((value) => Math.abs(value - median)),
  );
};

/** Whether two values differ. NaN equals itself here. */
export const isChange: Comparison = (before, after) =>
  before !== after && !(Number.isNaN(before) && Number.isNaN(after));

/** The index of the extreme value. Any number wins over NaN. */
const extreme = ({ numbers: { values }, first, end }: Window, beats: Comparison): number => {
  let best = first;
  let known = values[first] ?? Number.NaN;
  for (let i = first + 1; i < end; i += 1) {
    const value = values[i] ?? Number.NaN;
    if (!beats(value, known) && !Number.isNaN(known)) continue;
    best = i;
    known = value;
  }
  return best;
};

const extremeValue =
  (beats: Comparison): WindowFunction =>
  (window) =>
    window.numbers.values[extreme(window, beats)] ?? null;

const seconds = (at: Ms | undefined): number | null => (at === undefined ? null : at / 1000);

const extremeTime =
  (beats: Comparison): WindowFunction =>
  (window) =>
    seconds(window.numbers.instants[extreme(window, beats)]);

const ofValues =
  (calculate: (values: readonly number[], first: number, end: number) => number): WindowFunction =>
  ({ numbers, first, end }) =>
    calculate(numbers.values, first, end);

/** Counts pairs in a window. An `anchored` one includes the change at its start. */
const ofPairs =
  (differs: Comparison): WindowFunction =>
  (window) => {
    if (window.extended === null) return window.pairs(differs);
    const values = anchoredValues(window);
    if (values.length === 0) return null;
    return values.filter((value, i) => i > 0 && differs(values[i - 1] ?? Number.NaN, value)).length;
  };

/** Functions whose only argument is a range vector (Prometheus documentation, "Functions"). */
export const WINDOW_FUNCTIONS: Readonly<Record<string, WindowFunction>> = {
  rate: (window) => extrapolatedChange(window, RATE),
  increase: (window) => extrapolatedChange(window, INCREASE),
  delta: (window) => extrapolatedChange(window, DELTA),
  irate: (window) => lastChange(window, RATE),
  idelta: (window) => lastChange(window, DELTA),
  deriv: (window) => (window.count < 2 ? null : fitLine(window, window.instants[0] ?? 0).slope),
  changes: ofPairs(isChange),
  resets: ofPairs(isReset),
  avg_over_time: ofValues(meanOf),
  sum_over_time: ofValues(sumOf),
  min_over_time: extremeValue((value, best) => value < best),
  max_over_time: extremeValue((value, best) => value > best),
  count_over_time: ({ count }) => count,
  present_over_time: () => 1,
  last_over_time: ({ numbers, end }) => numbers.values[end - 1] ?? null,
  first_over_time: ({ numbers, first }) => numbers.values[first] ?? null,
  stdvar_over_time: ({ values }) => varianceOf(values),
  stddev_over_time: ({ values }) => Math.sqrt(varianceOf(values)),
  mad_over_time: ({ values }) => medianDeviation(values),
  ts_of_first_over_time: ({ numbers, first }) => seconds(numbers.instants[first]),
  ts_of_last_over_time: ({ numbers, end }) => seconds(numbers.instants[end - 1]),
  ts_of_max_over_time: extremeTime((value, best) => value >= best),
  ts_of_min_over_time: extremeTime((value, best) => value <= best),
};

/** Functions that return a sample of the series itself, and so keep its name. */
export const KEEPS_NAME: ReadonlySet<string> = new Set(['last_over_time', 'first_over_time']);
