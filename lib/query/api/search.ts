import 'server-only';

import { z } from 'zod';

import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { GO_BOOLEANS, optional, parseTime } from '#lib/http/prometheus/params.ts';
import { prometheusRoute, withForm } from '#lib/http/prometheus/route.ts';
import type { Parsed } from '#lib/http/query.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';

import type { Found, Search } from '../service/search.ts';
import { SelectorsSchema } from './selectors.ts';
import { live } from './services.ts';
import { routingOf, SOURCE } from './source.ts';

/** Prometheus's limits for its search. */
const MAX_TERMS = 32;
const MAX_RESULTS = 10_000;
const MAX_LINE = 1000;
const STANDARD = 100;
const HOUR_MS = 3_600_000;

const reject = (message: string): never => {
  throw new ApiError('bad_data', message);
};
/** An optional parameter whose errors don't name it like those of other routes. */
const asked = <T>(description: string, standard: T, parse: (value: string) => T) =>
  optional(description, parse).transform((value): T => value ?? standard);

const time = (name: string, description: string) =>
  optional(description, (value) =>
    parseTime(value, (message) => reject(`invalid time value for '${name}': ${message}`)),
  );
const yesNo = (name: string, description: string, standard: boolean) =>
  asked(
    description,
    standard,
    (value) => GO_BOOLEANS.get(value) ?? reject(`invalid ${name} ${JSON.stringify(value)}: must be boolean`),
  );
const oneOf = <const T extends string>(values: readonly T[], value: string, message: string): T =>
  values.find((known) => known === value) ?? reject(message);
const wholeNumber = (value: string): number => (/^[+-]?\d+$/.test(value) ? Number(value) : Number.NaN);
const positive = (name: string) => (value: string) =>
  wholeNumber(value) > 0
    ? wholeNumber(value)
    : reject(`invalid ${name} ${JSON.stringify(value)}: must be a positive integer`);

const SEARCH = {
  ...SOURCE,
  start: time('start', 'only what is held from then on; absent: an hour ago'),
  end: time('end', 'only what is held until then; absent: now'),
  'match[]': SelectorsSchema.describe('only in series that meet a selector; may come several times'),
  'search[]': z
    .array(z.string())
    .transform((terms) =>
      terms.length > MAX_TERMS
        ? reject(`too many search[] terms: got ${terms.length}, maximum is ${MAX_TERMS}`)
        : terms,
    )
    .describe('what to look for; may come several times, and one of them is enough'),
  fuzz_threshold: asked('the lowest score of a match, from 0 to 100; absent: 0', 0, (value) => {
    const threshold = wholeNumber(value);
    return threshold >= 0 && threshold <= 100
      ? threshold
      : reject(`invalid fuzz_threshold ${JSON.stringify(value)}: must be 0-100`);
  }),
  fuzz_alg: asked<Search['algorithm']>('subsequence (absent) or jarowinkler', 'subsequence', (value) =>
    oneOf(
      ['subsequence', 'jarowinkler'],
      value,
      `unsupported fuzz_alg ${JSON.stringify(value)}: must be one of [subsequence jarowinkler]`,
    ),
  ),
  case_sensitive: yesNo('case_sensitive', 'whether upper and lower case differ; absent: true', true),
  include_score: yesNo('include_score', 'whether results have their score; absent: false', false),
  sort_by: optional('alpha or score; absent: alpha', (value) => value),
  sort_dir: optional('asc (absent) or dsc, with sort_by=alpha', (value) => value),
  limit: asked(`how many at most; absent: ${STANDARD}`, STANDARD, (value) => {
    const limit = positive('limit')(value);
    return limit > MAX_RESULTS
      ? reject(`limit ${limit} exceeds the configured maximum (${MAX_RESULTS}, see --web.search.max-limit)`)
      : limit;
  }),
  batch_size: asked(`how many in each line; absent: ${STANDARD}`, STANDARD, positive('batch_size')),
};

const orderOf = (
  { sort_by: by, sort_dir: direction, 'search[]': terms }: Parsed<typeof SEARCH>,
  endpoint: string,
): Search['order'] => {
  if (direction !== null && by === null) reject('sort_dir is only valid when sort_by is set');
  if (direction !== null && by === 'score') reject('sort_dir is not supported for sort_by=score');
  if (direction !== null && direction !== 'asc' && direction !== 'dsc')
    reject(`invalid sort_dir ${JSON.stringify(direction)}: must be "asc" or "dsc"`);
  if (by === 'score') return terms.length === 0 ? reject('sort_by=score requires search[] to be set') : by;
  if (by !== null && by !== 'alpha')
    reject(`invalid sort_by ${JSON.stringify(by)} for ${endpoint}: must be "alpha" or "score"`);
  return direction === 'dsc' ? 'descending' : 'ascending';
};

