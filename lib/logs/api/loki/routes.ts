import 'server-only';

import { z } from 'zod';

import { problemOf, retryHeaders } from '#lib/http/problem.ts';
import { parametersOf } from '#lib/http/prometheus/params.ts';
import { withForm } from '#lib/http/prometheus/route.ts';
import { count, parseQuery, text } from '#lib/http/query.ts';
import type { Parameters, Parsed } from '#lib/http/query.ts';
import type { ParamsOf, Route } from '#lib/http/route.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { live } from '../services.ts';
import { LINES, RANGE, rangeOf, SELECTOR, span, time, usualStep } from './params.ts';
import { matrixData, streamsData, vectorData } from './result.ts';

const JSON_HEADERS = { 'content-type': 'application/json; charset=UTF-8', 'cache-control': 'no-store' };
const TEXT_HEADERS = { 'content-type': 'text/plain; charset=utf-8', 'cache-control': 'no-store' };

/** A route that responds as Loki does: with JSON, and with plain text after an error. */
const lokiRoute = <const Path extends string, Query extends Parameters>(
  path: Path,
  summary: string,
  query: Query,
  handle: (context: {
    readonly request: Request;
    readonly params: ParamsOf<Path>;
    readonly query: Parsed<Query>;
  }) => Promise<object>,
): Route => ({
  method: 'get',
  path: `/loki/api/v1/${path}`,
  summary,
  query,
  answer: z.record(z.string(), z.unknown()),
  run: async (request, params) => {
    try {
      const given = await parametersOf(request);
      for (const selector of given.getAll('match')) given.append('match[]', selector); // as `logcli` writes it
      const parsed = parseQuery(query, given);
      const context = { request, params: params as ParamsOf<Path>, query: parsed }; // the path that types it was matched
      return Response.json(await handle(context), { headers: JSON_HEADERS });
    } catch (cause) {
      const { status, body } = problemOf(cause);
      return new Response(`${body.message}\n`, {
        status,
        headers: { ...TEXT_HEADERS, ...retryHeaders(status) },
      });
    }
  },
});

const success = (data: unknown) => ({ status: 'success', data });
/** A result with a warning for each other server whose lines it lacks. Grafana shows them. */
const withUnread = async (data: unknown) => {
  const unread = await live().logs.unread();
  const warnings = unread.map(({ name, error }) => `the lines of ${name} are missing: ${error}`);
  return { ...success(data), ...(warnings.length === 0 ? {} : { warnings }) };
};
const SIX_HOURS_MS = 6 * 3_600_000;
const EXPRESSION = { query: text('a LogQL expression').transform((value) => value ?? '') };

const isCategorized = (request: Request): boolean =>
  request.headers.get('x-loki-response-encoding-flags')?.includes('categorize-labels') === true;

const isForward = (direction: string | null): boolean => direction?.toLowerCase() === 'forward';

const queryRoute = lokiRoute(
  'query',
  'A LogQL expression at one instant',
  { ...EXPRESSION, ...LINES, time: time('the instant (absent: now)') },
  async ({ request, query }) => {
    const at = query.time ?? Date.now();
    const result = await live().logs.query(
      {
        expression: query.query,
        from: at,
        to: at,
        stepMs: 1,
        limit: query.limit,
        newestFirst: !isForward(query.direction),
      },
      request.signal,
    );
    return withUnread(
      result.type === 'lines' ? streamsData(result, isCategorized(request)) : vectorData(result),
    );
  },
);

const rangeRoute = lokiRoute(
  'query_range',
  'Log lines, or a metric of them, over a range',
  { ...EXPRESSION, ...RANGE, ...LINES, step: span('between two points of a metric') },
  async ({ request, query }) => {
    const range = rangeOf(query);
    const stepMs = query.step ?? usualStep(range.from, range.to);
    const result = await live().logs.query(
      {
        ...range,
        expression: query.query,
        stepMs,
        limit: query.limit,
        newestFirst: !isForward(query.direction),
      },
      request.signal,
    );
    return withUnread(
      result.type === 'lines' ? streamsData(result, isCategorized(request)) : matrixData(result),
    );
  },
);

const labelRoutes = ['labels', 'label'].map((path) =>
  lokiRoute(path, 'Names of labels', { ...RANGE, ...SELECTOR }, async ({ query }) =>
    success(await live().logs.labels(rangeOf(query, SIX_HOURS_MS), query.query)),
  ),
);

