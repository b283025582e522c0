import type { Ms } from '#lib/model/time.ts';

import { extendedChange } from './extended-range.ts';
import type { Comparison, Window } from './window.ts';

/** How to calculate the change over a window. */
export interface RateKind {
  /** Treats decreases as resets to zero. */
  readonly counter: boolean;
  /** Divides the change by the length of the window. */
  readonly perSecond: boolean;
}

export const RATE: RateKind = { counter: true, perSecond: true };
export const INCREASE: RateKind = { counter: true, perSecond: false };
export const DELTA: RateKind = { counter: false, perSecond: false };

/** Whether a counter was reset between two samples. */
export const isReset: Comparison = (before, after) => after < before;

/** The change between the first and the last sample. Each reset of a counter adds the value reached before it. */
const increaseOf = (window: Window, counter: boolean): number => {
  const { first, end } = window;
  const { values } = window.numbers;
  let previous = values[first] ?? 0;
  let increase = (values[end - 1] ?? 0) - previous;
  if (!counter || window.pairs(isReset) === 0) return increase;
  for (let i = first; i < end; i += 1) {
    const value = values[i] ?? 0;
    if (value < previous) increase += previous;
    previous = value;
  }
  return increase;
};

/** The samples of a window whose change is extrapolated. */
export interface Sampled extends Pick<Window, 'from' | 'to'> {
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  readonly count: number;
}

/**
 * By how much to multiply the change between the samples of a window for its whole length, as in Prometheus. An end is
 * reached if it is closer than 1.1 times the mean distance between samples; otherwise, the change is extrapolated by
 * half that distance. A counter is never extrapolated to before it was zero (Prometheus
 * documentation, "Functions": `rate`).
 * @param first the first value of a counter. For histograms, the number of observations
 */
export const extrapolation = (
  { firstAt, lastAt, count, from, to }: Sampled,
  kind: RateKind,
  first: number,
  change: number,
): number => {
  const sampledSeconds = (lastAt - firstAt) / 1000;
  const meanSeconds = sampledSeconds / (count - 1);
  const farSeconds = meanSeconds * 1.1;
  let startSeconds = (firstAt - from) / 1000;
  let endSeconds = (to - lastAt) / 1000;
  if (startSeconds >= farSeconds) startSeconds = meanSeconds / 2;
  if (kind.counter && change > 0 && first >= 0)
    startSeconds = Math.min(startSeconds, sampledSeconds * (first / change));
  if (endSeconds >= farSeconds) endSeconds = meanSeconds / 2;
  const factor = (sampledSeconds + startSeconds + endSeconds) / sampledSeconds;
  return kind.perSecond ? factor / ((to - from) / 1000) : factor;
};

/** `rate`, `increase` and `delta` of numbers. */
export const extrapolatedChange = (window: Window, kind: RateKind): number | null => {
  if (window.extended !== null) return extendedChange(window, kind);
  const { numbers, first, end, count, from, to } = window;
  if (count < 2) return null;
  const firstAt = numbers.instants[first] ?? 0;
  const lastAt = numbers.instants[end - 1] ?? 0;
  const change = increaseOf(window, kind.counter);
  return (
    change * extrapolation({ firstAt, lastAt, count, from, to }, kind, numbers.values[first] ?? 0, change)
  );
};

/** `irate` and `idelta`: the change between the last two samples. */
export const lastChange = ({ numbers, end, count }: Window, kind: RateKind): number | null => {
  if (count < 2) return null;
  const { instants, values } = numbers;
  const [previousAt = 0, lastAt = 0] = [instants[end - 2], instants[end - 1]];
  const [previous = 0, last = 0] = [values[end - 2], values[end - 1]];
  if (lastAt === previousAt) return null;
  const change = kind.counter && last < previous ? last : last - previous;
  return kind.perSecond ? change / ((lastAt - previousAt) / 1000) : change;
};
