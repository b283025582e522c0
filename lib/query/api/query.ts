import 'server-only';

import { z } from 'zod';

import { ApiError, invalidParameter } from '#lib/http/prometheus/envelope.ts';
import type { Answer } from '#lib/http/prometheus/envelope.ts';
import {
  LIMIT,
  optional,
  optionalTime,
  parseSpan,
  required,
  time,
  TRUNCATED,
} from '#lib/http/prometheus/params.ts';
import { prometheusRoute, withForm } from '#lib/http/prometheus/route.ts';
import { parseQuery } from '#lib/http/query.ts';
import type { Parameters, Parsed } from '#lib/http/query.ts';
import { formatInstant, formatValue } from '#lib/model/series/format-value.ts';
import type { Ms } from '#lib/model/time.ts';

import { labelsJson } from '../promql/json.ts';
import { parsePromql, prettyExpr, PromqlError, selectorsIn } from '../promql/promql.ts';
import type { QueryRequest, Shown } from '../service/queries.ts';
import { QueryResultSchema } from './schema.ts';
import { live } from './services.ts';
import { syntaxTree } from './syntax-tree.ts';
import { visibleQuery } from './visible.ts';
import { routingOf, SOURCE } from './source.ts';

const MAX_POINTS = 11_000;
/** Limit for queries that are only parsed, because the thread that parses them also serves the pages. */
const MAX_CHARACTERS = 100_000;
/** Prometheus's `--query.timeout`. Requests can only shorten it. */
const TIMEOUT_MS = 120_000;

const labels = z.record(z.string(), z.string());

const EXPRESSION = { query: required('a PromQL expression', (value) => value) };
const EVALUATION = {
  ...SOURCE,
  lookback_delta: optional('how far back a selector looks for its newest sample; absent: 5m', (value): Ms =>
    parseSpan(value, (message) => {
      throw new ApiError('bad_data', `error parsing lookback delta duration: ${message}`);
    }),
  ),
  timeout: optional('how long it may take: 5m, or seconds as a float; at most 2m', (value, reject) => {
    const timeoutMs = parseSpan(value, reject);
    return timeoutMs > 0 ? timeoutMs : reject(`timeout must be positive, got ${timeoutMs / 1000}s`);
  }),
  stats: required(
    'true: what the query cost; all: of every step too',
    (value): { readonly shown: Shown['stats']; readonly warnings: readonly string[] } => ({
      shown: value === '' ? 'none' : value === 'all' ? 'steps' : 'totals',
      warnings: ['', 'true', 'all'].includes(value)
        ? []
        : [
            `value ${JSON.stringify(value)} for parameter "stats" is deprecated and will be rejected in the next major release, use "true" or "all"`,
          ],
    }),
  ),
};

type Instants = { readonly at: Ms } | { readonly from: Ms; readonly to: Ms; readonly stepMs: Ms };

/** Runs an instant or range query. It is canceled when the client disconnects. */
const answerOf = async (
  signal: AbortSignal,
  query: Parsed<typeof EXPRESSION & typeof EVALUATION & typeof LIMIT>,
  instants: Instants,
): Promise<Answer> => {
  const question: QueryRequest = {
    ...instants,
    text: visibleQuery(query.query),
    routing: routingOf(query),
    lookbackMs: query.lookback_delta,
    timeoutMs: Math.min(query.timeout ?? TIMEOUT_MS, TIMEOUT_MS),
  };
  const shown = { limit: query.limit ?? 0, stats: query.stats.shown };
  const answer = await live().queries.query(question, shown, signal);
  if (!answer.ok)
    throw answer.kind === 'bad_data'
      ? invalidParameter('query', answer.message)
      : new ApiError(answer.kind, answer.message);
  const { json, isTruncated, infos } = answer;
  const warnings = [...answer.warnings, ...query.stats.warnings, ...(isTruncated ? [TRUNCATED] : [])];
  return { data: json, warnings, infos };
};

/** @param reject makes the error of an invalid expression */
const parsed = (
  text: string,
  reject = (message: string): ApiError => invalidParameter('query', message),
): ReturnType<typeof parsePromql> => {
  if (text.length > MAX_CHARACTERS) throw reject(`more than ${MAX_CHARACTERS} characters`);
  try {
    return parsePromql(text);
  } catch (cause) {
    throw cause instanceof PromqlError ? reject(cause.text) : cause;
  }
};

