import { messageOf } from '#lib/model/message-of.ts';
import { federationText } from '#lib/metrics/exposition/format.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import {
  decodeReadRequest,
  encodeChunkedResponse,
  encodeReadResponse,
} from '#lib/metrics/remote-read/messages.ts';
import type { ReadQuery, ReadResponse } from '#lib/metrics/remote-read/messages.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import { labelOf, labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Point } from '#lib/model/series/points.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { queryJson } from '#lib/query/promql/json.ts';
import {
  instantQuery,
  PromqlError,
  PromqlEvalError,
  rangeQuery,
  selectedRanges,
} from '#lib/query/promql/promql.ts';
import { matcherTest } from '#lib/model/series/matcher.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { HeadStats } from '#lib/metrics/service/head-stats.ts';
import type { EvalOptions, Queryable, QueryResult, QueryValue } from '#lib/query/promql/value.ts';
import type { Task } from '#lib/model/task.ts';

import { createParsing } from './parsing.ts';
import { SAMPLE_BYTES } from './query-memory.ts';
import type { MemoryBounds } from './query-memory.ts';
import { QueryStopped } from './query-runner.ts';
import type { QueryRunner } from './query-runner.ts';
import { createTimings, logQuery, statsJson } from './query-stats.ts';
import type { QueryLogEntry, Timings } from './query-stats.ts';
import type { RemoteSource } from './remote-source.ts';

import { createLabelQueries } from './label-queries.ts';
import { numbersOf } from '../remote-store/result.ts';
import type { StoreSeries } from '../remote-store/result.ts';
import { StoreError } from '../remote-store/service/client.ts';
import type { StoreAnswer } from '../remote-store/service/client.ts';
import { resultJson } from '../remote-store/service/user-queries.ts';
import type { Routing, StoreFor } from '../remote-store/service/user-queries.ts';
import type { BlockStatus } from '#lib/metrics/storage/reader.ts';
import type { SeriesExemplars } from '#lib/metrics/tsdb/exemplars.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import type { Selection } from '#lib/metrics/service/selection.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';

type Selectors = readonly (readonly Matcher[])[];

/** The settings that instant and range queries share. */
interface QuerySettings {
  readonly text: string;
  /** Null for five minutes. */
  readonly lookbackMs: Ms | null;
  readonly timeoutMs: Ms;
  /** Absent: the local samples are read. */
  readonly routing?: Routing;
}

export type QueryRequest = QuerySettings &
  ({ readonly at: Ms } | { readonly from: Ms; readonly to: Ms; readonly stepMs: Ms });

/** What the JSON of a query contains besides its value. */
export interface Shown {
  /** The most elements to return; 0 for all. */
  readonly limit: number;
  /** `steps` adds the number of samples read at each step. */
  readonly stats: 'none' | 'totals' | 'steps';
}

/**
 * Why a query has no result: it is invalid, it can't be evaluated over these samples, it took too long, it was
 * canceled, or too many queries are waiting.
 */
export interface QueryRejection {
  readonly ok: false;
  readonly kind: 'bad_data' | 'execution' | QueryStopped['kind'];
  readonly message: string;
  /** The name of the store that failed. */
  readonly store?: string;
}

/** The value of a query as UTF-8 JSON in pieces, with its annotations. */
export type QueryAnswer =
  | {
      readonly ok: true;
      readonly json: readonly Uint8Array[];
      readonly isTruncated: boolean;
      readonly warnings: readonly string[];
      readonly infos: readonly string[];
    }
  | QueryRejection;

/** The first series of a range query, sorted by labels with numbers by value, and the total number of series. */
export type ChartAnswer =
  | {
      readonly ok: true;
      readonly series: readonly {
        readonly labels: Labels;
        readonly points: readonly Point[];
      }[];
      readonly total: number;
      /** There are native histograms, which `series` lacks. */
      readonly omitsHistograms?: boolean;
      readonly warnings: readonly string[];
    }
  | QueryRejection;

export interface QuerySources {
  readonly samples: Pick<Samples, 'selection' | 'exemplars'>;
  readonly runner: QueryRunner;
  /** Throws while the store is still loading. */
  readonly assertReady: () => void;
  readonly clock: Clock;
  readonly externalLabels: () => Labels;
  readonly metadata: () => Iterable<TargetMetadata>;
  /** The file that gets a line for each query; null: none. */
  readonly queryLogFile?: () => string | null;
  /** Other servers that queries read; absent: none. */
  readonly remote?: RemoteSource;
  /** The server that evaluates queries instead; absent: none. */
  readonly storeFor?: StoreFor;
}