const valuesRoute = lokiRoute(
  'label/{name}/values',
  'Values of a label',
  { ...RANGE, ...SELECTOR },
  async ({ params, query }) =>
    success(await live().logs.values(params.name, rangeOf(query, SIX_HOURS_MS), query.query)),
);

const seriesRoute: Route = lokiRoute(
  'series',
  'Labels of the streams that meet selectors',
  { ...RANGE, 'match[]': z.array(z.string()).describe('a stream selector; may come several times') },
  async ({ query }) => {
    const range = rangeOf(query, SIX_HOURS_MS);
    const found = await Promise.all(query['match[]'].map((selector) => live().logs.streams(range, selector)));
    const unique = new Map<string, Labels>(found.flat().map((labels) => [JSON.stringify(labels), labels]));
    return success([...unique.values()]);
  },
);

const statsRoute = lokiRoute(
  'index/stats',
  'How much a selector matches',
  { ...RANGE, ...EXPRESSION },
  async ({ request, query }) => {
    const range = rangeOf(query);
    const { logs } = live();
    const [streams, counted] = await Promise.all([
      logs.streams(range, query.query),
      logs.volume(query.query, range, 1, request.signal),
    ]);
    return {
      streams: streams.length,
      chunks: counted.stats.readChunks,
      entries: counted.levels.reduce((sum, { counts }) => sum + (counts[0] ?? 0), 0),
      bytes: counted.stats.bytes,
    };
  },
);

/** The labels that a selector names, by which volumes are added up. */
const namedLabels = (selector: string): string[] =>
  Array.from(selector.matchAll(/([A-Za-z_]\w*)\s*(?:=~|!~|!=|=)\s*["`]/g), ([, name = '']) => name);

const VOLUME = {
  ...EXPRESSION,
  ...RANGE,
  limit: count(100, 5000, 'how many series at most'),
  step: span('between two points'),
  targetLabels: text('the labels to add up by, separated by commas'),
};
const readVolume = async (query: Parsed<typeof VOLUME>, signal: AbortSignal, stepMs: number | null) => {
  const { from, to } = rangeOf(query);
  const labels = query.targetLabels?.split(',') ?? namedLabels(query.query);
  const step = stepMs ?? to - from;
  const expression = `topk(${query.limit}, sum by (${labels.join(', ')}) (bytes_over_time(${query.query}[${Math.ceil(step)}ms])))`;
  const range = stepMs === null ? { from: to, to } : { from: from + step, to };
  const result = await live().logs.query(
    { ...range, expression, stepMs: step, limit: query.limit, newestFirst: true },
    signal,
  );
  if (result.type === 'lines') throw new TypeError('a volume is a metric');
  return result;
};
const volumeRoute = lokiRoute(
  'index/volume',
  'Bytes of the lines by label',
  VOLUME,
  async ({ request, query }) => success(vectorData(await readVolume(query, request.signal, null))),
);
const volumeRangeRoute = lokiRoute(
  'index/volume_range',
  'Bytes of the lines by label, over time',
  VOLUME,
  async ({ request, query }) => {
    const { from, to } = rangeOf(query);
    return success(matrixData(await readVolume(query, request.signal, query.step ?? usualStep(from, to))));
  },
);

const patternsRoute = lokiRoute(
  'patterns',
  'Patterns of the lines, and how often they occur',
  { ...EXPRESSION, ...RANGE, step: span('between two counts') },
  async ({ request, query }) => {
    const { from, to } = rangeOf(query);
    const stepMs = query.step ?? usualStep(from, to);
    const buckets = Math.max(1, Math.min(1000, Math.ceil((to - from) / stepMs)));
    const found = await live().logs.patterns(query.query, { from, to }, buckets, request.signal);
    return success(
      found.map(({ pattern, level, counts }) => ({
        pattern,
        level,
        samples: counts.flatMap((lines, i) =>
          lines === 0 ? [] : [[Math.floor((from + (i * (to - from)) / buckets) / 1000), lines]],
        ),
      })),
    );
  },
);

/** Loki’s HTTP API for reading, for Grafana and `logcli` (Loki documentation, "Loki HTTP API"). */
export const lokiRoutes: readonly Route[] = [
  ...[queryRoute, rangeRoute, seriesRoute, statsRoute, volumeRoute, volumeRangeRoute].flatMap(withForm),
  ...labelRoutes,
  valuesRoute,
  patternsRoute,
];
