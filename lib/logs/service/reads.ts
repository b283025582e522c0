import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { LEVELS } from '../level.ts';
import type { Level } from '../level.ts';
import type { LinesExpr, MetricExpr } from '../logql/ast.ts';
import { LogqlError } from '../logql/error.ts';
import { evaluateMetric } from '../logql/evaluate.ts';
import { gridOf } from '../logql/grid.ts';
import type { Grid } from '../logql/grid.ts';
import { parseLogql, parseSelector } from '../logql/parse.ts';
import type { GridSeries } from '../logql/range.ts';
import { compileLines, compileSelector } from '../selection.ts';
import type { Selection } from '../selection.ts';

import type {
  FoundLine,
  FoundLines,
  LogMatrix,
  LogQuery,
  LogRange,
  LogSeries,
  LogsService,
  LogStats,
  LogVolume,
} from './logs.ts';
import { createStreamList, foundLine } from './found-lines.ts';
import { readNovelties, readPatterns } from './pattern-reads.ts';
import { createRangeReader } from './range-reader.ts';
import { boundsOf, createPauses, emptyStats, findParts, readParts } from './scan.ts';
import type { ScanStats } from './scan.ts';
import type { LogStore } from './store.ts';
import { tail } from './tail.ts';

/** How many lines a query returns at most. */
export const MAX_LINES = 5000;
const MAX_SERIES = 500;
/** Longer queries are stopped, so that they don't hold up others. */
const DEADLINE_MS: Ms = 60_000;

const withStats = (stats: ScanStats, since: number): LogStats => ({
  ...stats,
  elapsedMs: performance.now() - since,
});

/** @throws LogqlError unless it is a valid query for lines */
export const linesExpr = (expression: string): LinesExpr => {
  const expr = parseLogql(expression);
  if (expr.type !== 'lines') throw new LogqlError('this needs a query for lines, not for a metric');
  return expr;
};

const selectionOf = (expression: string | null): Selection =>
  compileLines(expression === null ? { type: 'lines', matchers: [], stages: [] } : linesExpr(expression));

const compareTime = (a: FoundLine, b: FoundLine): number => a.us - b.us || a.ns - b.ns;

const findLines = async (
  store: LogStore,
  selection: Selection,
  query: LogQuery,
  signal: AbortSignal,
): Promise<FoundLines> => {
  const since = performance.now();
  const limit = Math.min(MAX_LINES, query.limit);
  const { from, to } = boundsOf(store, query);
  const sign = query.newestFirst ? -1 : 1;
  const stats = emptyStats();
  const list = createStreamList();
  let found: FoundLine[] = [];
  /** The time of the last line that is returned, once there are enough. */
  let last: number | null = null;
  let hasMore = false;
  const trim = (): void => {
    found.sort((a, b) => sign * compareTime(a, b));
    if (found.length > limit) {
      found = found.slice(0, limit);
      hasMore = true;
    }
    if (found.length === limit) last = found.at(-1)?.us ?? null;
  };
  await readParts(
    store,
    await findParts(store, selection, { from, to, newestFirst: query.newestFirst }, stats, signal),
    stats,
    signal,
    (lines) => {
      selection.find(lines, from, to, (index, line) => {
        const us = lines.us[index] ?? 0;
        if (last !== null && sign * (us - last) > 0) {
          hasMore = true;
          return;
        }
        found.push(foundLine(lines, index, line, list.idOf(lines.streams[lines.stream[index] ?? 0] ?? {})));
        if (found.length >= 2 * limit + 100) trim();
      });
      trim();
    },
    (next) => {
      const isLater = last !== null && (query.newestFirst ? next.to < last : next.from > last);
      if (isLater) hasMore = true;
      return isLater;
    },
  );
  return { type: 'lines', streams: list.streams, lines: found, hasMore, stats: withStats(stats, since) };
};

/** The points at which series have a value. */
export const seriesOf = (series: readonly GridSeries[], { from, stepMs }: Grid): LogSeries[] =>
  series.map(({ labels, values }) => ({
    labels,
    points: Array.from(values, (value, i) => [from + i * stepMs, value] as const).filter(
      ([, value]) => !Number.isNaN(value),
    ),
  }));

const findMetric = async (
  store: LogStore,
  expr: MetricExpr,
  { from, to, stepMs, limit }: LogQuery,
  signal: AbortSignal,
): Promise<LogMatrix> => {
  const since = performance.now();
  const grid = gridOf(from, to, stepMs);
  const stats = emptyStats();
  const series = await evaluateMetric(expr, grid, createRangeReader(store, grid, stats, signal));
  const most = Math.max(MAX_SERIES, limit);
  if (series.length > most)
    throw new LogqlError(`the result has more than ${most} series; group them with sum by (…)`);
  return { type: 'matrix', series: seriesOf(series, grid), stats: withStats(stats, since) };
};