/** The metadata from a target's last good scrape. */
interface TargetMetadata {
  readonly labels: Labels;
  readonly metadata: readonly MetricMetadata[];
}

const LOOKBACK_MS = 5 * 60_000;
/**
 * Limit for reads without their own timeout. It is shorter than the deadline for calls between threads, after which
 * the caller no longer waits.
 */
const READ_MS = 6000;
const NEVER = new AbortController().signal;

/** As long as a query may take. */
const REMOTE_READ_MS = 120_000;
const MAX_READ_BYTES = 128 * 1024 * 1024;

const badRequest = (text: string): Error => Object.assign(new Error(text), { code: 'bad-request' });

const readRequestOf = (body: Uint8Array): ReturnType<typeof decodeReadRequest> => {
  try {
    return decodeReadRequest(body);
  } catch (cause) {
    throw badRequest(`the body is malformed: ${messageOf(cause)}`);
  }
};

class WrongQuery extends Error {}

const rejectionOf = (text: string, cause: unknown): QueryRejection => {
  if (cause instanceof PromqlError) return { ok: false, kind: 'bad_data', message: cause.text };
  if (cause instanceof WrongQuery) return { ok: false, kind: 'bad_data', message: cause.message };
  if (cause instanceof PromqlEvalError) return { ok: false, kind: 'execution', message: cause.message };
  if (cause instanceof QueryStopped) return { ok: false, kind: cause.kind, message: cause.message };
  if (cause instanceof StoreError)
    return { ok: false, kind: cause.kind, message: cause.message, store: cause.store };
  throw new Error(`query ${text}: ${messageOf(cause)}`, { cause });
};

const stepsOf = (request: QueryRequest): Parameters<typeof selectedRanges>[1] =>
  'at' in request ? { from: request.at, to: request.at, stepMs: 0 } : request;

const assertRangeable = (expr: Expr): void => {
  const type = typeOf(expr);
  if (type === 'string' || type === 'range vector')
    throw new WrongQuery(
      `invalid expression type "${type}" for range query, must be Scalar or instant Vector`,
    );
};

/** @throws WrongQuery, PromqlEvalError */
const evaluation = (
  expr: Expr,
  request: QueryRequest,
  queryable: Queryable,
  options: Partial<EvalOptions>,
): Task<QueryResult> => {
  if ('at' in request) return instantQuery(expr, queryable, request.at, options);
  assertRangeable(expr);
  return rangeQuery(expr, queryable, request.from, request.to, request.stepMs, options);
};

const limited = (value: QueryValue, limit: number): QueryValue => {
  if (limit > 0 && value.type === 'vector') return { ...value, samples: value.samples.slice(0, limit) };
  if (limit > 0 && value.type === 'matrix') return { ...value, series: value.series.slice(0, limit) };
  return value;
};

const countOf = (value: QueryValue): number =>
  value.type === 'vector' ? value.samples.length : value.type === 'matrix' ? value.series.length : 0;

const chartKey = (labels: Labels): string => JSON.stringify(Object.entries(labels).sort());

/** The first series by labels. Only these few are kept in order. */
function* firstSeries(value: QueryValue, most: number): Task<Extract<ChartAnswer, { ok: true }>['series']> {
  const first: { key: string; labels: Labels; points: Iterable<Point> }[] = [];
  for (const { labels, points } of value.type === 'matrix' ? value.series : []) {
    const key = chartKey(labels);
    const place = first.findIndex((other) => compareNaturally(key, other.key) < 0);
    if (place >= 0 || first.length < most)
      first.splice(place < 0 ? first.length : place, 0, { key, labels, points });
    if (first.length > most) first.pop();
    yield;
  }
  return first.map(({ labels, points }) => ({ labels, points: [...points] }));
}

type FromStore<T> = (answer: StoreAnswer<StoreSeries[]>, expr: Expr) => Task<T>;

const storeJson = (request: QueryRequest, limit: number): FromStore<QueryAnswer> =>
  function* ({ data, warnings, infos }, expr) {
    const type = 'at' in request ? typeOf(expr) : 'range vector';
    const shown = limit > 0 ? data.slice(0, limit) : data;
    const json = yield* resultJson(
      shown,
      type === 'scalar' ? type : type === 'range vector' ? 'matrix' : 'vector',
      stepsOf(request).to,
    );
    return { ok: true, json, isTruncated: shown.length < data.length, warnings, infos };
  };

