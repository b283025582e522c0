import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { ReadPath } from '#lib/ingest/stores/store-reader.ts';

import { splitStages, streamConditions } from '../condition.ts';
import type { Condition, Part } from '../condition.ts';
import type { LabelledLine } from '../formats/loki.ts';
import { LEVEL_LABEL, levelOfLine, levelOfWord } from '../level.ts';
import type { Level } from '../level.ts';
import type { LinesExpr } from '../logql/ast.ts';
import { LogqlError } from '../logql/error.ts';
import { evaluateMetric } from '../logql/evaluate.ts';
import type { EvaluateRange } from '../logql/evaluate.ts';
import { gridOf } from '../logql/grid.ts';
import type { Grid } from '../logql/grid.ts';
import { Line } from '../logql/line.ts';
import { parseLogql, parseSelector } from '../logql/parse.ts';
import { compilePipeline, passes } from '../logql/pipeline.ts';
import { traceIdIn } from '../trace-id.ts';
import { createStreamList } from './found-lines.ts';
import type { FoundLines, LogQuery, LogRange } from './logs.ts';
import { absent, createSeriesMap, createUnwrap } from './range-reader.ts';
import { linesExpr, MAX_LINES, seriesOf } from './reads.ts';
import { createPauses } from './scan.ts';
import { NO_STATS } from './store-api.ts';
import type { LogStoreApi } from './store-api.ts';