/** The label sets of the streams that have lines in a range. */
const streamsIn = async (
  store: LogStore,
  range: LogRange,
  selector: string | null,
): Promise<readonly Labels[]> => {
  const { from, to } = boundsOf(store, range);
  const isWanted = compileSelector(selector === null ? [] : parseSelector(selector));
  const list = createStreamList();
  const { segments, heads } = store;
  const pause = createPauses(AbortSignal.timeout(DEADLINE_MS));
  for (const { streams, chunks } of segments) {
    const inRange = new Set(
      chunks.flatMap((chunk) => (chunk.to >= from && chunk.from < to ? chunk.streams : [])),
    );
    for (const id of inRange) {
      const labels = streams[id] ?? {};
      if (isWanted(labels)) list.idOf(labels);
    }
    await pause();
  }
  for (const head of heads)
    for (const [id, labels] of head.streams.entries())
      if ((head.newestOf[id] ?? 0) >= from && (head.oldestOf[id] ?? 0) < to && isWanted(labels))
        list.idOf(labels);
  return list.streams;
};

const findVolume = async (
  store: LogStore,
  expression: string,
  range: LogRange,
  buckets: number,
  signal: AbortSignal,
): Promise<LogVolume> => {
  const since = performance.now();
  const selection = compileLines(linesExpr(expression));
  const { from, to } = boundsOf(store, range);
  const stepMs = (range.to - range.from) / buckets;
  const start = range.from * 1000;
  const counts = new Map<Level, number[]>();
  const stats = emptyStats();
  const parts = await findParts(store, selection, { from, to, newestFirst: false }, stats, signal);
  await readParts(store, parts, stats, signal, (lines) =>
    selection.find(lines, from, to, (index) => {
      const level = lines.shapes[lines.shape[index] ?? 0]?.level ?? 'unknown';
      let own = counts.get(level);
      if (own === undefined) {
        own = Array.from({ length: buckets }, () => 0);
        counts.set(level, own);
      }
      const bucket = Math.min(buckets - 1, Math.floor(((lines.us[index] ?? 0) - start) / (stepMs * 1000)));
      own[bucket] = (own[bucket] ?? 0) + 1;
    }),
  );
  return {
    from: range.from,
    stepMs,
    levels: LEVELS.flatMap((level) => {
      const own = counts.get(level);
      return own === undefined ? [] : [{ level, counts: own }];
    }),
    stats: withStats(stats, since),
  };
};

const inTime = (signal: AbortSignal): AbortSignal =>
  AbortSignal.any([signal, AbortSignal.timeout(DEADLINE_MS)]);

/** What pages and APIs read. */
export const createReads = (store: LogStore): LogsService => ({
  query: async (query, signal) => {
    const expr = parseLogql(query.expression);
    return expr.type === 'lines'
      ? findLines(store, compileLines(expr), query, inTime(signal))
      : findMetric(store, expr, query, inTime(signal));
  },
  labels: async (range, selector) =>
    [...new Set((await streamsIn(store, range, selector)).flatMap((labels) => Object.keys(labels)))].sort(),
  values: async (label, range, selector) =>
    [...new Set((await streamsIn(store, range, selector)).map((labels) => labelOf(labels, label)))]
      .filter((value) => value !== '')
      .sort(),
  streams: (range, selector) => streamsIn(store, range, selector),
  volume: (expression, range, buckets, signal) =>
    findVolume(store, expression, range, buckets, inTime(signal)),
  patterns: (expression, range, buckets, signal) =>
    readPatterns(store, selectionOf(expression), range, buckets, inTime(signal)),
  novelties: (expression, range, signal) =>
    readNovelties(store, selectionOf(expression), range, inTime(signal)),
  tail: (expression, cursor, signal) => tail(store, compileLines(linesExpr(expression)), cursor, signal),
  storage: async () => {
    const all = [...store.segments, ...store.heads];
    const sum = (of: (each: (typeof all)[number]) => number): number =>
      all.reduce((total, each) => total + of(each), 0);
    const times = [
      ...store.segments.map(({ from, to }) => [from, to] as const),
      ...store.heads.map(({ oldest, newest }) => [oldest, newest] as const),
    ].filter(([from]) => Number.isFinite(from));
    return {
      lines: sum((each) => ('count' in each ? each.count : each.lines)),
      bytes: sum(({ bytes }) => bytes),
      diskBytes: store.diskBytes,
      oldest: times.length === 0 ? null : Math.min(...times.map(([from]) => from)) / 1000,
      newest: times.length === 0 ? null : Math.max(...times.map(([, to]) => to)) / 1000,
      damages: store.damages.list,
    };
  },
});
