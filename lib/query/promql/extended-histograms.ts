import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Ms } from '#lib/model/time.ts';

import { mixedBuckets, mixedTypes } from './annotations.ts';
import { indexOrLast } from './extended-range.ts';
import { combined, divided, isReset, multiplied, type Term } from './histogram-math.ts';
import type { RateKind } from './rate.ts';
import type { HistogramPoint, Window } from './window.ts';

/**
 * The histogram at a time between two others. A counter that was reset in between starts at zero.
 * @returns null if only one of them has custom buckets
 */
const interpolate = (
  before: HistogramPoint,
  after: HistogramPoint,
  at: Ms,
  counter: boolean,
): Histogram | null => {
  const share = (at - before.at) / (after.at - before.at);
  if (counter && isReset(before.histogram, after.histogram)) return multiplied(after.histogram, share);
  const change = combined([
    { histogram: after.histogram, sign: 1 },
    { histogram: before.histogram, sign: -1 },
  ]);
  if (change === null) return null;
  return combined([multiplied(change, share), before.histogram].map((histogram) => ({ histogram, sign: 1 })));
};

/** The change over an extended range, and the histograms at its ends. */
interface ExtendedChange {
  /** Null if some histograms have custom buckets and others don't. */
  readonly change: Histogram | null;
  readonly read: readonly Histogram[];
  readonly ends: readonly Histogram[];
}

/**
 * `rate`, `increase` and `delta` of native histograms in an `anchored` or `smoothed` range, like `extendedChange` of
 * numbers. Null if no sample is in the range.
 */
export const extendedHistogramChange = (window: Window, kind: RateKind): ExtendedChange | null => {
  const { histograms: points, from, to } = window;
  const smoothed = window.extended === 'smoothed';
  const instants = points.map(({ at }) => at);
  const first = Math.max(0, indexOrLast(instants, (at) => at > from) - 1);
  const last = smoothed ? indexOrLast(instants, (at) => at >= to) : points.length - 1;
  const [left, second, beforeRight, right] = [
    points[first],
    points[first + 1],
    points[last - 1],
    points[last],
  ];
  if (left === undefined || right === undefined || right.at <= from || (smoothed && left.at > to))
    return null;
  const read = points.slice(first, last + 1).map(({ histogram }) => histogram);
  const isBefore = smoothed && left.at < from && second !== undefined;
  const isAfter = smoothed && right.at > to && beforeRight !== undefined;
  const start = isBefore ? interpolate(left, second, from, kind.counter) : left.histogram;
  const end = isAfter ? interpolate(beforeRight, right, to, kind.counter) : right.histogram;
  if (start === null || end === null) return { change: null, read, ends: [] };
  const terms: Term[] = [
    { histogram: end, sign: 1 },
    { histogram: start, sign: -1 },
  ];
  // A reset right after the first sample is already in the interpolated start.
  const isIncluded = isBefore && isReset(left.histogram, second.histogram);
  const rest = isIncluded ? [second.histogram, ...read.slice(2, -1)] : [start, ...read.slice(1, -1)];
  if (kind.counter && last - first > (isIncluded ? 1 : 0))
    [...rest, end].forEach((histogram, i, all) => {
      const previous = all[i - 1];
      if (previous !== undefined && isReset(previous, histogram))
        terms.push({ histogram: previous, sign: 1 });
    });
  const change = combined(terms);
  if (change === null) return { change, read, ends: [] };
  const scaled = kind.perSecond ? divided(change, (to - from) / 1000) : change;
  return { change: { ...scaled, isGauge: true }, read, ends: [start, end] };
};

/**
 * The histogram of a `smoothed` selector: interpolated, or the last one. Null if there is none.
 * @param warn gets the reason why samples can't be interpolated, as a text for the name of the metric
 */
export const smoothedHistogram = (
  { histograms, values }: Window,
  at: Ms,
  warn: (text: (name: string) => string) => void,
): Histogram | null => {
  if (values.length > 0) {
    warn(mixedTypes);
    return null;
  }
  const next = histograms.findIndex((point) => point.at >= at);
  const [before, after] = [histograms.at(next < 0 ? -1 : next - 1), histograms[next]];
  if (after?.at === at) return after.histogram;
  if (next === 0 || before === undefined) return null;
  if (after === undefined) return before.histogram;
  const isMixed = (before.histogram.bounds === null) !== (after.histogram.bounds === null);
  if (isMixed) warn(mixedBuckets);
  return isMixed ? null : interpolate(before, after, at, !after.histogram.isGauge);
};