const storeChart = (most: number): FromStore<ChartAnswer> =>
  function* ({ data, warnings }) {
    const series = yield* firstSeries({ type: 'matrix', series: data.map((each) => numbersOf(each)) }, most);
    const omitsHistograms = data.some(({ histograms }) => histograms.length > 0);
    return { ok: true, series, total: data.length, omitsHistograms, warnings };
  };

/** The series of a remote-read query. @param external the labels that the client sees on every series */
function* remoteSeries(
  { matchers, from, to }: ReadQuery,
  selection: Selection,
  external: Labels,
  onHeld: MemoryBounds['onHeld'],
): Generator<SeriesPoints | null> {
  // Stored series don't have the external labels yet.
  const own = matchers.map((matcher) =>
    matcher.op === '=' && matcher.value !== '' && external[matcher.name] === matcher.value
      ? { ...matcher, value: '' }
      : matcher,
  );
  for (const series of selection.select(own, from, to, null)) {
    if (series === null) {
      yield null;
      continue;
    }
    const samples = [...series.samples];
    onHeld(samples.length);
    yield { labels: { ...external, ...series.labels }, samples };
  }
}

/**
 * The queries that `data` serves, in Prometheus's terms. Aborting a signal ends the work. The queries that thread
 * `data` serves over its samples.
 */