/** Searches, and responds with one JSON document in each line: the results in parts, and whether there are more. */
const respond = async (
  endpoint: string,
  label: string | null,
  query: Parsed<typeof SEARCH>,
  signal: AbortSignal,
  shown: (found: Found) => object,
): Promise<Response> => {
  const now = Date.now();
  const { limit, 'match[]': selectors } = query;
  const [start, end] = [query.start ?? now - HOUR_MS, query.end ?? now];
  if (end < start) reject('end timestamp must not be before start timestamp');
  const search: Search = {
    terms: query['search[]'],
    algorithm: query.fuzz_alg,
    threshold: query.fuzz_threshold / 100,
    isCaseSensitive: query.case_sensitive,
    order: orderOf(query, endpoint),
    limit,
  };
  const found = await live().queries.search(label, selectors, start, end, search, routingOf(query), signal);
  const results = found
    .slice(0, limit)
    .map((each) => ({ ...shown(each), ...(query.include_score ? { score: each.score } : {}) }));
  const lines: object[] = [];
  const size = Math.min(query.batch_size, limit, MAX_LINE);
  for (let i = 0; i === 0 || i < results.length; i += size)
    lines.push({ results: results.slice(i, i + size) });
  lines.push({ status: 'success', has_more: found.length > limit });
  return new Response(lines.map((line) => `${JSON.stringify(line)}\n`).join(''), {
    headers: { 'content-type': `${LINES}; charset=utf-8`, 'cache-control': 'no-store' },
  });
};
const LINES = 'application/x-ndjson';

/** The suffixes that a metric adds to the name in its metadata, by its type. */
const SUFFIXES: Readonly<Record<string, readonly string[]>> = {
  counter: ['_total'],
  histogram: ['_bucket', '_sum', '_count'],
  gaugehistogram: ['_bucket', '_sum', '_count', '_gsum', '_gcount'],
  summary: ['_sum', '_count'],
  info: ['_info'],
};

const metadataOf = (all: ReadonlyMap<string, readonly MetricMetadata[]>, name: string): object => {
  const [, family = '', suffix = ''] = /^(.*)(_[^_]*)$/s.exec(name) ?? [];
  const isWhole = ['_total', '_info'].includes(suffix) && family.endsWith(suffix);
  const found =
    all.get(name)?.[0] ??
    (isWhole ? undefined : all.get(family)?.find(({ type }) => SUFFIXES[type]?.includes(suffix) ?? false));
  if (found === undefined) return {};
  const { type, help, unit } = found;
  return Object.fromEntries(Object.entries({ type, help, unit }).filter(([, value]) => value !== ''));
};

export const prometheusSearchRoutes = [
  prometheusRoute('/api/v1/search/metric_names', {
    summary: 'Search the names of metrics',
    query: {
      ...SEARCH,
      include_metadata: yesNo('include_metadata', 'whether results have type, help and unit', false),
    },
    data: LINES,
    handle: async ({ request, query }) => {
      const all = query.include_metadata ? await live().queries.metadata('') : [];
      const known = Map.groupBy(all, ({ metric }) => metric);
      return respond('metric_names', '__name__', query, request.signal, ({ text }) => ({
        name: text,
        ...metadataOf(known, text),
      }));
    },
  }),
  prometheusRoute('/api/v1/search/label_names', {
    summary: 'Search the names of labels',
    query: SEARCH,
    data: LINES,
    handle: ({ request, query }) =>
      respond('label_names', null, query, request.signal, ({ text }) => ({ name: text })),
  }),
  prometheusRoute('/api/v1/search/label_values', {
    summary: 'Search the values of a label',
    query: { ...SEARCH, label: optional('the name of the label', (value) => value) },
    data: LINES,
    handle: async ({ request, query }) =>
      respond(
        'label_values',
        query.label ?? reject('missing required parameter "label"'),
        query,
        request.signal,
        ({ text }) => ({ value: text }),
      ),
  }),
].flatMap(withForm);