const exemplarsRoute = prometheusRoute('/api/v1/query_exemplars', {
  summary: 'Exemplars of the series in a PromQL expression',
  query: {
    ...EXPRESSION,
    start: optionalTime('start', 'the first instant (absent: all)'),
    end: optionalTime('end', 'the last instant (absent: all)'),
  },
  data: z.array(
    z.object({
      seriesLabels: labels,
      exemplars: z.array(z.object({ labels, value: z.string(), timestamp: z.number() })),
    }),
  ),
  handle: async ({ query }) => {
    const from = query.start ?? Number.MIN_SAFE_INTEGER;
    const to = query.end ?? Number.MAX_SAFE_INTEGER;
    if (to < from) throw new ApiError('bad_data', 'end timestamp must not be before start timestamp');
    const selectors = selectorsIn(parsed(query.query, (message) => new ApiError('bad_data', message)));
    if (selectors.length === 0) return { data: null };
    const found = await live().queries.exemplars(selectors, from, to);
    const series = found.map(({ labels: series, exemplars }) => {
      const shown = exemplars.map(
        ({ labels: own, value, at }) =>
          `{"labels":${labelsJson(own)},"value":"${formatValue(value)}","timestamp":${formatInstant(at)}}`,
      );
      return `{"seriesLabels":${labelsJson(series)},"exemplars":[${shown.join(',')}]}`;
    });
    return { data: `[${series.join(',')}]` };
  },
});

/** A route that evaluates an expression, and its answer for those who have no `Request`. */
const evaluation = <Query extends Parameters>(
  path: string,
  summary: string,
  query: Query,
  evaluate: (query: Parsed<Query>, signal: AbortSignal) => Promise<Answer>,
) => ({
  route: prometheusRoute(path, {
    summary,
    isByCluster: true,
    query,
    data: QueryResultSchema,
    handle: (context) => evaluate(context.query, context.request.signal),
  }),
  answer: (parameters: URLSearchParams, signal: AbortSignal): Promise<Answer> =>
    evaluate(parseQuery(query, parameters, invalidParameter), signal),
});

const instantQuery = evaluation(
  '/api/v1/query',
  'A PromQL expression at one instant',
  { ...EXPRESSION, ...LIMIT, time: optionalTime('time', 'the instant (absent: now)'), ...EVALUATION },
  (query, signal) => answerOf(signal, query, { at: query.time ?? Date.now() }),
);

const rangeQuery = evaluation(
  '/api/v1/query_range',
  'A PromQL expression over a range',
  {
    ...EXPRESSION,
    ...LIMIT,
    start: time('the first instant'),
    end: time('the last instant'),
    step: required('between two instants: 15s, or seconds as a float', (value, reject) => {
      const step = parseSpan(value, reject);
      return step <= 0
        ? reject('zero or negative query resolution step widths are not accepted. Try a positive integer')
        : step;
    }),
    ...EVALUATION,
  },
  async (query, signal) => {
    const { start: from, end: to, step } = query;
    if (to < from) throw invalidParameter('end', 'end timestamp must not be before start time');
    if (Math.trunc((to - from) / step) > MAX_POINTS)
      throw new ApiError(
        'bad_data',
        'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
      );
    return answerOf(signal, query, { from, to, stepMs: Math.max(1, Math.trunc(step)) });
  },
);

/** Instant and range queries, by their path. */
export const EVALUATIONS = new Map([instantQuery, rangeQuery].map((each) => [each.route.path, each]));

export const queryRoutes = [
  exemplarsRoute,
  instantQuery.route,
  rangeQuery.route,
  prometheusRoute('/api/v1/format_query', {
    summary: 'Format a PromQL expression',
    query: EXPRESSION,
    data: z.string(),
    handle: async ({ query }) => ({ data: JSON.stringify(prettyExpr(parsed(query.query))) }),
  }),
  prometheusRoute('/api/v1/parse_query', {
    summary: 'A PromQL expression as a syntax tree',
    query: EXPRESSION,
    data: z.record(z.string(), z.json()),
    handle: async ({ query }) => ({ data: JSON.stringify(syntaxTree(parsed(query.query))) }),
  }),
].flatMap(withForm);
