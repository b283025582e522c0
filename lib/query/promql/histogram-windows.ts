import { isSameValue, reduceResolution } from '#lib/model/series/histogram.ts';
import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

import {
  boundsReconciled,
  histogramsIgnored,
  mixedBuckets,
  mixedTypes,
  notCounter,
  notGauge,
  startOverlap,
} from './annotations.ts';
import type { CallInput } from './call.ts';
import { extendedHistogramChange } from './extended-histograms.ts';
import { combined, divided, hasDifferentBounds, isReset, multiplied, type Term } from './histogram-math.ts';
import { meanOf, sumOf } from './kahan.ts';
import { METRIC_NAME } from './label-set.ts';
import type { WindowFunction } from './over-time.ts';
import { extrapolation, type RateKind } from './rate.ts';
import { extrapolationFrom, hasOverlap, isRestart, startedChange, startWithin } from './start-timestamps.ts';
import type { HistogramPoint, Starts, Window, WindowSamples } from './window.ts';

interface ValueAt {
  readonly at: Ms;
  readonly value: SampleValue;
}

/** Numbers and histograms together, oldest first. */
export const valuesOf = ({ instants, values, histograms }: WindowSamples): readonly ValueAt[] => {
  const numbers = instants.map((at, i) => ({ at, value: values[i] ?? Number.NaN }));
  if (histograms.length === 0) return numbers;
  const others = histograms.map(({ at, histogram }) => ({ at, value: histogram }));
  return [...numbers, ...others].sort((a, b) => a.at - b.at);
};

/** Adds the annotations of one window. */
const notesOf = ({ notes, call }: CallInput, { labels, starts }: Window) => {
  const place = call.args[0]?.place ?? call.place;
  const name = labels[METRIC_NAME] ?? '';
  return {
    warn: (text: (name: string) => string): void => notes.warn(text(name), place),
    inform: (text: (name: string) => string): void => notes.inform(text(name), place),
    /** Warns if the start timestamps of these samples overlap. */
    checkStarts: (instants: readonly Ms[]): void => {
      if (starts !== null && hasOverlap(starts, instants)) notes.warnCounting(startOverlap(name), place);
    },
  };
};
type Notes = ReturnType<typeof notesOf>;

/** Returns the value of a window with histograms or start timestamps, or null if the series has none at this time. */
type MixedFunction = (window: Window, notes: Notes) => SampleValue | null;

/** A function of either numbers or histograms. */
const ofHistograms =
  (
    calculate: (points: readonly HistogramPoint[], window: Window, notes: Notes) => Histogram | null,
  ): MixedFunction =>
  (window, notes) => {
    if (window.count === 0) return calculate(window.histograms, window, notes);
    notes.warn(mixedTypes);
    return null;
  };

/**
 * The change between the first and the last histogram. Each reset adds the counts reached before it.
 * @returns null if custom buckets are mixed with others
 */