/** From one whole microsecond on, and before another one. */
interface Bounds {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The lines that meet all conditions. At most `limit` rows are returned. */
export interface Search extends Bounds {
  readonly conditions: readonly Condition[];
  readonly limit: number;
}

/** A line of a server, and the word that it has for its level; '' if it has none. */
interface StoredLine extends LabelledLine {
  readonly levelWord: string;
}

/** How many lines have these values in a step, which is counted from `fromUs`. */
interface Count {
  readonly step: number;
  readonly values: readonly string[];
  readonly lines: number;
}

/** A server with a language other than LogQL. */
export interface LineSource {
  /** Sorted by time. */
  lines(read: ReadPath, search: Search, newestFirst: boolean): Promise<readonly StoredLine[]>;
  counts(read: ReadPath, search: Search, stepUs: number, by: readonly Part[]): Promise<readonly Count[]>;
  streams(read: ReadPath, search: Search): Promise<readonly Labels[]>;
}

interface Reading {
  readonly source: LineSource;
  readonly read: ReadPath;
  readonly signal: AbortSignal;
}

/** How many lines are fetched for stages that the server can't run. */
const MAX_FETCHED = 20_000;
const MAX_COUNTS = 100_000;
const MAX_STREAMS = 10_000;

const microseconds = (ms: number): number => Math.round(ms * 1000);
const boundsOf = ({ from, to }: LogRange): Bounds => ({ fromUs: microseconds(from), toUs: microseconds(to) });
const greatestDivisor = (a: number, b: number): number => (b === 0 ? a : greatestDivisor(b, a % b));

interface Match {
  readonly stored: StoredLine;
  readonly level: Level;
  readonly line: Line;
}

/** The first lines that match, and whether there may be more. */
const readMatches = async (
  { source, read, signal }: Reading,
  expr: LinesExpr,
  { limit, newestFirst, ...bounds }: Bounds & Pick<LogQuery, 'limit' | 'newestFirst'>,
): Promise<{ readonly matches: readonly Match[]; readonly hasMore: boolean }> => {
  const { conditions, rest } = splitStages(expr);
  const wanted = rest.length === 0 ? limit : MAX_FETCHED;
  const fetched = await source.lines(read, { ...bounds, conditions, limit: wanted + 1 }, newestFirst);
  const { searches, run } = compilePipeline(rest);
  const pause = createPauses(signal);
  const matches: Match[] = [];
  for (const stored of fetched) {
    await pause();
    const level = levelOfWord(stored.levelWord) ?? levelOfLine(stored.line);
    const line = new Line(stored.line, stored.labels, level, () => stored.metadata);
    if (!searches.every((search) => passes(search, stored.line)) || !run(line)) continue;
    if (matches.length === limit) return { matches, hasMore: true };
    matches.push({ stored, level, line });
  }
  return { matches, hasMore: fetched.length > wanted };
};

/** @throws LogqlError if there are too many, because a part of them would give wrong numbers */
const readAllMatches = async (reading: Reading, expr: LinesExpr, bounds: Bounds) => {
  const all = { ...bounds, limit: MAX_FETCHED, newestFirst: false };
  const { matches, hasMore } = await readMatches(reading, expr, all);
  if (hasMore)
    throw new LogqlError(
      `more than ${MAX_FETCHED} lines would have to be fetched; filter them, or shorten the range`,
    );
  return matches;
};

const readLines = async (reading: Reading, expr: LinesExpr, query: LogQuery): Promise<FoundLines> => {
  const { matches, hasMore } = await readMatches(reading, expr, {
    ...boundsOf(query),
    limit: Math.min(MAX_LINES, query.limit),
    newestFirst: query.newestFirst,
  });
  const list = createStreamList();
  const lines = matches.map(({ stored: { us, ns, labels, metadata }, level, line }) => {
    const traceId = traceIdIn(line.text);
    return {
      us,
      ns,
      line: line.text,
      metadata: traceId === '' ? metadata : { trace_id: traceId, ...metadata },
      parsed: line.parsed,
      level,
      stream: list.idOf(labels),
    };
  });
  return { type: 'lines', streams: list.streams, lines, hasMore, stats: NO_STATS };
};

/** Counts lines by step and labels. The server does that, unless stages have to run here. */
const readCounts = async (
  reading: Reading,
  expr: LinesExpr,
  { stepUs, names, ...bounds }: Bounds & { readonly stepUs: number; readonly names: readonly string[] },
): Promise<readonly Count[]> => {
  const { conditions, rest } = splitStages(expr);
  if (rest.length > 0)
    return (await readAllMatches(reading, expr, bounds)).map(({ stored, line }) => ({
      step: Math.floor((stored.us - bounds.fromUs) / stepUs),
      values: names.map((name) => line.label(name)),
      lines: 1,
    }));
  const by = names.map((name): Part => (name === LEVEL_LABEL ? { of: 'level' } : { of: 'line', name }));
  const search = { ...bounds, conditions, limit: MAX_COUNTS + 1 };
  const counts = await reading.source.counts(reading.read, search, stepUs, by);
  if (counts.length > MAX_COUNTS) throw new LogqlError(`the result has more than ${MAX_COUNTS} counts`);
  return counts.map((count) => ({
    ...count,
    values: count.values.map((value, i) =>
      names[i] === LEVEL_LABEL ? (levelOfWord(value) ?? 'unknown') : value,
    ),
  }));
};

const labelsOf = (names: readonly string[], values: readonly string[]): Labels =>
  Object.fromEntries(names.map((name, i) => [name, values[i] ?? '']).filter(([, value]) => value !== ''));

const createRangeReader =
  (reading: Reading, grid: Grid): EvaluateRange =>
  async (expr, wanted) => {
    const isAbsent = expr.op === 'absent_over_time';
    const grouping = isAbsent ? { without: false, labels: [] } : wanted;
    const countsBytes = expr.op === 'bytes_rate' || expr.op === 'bytes_over_time';
    const map = createSeriesMap(grid, expr, grouping);
    const first = grid.from - expr.offsetMs;
    // A window begins after its start, and includes its end.
    const fromUs = microseconds(first - expr.rangeMs) + 1;
    const toUs = microseconds(first + (grid.count - 1) * grid.stepMs) + 1;
    if (expr.unwrap === null && !countsBytes && grouping?.without === false) {
      const names = grouping.labels;
      // No window begins or ends within such a step.
      const stepUs = greatestDivisor(
        microseconds(expr.rangeMs),
        grid.count > 1 ? microseconds(grid.stepMs) : 0,
      );
      const counts = await readCounts(reading, expr.lines, { fromUs, toUs, stepUs, names });
      for (const { step, values, lines } of counts)
        map.addTo(map.windowsOf(labelsOf(names, values)), (fromUs + (step + 0.5) * stepUs - 1) / 1000, lines);
    } else {
      const unwrap = expr.unwrap === null ? null : createUnwrap(expr.unwrap);
      for (const { stored, line } of await readAllMatches(reading, expr.lines, { fromUs, toUs })) {
        const size = countsBytes ? Buffer.byteLength(line.text) : 1;
        const value = unwrap === null ? size : unwrap(line);
        if (value !== null) map.addTo(map.windowsOf(line.labels), stored.us / 1000, value);
      }
    }
    return isAbsent ? absent(expr, grid, map.result()) : map.result();
  };

/** Answers LogQL from a server that doesn't understand it. The server filters and counts, and the rest is done here. */
export const translatedStore = (source: LineSource): LogStoreApi => {
  const streams: LogStoreApi['streams'] = (read, range, selector) =>
    source.streams(read, {
      ...boundsOf(range),
      conditions: streamConditions(selector === null ? [] : parseSelector(selector)),
      limit: MAX_STREAMS,
    });
  return {
    query: async (read, query, signal) => {
      const reading = { source, read, signal };
      const expr = parseLogql(query.expression);
      if (expr.type === 'lines') return readLines(reading, expr, query);
      const grid = gridOf(query.from, query.to, query.stepMs);
      const series = await evaluateMetric(expr, grid, createRangeReader(reading, grid));
      return { type: 'matrix', series: seriesOf(series, grid), stats: NO_STATS };
    },
    streams,
    labels: async (read, range, selector) =>
      (await streams(read, range, selector)).flatMap((labels) => Object.keys(labels)),
    values: async (read, label, range, selector) =>
      (await streams(read, range, selector)).map((labels) => labelOf(labels, label)).filter(Boolean),
    volume: async (read, query, signal) => {
      const { expression, from, stepMs } = query;
      const names = [LEVEL_LABEL];
      const counts = await readCounts({ source, read, signal }, linesExpr(expression), {
        ...boundsOf(query),
        stepUs: Math.max(1, microseconds(stepMs)),
        names,
      });
      return counts.map(({ step, values, lines }) => ({
        labels: labelsOf(names, values),
        points: [[from + (step + 1) * stepMs, lines]],
      }));
    },
  };
};
