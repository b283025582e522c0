import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { DurationExpr, MatrixSelector, TimeShift, VectorSelector } from '#lib/query/promql/ast.ts';
import { durationMs } from '#lib/query/promql/duration.ts';

import { interpolated, isMixed } from './rates.ts';
import { isHistogram } from './vector.ts';
import type { Element, Point, Range } from './vector.ts';

const LOOKBACK_MS = 300_000;

/** The samples and the steps of a query. An instant query has a step of 0. */
export interface Query {
  readonly series: readonly SeriesPoints[];
  readonly from: Ms;
  readonly to: Ms;
  readonly stepMs: Ms;
}

/** The length of a duration in this query. */
export const msOf = ({ from, to, stepMs }: Query, duration: DurationExpr): Ms =>
  durationMs(duration, { stepMs, rangeMs: to - from });

/** The time that a selector or subquery reads, after `@` and `offset`. */
export const shifted = (query: Query, { at, offset }: TimeShift, now: Ms): Ms => {
  const pinned = at === 'start' ? query.from : at === 'end' ? query.to : (at?.at ?? now);
  return offset === null ? pinned : pinned - msOf(query, offset);
};

/** The matching series with their samples in `(from, to]`. */
const select = ({ series }: Query, { matchers }: VectorSelector, from: Ms, to: Ms): SeriesPoints[] =>
  matchers
    .reduce((found, matcher) => {
      const holds = matcherTest(matcher);
      return found.filter(({ labels }) => holds(labels[matcher.name] ?? ''));
    }, series)
    .map(({ labels, samples }) => ({ labels, samples: samples.filter(({ at }) => at > from && at <= to) }));

const pointsOf = (samples: readonly Sample[]): Point[] =>
  samples
    .filter(({ stale }) => !stale)
    .map(({ at, value, histogram }) => ({ at, value: histogram ?? value }));

const smoothedAt = (points: readonly Point[], at: Ms): Point[] => {
  const before = points.findLast((point) => point.at <= at);
  const after = points.find((point) => point.at > at);
  if (before === undefined || isMixed(points)) return [];
  if (before.at === at || after === undefined) return [before];
  const value = interpolated(before, after, at, isHistogram(after.value) && !after.value.isGauge);
  return value === null ? [] : [{ at: before.at, value }];
};

/** The newest sample of each series, with its timestamp. */
export const instants = (query: Query, selector: VectorSelector, now: Ms): (Element & Point)[] => {
  const at = shifted(query, selector, now);
  const isSmoothed = selector.extended === 'smoothed';
  return select(query, selector, at - LOOKBACK_MS, isSmoothed ? at + LOOKBACK_MS : at).flatMap(
    ({ labels, samples }) =>
      (isSmoothed ? smoothedAt(pointsOf(samples), at) : pointsOf(samples.slice(-1))).map((point) => ({
        labels,
        ...point,
      })),
  );
};

/** The series that have samples in a range. */
export const ranges = (query: Query, { selector, range }: MatrixSelector, now: Ms): Range[] => {
  const { extended } = selector;
  const to = shifted(query, selector, now);
  const from = to - msOf(query, range);
  const [before, after] = [extended === null ? 0 : LOOKBACK_MS, extended === 'smoothed' ? LOOKBACK_MS : 0];
  return select(query, selector, from - before, to + after)
    .map(({ labels, samples }) => ({ labels, points: pointsOf(samples), from, to, extended }))
    .filter(({ points }) => points.length > 0);
};