const changeOf = (
  points: readonly HistogramPoint[],
  isCounter: boolean,
  starts: Starts | null,
  notes: Notes,
): Histogram | null => {
  const all = points.map(({ histogram }) => histogram);
  const [first, second, last] = [all[0], all[1], all.at(-1)];
  if (first === undefined || second === undefined || last === undefined) return null;
  const ends = [first, last];
  if (isCounter && all.some(({ isGauge }) => isGauge)) notes.warn(notCounter);
  if (!isCounter && ends.some(({ isGauge }) => !isGauge)) notes.warn(notGauge);
  const isResetAt = (i: number): boolean => {
    const [before, now] = [points[i - 1], points[i]];
    if (before === undefined || now === undefined) return false;
    return isRestart(starts, before.at, now.at) || isReset(before.histogram, now.histogram);
  };
  const startsAgain = isCounter && isResetAt(1);
  const counted = startsAgain ? all.slice(1) : all;
  if ((isCounter ? counted : ends).some(({ bounds }) => (bounds === null) !== (last.bounds === null))) {
    notes.warn(mixedBuckets);
    return null;
  }
  const terms: Term[] = [{ histogram: last, sign: 1 }];
  if (!startsAgain) terms.push({ histogram: first, sign: -1 });
  if (hasDifferentBounds(terms.map(({ histogram }) => histogram)))
    notes.inform(() => boundsReconciled('subtraction'));
  const before = terms.length;
  if (starts !== null) notes.checkStarts(points.map(({ at }) => at));
  if (isCounter)
    all.forEach((histogram, i) => {
      if (!(i === 0 && startsAgain) && isResetAt(i + 1)) terms.push({ histogram, sign: 1 });
    });
  if (hasDifferentBounds([last, ...terms.slice(before).map(({ histogram }) => histogram)]))
    notes.inform(() => boundsReconciled('addition'));
  const change = combined(terms);
  if (change === null) {
    notes.warn(mixedBuckets);
    return null;
  }
  const schema = isCounter ? Math.min(...counted.map((each) => each.schema)) : change.schema;
  return { ...reduceResolution(change, schema), isGauge: true };
};

const extendedRate = (window: Window, kind: RateKind, notes: Notes): Histogram | null => {
  const found = extendedHistogramChange(window, kind);
  if (found === null) return null;
  if (kind.counter && found.read.some(({ isGauge }) => isGauge)) notes.warn(notCounter);
  if (!kind.counter && found.ends.some(({ isGauge }) => !isGauge)) notes.warn(notGauge);
  if (found.change === null) notes.warn(mixedBuckets);
  return found.change;
};

/** The change since the start of a counter, which includes its first histogram. */
const withFirst = (change: Histogram, first: Histogram, notes: Notes): Histogram | null => {
  const total = combined([change, first].map((histogram) => ({ histogram, sign: 1 })));
  if (total === null) notes.warn(mixedBuckets);
  else if (hasDifferentBounds([change, first])) notes.inform(() => boundsReconciled('addition'));
  return total;
};

const histogramRateOf = (kind: RateKind): MixedFunction =>
  ofHistograms((points, window, notes) => {
    if (window.extended !== null) return extendedRate(window, kind, notes);
    const { from, to, starts } = window;
    const [first, last] = [points[0], points.at(-1)];
    if (first === undefined || last === undefined) return null;
    const change = changeOf(points, kind.counter, starts, notes);
    const sampled = { firstAt: first.at, lastAt: last.at, count: points.length, from, to };
    const start = startWithin(starts, from, first.at);
    if (start === null)
      return change && multiplied(change, extrapolation(sampled, kind, first.histogram.count, change.count));
    const total = points.length === 1 ? first.histogram : change && withFirst(change, first.histogram, notes);
    return total && multiplied(total, extrapolationFrom(start, sampled, kind));
  });

const rateOf = (kind: RateKind): MixedFunction => {
  const histogramRate = histogramRateOf(kind);
  return (window, notes) => {
    if (window.starts === null || window.histograms.length > 0) return histogramRate(window, notes);
    if (window.extended === null) notes.checkStarts(window.instants);
    return startedChange(window, window.starts, kind);
  };
};

/** `irate` and `idelta`: the change between the last two samples. */
const lastChangeOf =
  (kind: RateKind): MixedFunction =>
  (window, notes) => {
    const [before, now] = valuesOf(window).slice(-2);
    if (before === undefined || now === undefined || before.at === now.at) return null;
    const seconds = (now.at - before.at) / 1000;
    const isNew = isRestart(window.starts, before.at, now.at);
    if (typeof before.value === 'number' && typeof now.value === 'number') {
      const change =
        kind.counter && (isNew || now.value < before.value) ? now.value : now.value - before.value;
      return kind.perSecond ? change / seconds : change;
    }
    if (typeof before.value === 'number' || typeof now.value === 'number') {
      notes.warn(mixedTypes);
      return null;
    }
    const pair = [now.value, before.value];
    if (kind.counter && pair.some(({ isGauge }) => isGauge)) notes.warn(notCounter);
    if (!kind.counter && pair.some(({ isGauge }) => !isGauge)) notes.warn(notGauge);
    let change: Histogram | null = now.value;
    if (!kind.counter || !(isNew || isReset(before.value, now.value))) {
      change = combined([
        { histogram: now.value, sign: 1 },
        { histogram: before.value, sign: -1 },
      ]);
      if (change !== null && hasDifferentBounds(pair)) notes.inform(() => boundsReconciled('subtraction'));
    }
    if (change === null) {
      notes.warn(mixedBuckets);
      return null;
    }
    const gauge: Histogram = { ...change, isGauge: true };
    return kind.perSecond ? divided(gauge, seconds) : gauge;
  };