export const createQueries = (sources: QuerySources) => {
  const { runner, clock, assertReady } = sources;
  const { selection, exemplars } = sources.samples;
  const parse = createParsing();
  const storeFor = (routing?: Routing, signal = NEVER) =>
    (routing && sources.storeFor?.(routing, signal)) ?? null;

  /** Evaluates a query and builds its response, both as cooperative tasks. */
  const answered = async <T>(
    request: QueryRequest,
    signal: AbortSignal,
    fromStore: FromStore<T>,
    make: (result: QueryResult, timings: Timings, memory: MemoryBounds) => Task<T>,
  ): Promise<T | QueryRejection> => {
    assertReady();
    const { text, lookbackMs, timeoutMs } = request;
    const store = storeFor(request.routing, signal);
    const timings = createTimings(clock);
    const damaged = new Set<string>();
    const own: Queryable = {
      select: (matchers, from, to, steps, wantsStarts) =>
        selection.select(matchers, from, to, steps, wantsStarts, (warning) => damaged.add(warning)),
    };
    const lookback = lookbackMs === null ? {} : { lookbackMs };
    let queryable = own;
    const entry: QueryLogEntry = {};
    const logFile = sources.queryLogFile?.() ?? null;
    function* work(memory: MemoryBounds): Task<T> {
      timings.mark('begin');
      const options = { ...memory, onPhase: timings.mark, ...lookback };
      const result = yield* evaluation(parse(text), request, queryable, options);
      timings.mark('end');
      if (logFile !== null) entry.stats = JSON.parse(statsJson(result.work, timings, null));
      return yield* make({ ...result, warnings: [...damaged, ...result.warnings] }, timings, memory);
    }
    try {
      if (store !== null && typeOf(parse(text)) !== 'string') {
        const expr = parse(text);
        if (!('at' in request)) assertRangeable(expr);
        return await store.query(expr, stepsOf(request), request, (answer) => fromStore(answer, expr));
      }
      if (sources.remote?.isUsed() === true) {
        const ranges = selectedRanges(parse(text), stepsOf(request), lookback);
        queryable = await sources.remote.read(ranges, own, signal, (warning) => damaged.add(warning));
      }
      return await runner.run({ timeoutMs, signal }, work);
    } catch (cause) {
      entry.error = messageOf(cause);
      return rejectionOf(text, cause);
    } finally {
      logQuery(logFile, text, stepsOf(request), entry);
    }
  };
  /** @throws QueryStopped if it takes too long, or if too many queries are waiting */
  const read = <T>(work: Task<T>): Promise<T> => {
    assertReady();
    return runner.run({ timeoutMs: READ_MS, signal: NEVER }, () => work);
  };

  return {
    query: (request: QueryRequest, { limit, stats }: Shown, signal: AbortSignal): Promise<QueryAnswer> =>
      answered(
        request,
        signal,
        storeJson(request, limit),
        function* ({ value, warnings, infos, work }, timings, { onHeld }) {
          const more =
            stats === 'none'
              ? ''
              : `,"stats":${statsJson(work, timings, stats === 'steps' ? request : null)}`;
          const json = yield* queryJson(limited(value, limit), more, (bytes) =>
            onHeld(Math.ceil(bytes / SAMPLE_BYTES)),
          );
          return {
            ok: true,
            json,
            isTruncated: limit > 0 && countOf(value) > limit,
            warnings,
            infos,
          } as const;
        },
      ),
    chart: (request: QueryRequest, most: number, signal: AbortSignal): Promise<ChartAnswer> =>
      answered(request, signal, storeChart(most), function* ({ value, warnings }) {
        return {
          ok: true,
          series: yield* firstSeries(value, most),
          total: countOf(value),
          warnings,
        } as const;
      }),
    ...createLabelQueries(selection, read, storeFor),
    /** The blocks on disk, oldest first. */
    blocks: (): BlockStatus[] => {
      assertReady();
      return selection.blocks();
    },
    /** The exemplars in a time range of series that match any of the selectors. */
    exemplars: (selectors: Selectors, from: Ms, to: Ms): SeriesExemplars[] => {
      assertReady();
      return exemplars.select(selectors, from, to);
    },
    /** The current metadata from the targets, without duplicates. An empty name returns all metrics. */
    metadata: (metric: string): MetricMetadata[] => {
      const found = new Map<string, MetricMetadata>();
      for (const { metadata } of sources.metadata())
        for (const each of metadata)
          if (metric === '' || each.metric === metric)
            found.set([each.metric, each.type, each.unit, each.help].join('\u0000'), each);
      return [...found.values()];
    },
    /**
     * The metadata of each target that matches, with the target's labels.
     * @param limit after this many entries, no more targets are added; null: all
     */
    targetMetadata: (
      matchers: readonly Matcher[],
      metric: string,
      limit: number | null,
    ): { readonly target: Labels; readonly metadata: MetricMetadata }[] => {
      const tests = matchers.map((matcher) => ({ name: matcher.name, holds: matcherTest(matcher) }));
      const found: { readonly target: Labels; readonly metadata: MetricMetadata }[] = [];
      for (const { labels, metadata } of sources.metadata()) {
        if (limit !== null && found.length >= limit) break;
        if (!tests.every(({ name, holds }) => holds(labelOf(labels, name)))) continue;
        for (const each of metadata)
          if (metric === '' || each.metric === metric) found.push({ target: labels, metadata: each });
      }
      return found;
    },
    headStats: (limit: number): Promise<HeadStats> => read(selection.stats(limit)),
    /**
     * The response to a remote-read request.
     * @throws Error with code `bad-request` if the request is malformed or accepts no known type, or the response gets
     *   too large
     */
    remoteRead: async (body: Uint8Array, signal: AbortSignal): Promise<ReadResponse> => {
      assertReady();
      const { queries, responseType: type } = readRequestOf(body);
      if (type === null)
        throw badRequest('only responses of type SAMPLES and STREAMED_XOR_CHUNKS are supported');
      const external = sources.externalLabels();
      const encode = type === 'samples' ? encodeReadResponse : encodeChunkedResponse;
      const result = await runner.run({ timeoutMs: REMOTE_READ_MS, signal }, ({ onHeld }) =>
        encode(
          queries.map((query) => remoteSeries(query, selection, external, onHeld)),
          MAX_READ_BYTES,
        ),
      );
      return { type, body: result };
    },
    /** The body of `/federate` at a time. */
    federate: async (selectors: Selectors, at: Ms): Promise<string> =>
      read(federationText(await read(newest(selectors, at)), sources.externalLabels())),
  };

  function* newest(selectors: Selectors, at: Ms): Task<Newest[]> {
    const found = new Map<string, Newest>(); // several selectors may match the same series
    for (const matchers of selectors)
      for (const series of selection.select(matchers, at - LOOKBACK_MS, at, null)) {
        yield;
        const last = series === null ? undefined : [...series.samples].at(-1);
        // The text format can't represent native histograms, which Prometheus leaves out, too.
        if (series !== null && last !== undefined && !last.stale && last.histogram === undefined)
          found.set(labelsKey(series.labels), { labels: series.labels, at: last.at, value: last.value });
      }
    return [...found.values()];
  }
};

export type QueryReads = ReturnType<typeof createQueries>;

interface Newest {
  readonly labels: Labels;
  readonly at: Ms;
  readonly value: number;
}
