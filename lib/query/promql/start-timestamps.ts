import { hasFeature } from '#lib/model/series/features.ts';
import { PointColumns } from '#lib/model/series/points.ts';
import type { StartLookup } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import { type Call, type VectorSelector, unwrapParens } from './ast.ts';
import { extendedChange } from './extended-range.ts';
import { extrapolation, type RateKind, type Sampled } from './rate.ts';
import { type Starts, Window } from './window.ts';

const SEEING_RESETS: ReadonlySet<string> = new Set(['rate', 'irate', 'increase', 'resets']);
const ALL_TIME = { from: Number.NEGATIVE_INFINITY, to: Number.POSITIVE_INFINITY };

/** The selector whose start timestamps a call needs to find resets; null: there is none. */
export const counterSelector = ({ name, args: [argument] }: Call): VectorSelector | null => {
  if (!hasFeature('use-start-timestamps') || !SEEING_RESETS.has(name) || argument === undefined) return null;
  const inner = unwrapParens(argument);
  return inner.kind === 'matrix' ? inner.selector : null;
};

const startSelectors = new WeakMap<Call, VectorSelector>();

/** The selector whose start timestamps a call of `start_timestamp` returns; null: it returns nothing. */
export const startSelector = (call: Call): VectorSelector | null => {
  const [argument] = call.args;
  if (!hasFeature('use-start-timestamps') || call.name !== 'start_timestamp' || argument === undefined)
    return null;
  const inner = unwrapParens(argument);
  if (inner.kind !== 'selector') return null;
  const selector = startSelectors.get(call) ?? { ...inner, extended: null }; // times aren't interpolated
  startSelectors.set(call, selector);
  return selector;
};

/** The start timestamps of points as their values, in seconds. */
export const startSeconds = ({ instants }: PointColumns, startOf: StartLookup = () => 0): PointColumns =>
  new PointColumns(
    instants,
    instants.map((at) => startOf(at) / 1000),
  );

/**
 * Whether a series began to count again between two of its samples. A start at the very time of the earlier sample is
 * ambiguous: deltas follow each other like that, but OpenTelemetry also uses the time of a counter's first sample if
 * its real start is unknown. Only deltas have an earlier start before.
 */
export const isRestart = (starts: Starts | null, beforeAt: Ms, at: Ms): boolean => {
  if (starts === null) return false;
  const [before, start] = [starts.of(beforeAt), starts.of(at)];
  if (start === 0 || start === before || start >= at) return false;
  return start > beforeAt || (start === beforeAt && before !== 0 && before < beforeAt);
};

/** Whether a sample has a new start that is earlier than the sample before it, so that both count the same time. */
export const hasOverlap = (starts: Starts, instants: readonly Ms[]): boolean => {
  const all = instants.map((at) => starts.of(at));
  return all.some(
    (start, i) => i > 0 && start !== 0 && start !== all[i - 1] && start < (instants[i - 1] ?? 0),
  );
};

/** When the first sample of a range began to count, if that is after `from`; else null. */
export const startWithin = (starts: Starts | null, from: Ms, firstAt: Ms): Ms | null => {
  const start = starts?.of(firstAt) ?? 0;
  return start !== 0 && start > from && start < firstAt ? start : null;
};

/** Like `extrapolation`, for a counter that is known to have been zero at `start`. Only its end is extrapolated. */
export const extrapolationFrom = (
  start: Ms,
  { firstAt, lastAt, count, from, to }: Sampled,
  kind: RateKind,
): number => {
  const meanSeconds = count > 1 ? (lastAt - firstAt) / 1000 / (count - 1) : 0;
  const restSeconds = (to - lastAt) / 1000;
  const endSeconds = restSeconds < meanSeconds * 1.1 ? restSeconds : meanSeconds / 2;
  const countedSeconds = (lastAt - start) / 1000;
  const factor = (countedSeconds + endSeconds) / countedSeconds;
  return kind.perSecond ? factor / ((to - from) / 1000) : factor;
};

/** The same extended window, with a zero at each start. */
const withZeros = (window: Window, starts: Starts): Window => {
  const { labels, instants, values, from } = window;
  const points = new PointColumns();
  for (const [i, at] of instants.entries()) {
    const beforeAt = instants[i - 1];
    const isNew =
      beforeAt === undefined
        ? startWithin(starts, from - starts.lookbackMs, at) !== null
        : isRestart(starts, beforeAt, at);
    if (isNew) points.push(starts.of(at), 0);
    points.push(at, values[i] ?? Number.NaN);
  }
  const filled = new Window({ labels, points }, window.extended);
  filled.moveTo(window, ALL_TIME, false);
  return filled;
};

/** `rate` and `increase` of numbers with start timestamps. One sample is enough if it began to count in the range. */
export const startedChange = (window: Window, starts: Starts, kind: RateKind): number | null => {
  if (window.extended !== null) return extendedChange(withZeros(window, starts), kind);
  const { instants, values, count, from, to } = window;
  const [first = 0] = values;
  let change = (values.at(-1) ?? 0) - first;
  for (let i = 1; i < count; i += 1) {
    const before = values[i - 1] ?? 0;
    if ((values[i] ?? 0) < before || isRestart(starts, instants[i - 1] ?? 0, instants[i] ?? 0))
      change += before;
  }
  const sampled = { firstAt: instants[0] ?? 0, lastAt: instants.at(-1) ?? 0, count, from, to };
  const start = startWithin(starts, from, sampled.firstAt);
  if (start !== null) return (change + first) * extrapolationFrom(start, sampled, kind);
  return count < 2 ? null : change * extrapolation(sampled, kind, first, change);
};