const totalOf = (total: (values: readonly number[]) => number): MixedFunction =>
  ofHistograms((points, _window, notes) => {
    const all = points.map(({ histogram }) => histogram);
    const result = combined(
      all.map((histogram) => ({ histogram, sign: 1 })),
      total,
    );
    if (result === null) notes.warn(mixedBuckets);
    else if (hasDifferentBounds(all)) notes.inform(() => boundsReconciled('aggregation'));
    return result;
  });

/** Counts pairs in a window. An `anchored` one includes the change at its start. */
const countPairs = (
  window: Window,
  differs: (before: SampleValue, now: SampleValue) => boolean,
): number | null => {
  const all = valuesOf(window);
  const inside = window.extended === null ? 0 : all.findIndex(({ at }) => at > window.from);
  if (inside < 0) return null;
  return all.slice(Math.max(0, inside - 1)).filter(({ at, value }, i, values) => {
    const before = values[i - 1];
    if (before === undefined) return false;
    return (
      typeof before.value !== typeof value ||
      differs(before.value, value) ||
      isRestart(window.starts, before.at, at)
    );
  }).length;
};

/** Functions that accept histograms (Prometheus documentation, "Functions"). */
const MIXED_FUNCTIONS: Readonly<Record<string, MixedFunction>> = {
  rate: rateOf({ counter: true, perSecond: true }),
  increase: rateOf({ counter: true, perSecond: false }),
  delta: rateOf({ counter: false, perSecond: false }),
  irate: lastChangeOf({ counter: true, perSecond: true }),
  idelta: lastChangeOf({ counter: false, perSecond: false }),
  sum_over_time: totalOf(sumOf),
  avg_over_time: totalOf(meanOf),
  count_over_time: (window) => window.count + window.histograms.length,
  present_over_time: () => 1,
  first_over_time: (window) => valuesOf(window)[0]?.value ?? null,
  last_over_time: (window) => valuesOf(window).at(-1)?.value ?? null,
  ts_of_first_over_time: (window) => (valuesOf(window)[0]?.at ?? 0) / 1000,
  ts_of_last_over_time: (window) => (valuesOf(window).at(-1)?.at ?? 0) / 1000,
  changes: (window) =>
    countPairs(window, (before, now) => {
      if (typeof before === 'number' && typeof now === 'number')
        return before !== now && !(Number.isNaN(before) && Number.isNaN(now));
      return !isSameValue(before, now);
    }),
  resets: (window) =>
    countPairs(window, (before, now) =>
      typeof before === 'object' && typeof now === 'object' ? isReset(before, now) : now < before,
    ),
};

/** Calls a function of numbers with a window that may have histograms or start timestamps. @param name that of the function */
export const valueOfWindow = (
  name: string,
  calculate: WindowFunction,
  window: Window,
  input: CallInput,
): SampleValue | null => {
  if (window.histograms.length === 0 && window.starts === null) return calculate(window);
  const notes = notesOf(input, window);
  const mixed = MIXED_FUNCTIONS[name];
  if (mixed !== undefined) return mixed(window, notes);
  if (window.count === 0) return null;
  notes.inform(histogramsIgnored);
  return calculate(window);
};
