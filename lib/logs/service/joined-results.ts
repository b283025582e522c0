import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { LogqlExpr } from '../logql/ast.ts';
import { createStreamList } from './found-lines.ts';
import type { FoundLine, LogMatrix, LogQuery, LogResult, LogSeries } from './logs.ts';
import { NO_STATS } from './store-api.ts';

/** The lines of several sources. One that is in two of them counts once. */
export const joinedLines = (results: readonly LogResult[], { limit, newestFirst }: LogQuery): LogResult => {
  const list = createStreamList();
  const found = new Map<string, FoundLine>();
  let hasMore = false;
  for (const result of results) {
    if (result.type !== 'lines') continue;
    hasMore ||= result.hasMore;
    const counts = new Map<string, number>();
    for (const line of result.lines) {
      const labels = result.streams[line.stream] ?? {};
      const text = `${line.us} ${line.ns} ${line.line}`;
      const count = (counts.get(text) ?? 0) + 1;
      counts.set(text, count);
      const key = `${count} ${text}`;
      if (!found.has(key)) found.set(key, { ...line, stream: list.idOf(labels) });
    }
  }
  const sign = newestFirst ? -1 : 1;
  const lines = [...found.values()].toSorted((a, b) => sign * (a.us - b.us || a.ns - b.ns));
  return {
    type: 'lines',
    streams: list.streams,
    lines: lines.slice(0, limit),
    hasMore: hasMore || lines.length > limit,
    stats: results[0]?.stats ?? NO_STATS,
  };
};

/** The points of several sources. @param join makes one value of two at the same time; by default, the first counts */
export const joinedSeries = (
  results: readonly LogResult[],
  join: (a: number, b: number) => number = (first) => first,
): LogMatrix => {
  const found = new Map<string, { readonly labels: Labels; readonly points: Map<number, number> }>();
  for (const result of results)
    for (const { labels, points } of result.type === 'matrix' ? result.series : []) {
      const key = labelsKey(labels);
      const series = found.get(key) ?? { labels, points: new Map<number, number>() };
      found.set(key, series);
      for (const [at, value] of points) {
        const known = series.points.get(at);
        series.points.set(at, known === undefined ? value : join(known, value));
      }
    }
  const series = [...found.values()].map(({ labels, points }): LogSeries => ({
    labels,
    points: [...points].toSorted(([a], [b]) => a - b),
  }));
  return { type: 'matrix', series, stats: results[0]?.stats ?? NO_STATS };
};

/** Whether an expression has values where lines are missing. */
export const findsGaps = (expr: LogqlExpr): boolean =>
  expr.type === 'vector' ? findsGaps(expr.inner) : expr.type === 'range' && expr.op === 'absent_over_time';

/** The points that all sources have. */
export const commonSeries = (own: LogMatrix, others: readonly LogResult[]): LogMatrix => {
  const series = own.series.map(({ labels, points }): LogSeries => {
    const times = others.map((other) => {
      const all = other.type === 'matrix' ? other.series : [];
      const same = all.find((each) => labelsKey(each.labels) === labelsKey(labels));
      return new Set(same?.points.map(([at]) => at));
    });
    return { labels, points: points.filter(([at]) => times.every((each) => each.has(at))) };
  });
  return { ...own, series: series.filter(({ points }) => points.length > 0) };
};
