import 'server-only';

import { z } from 'zod';

import { mapInTurns } from '#lib/http/in-turns.ts';
import { problemOf, retryHeaders } from '#lib/http/problem.ts';
import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { LIMIT, optionalTime, truncate } from '#lib/http/prometheus/params.ts';
import { prometheusRoute, withForm } from '#lib/http/prometheus/route.ts';
import { parseQuery } from '#lib/http/query.ts';
import { queryOf } from '#lib/http/request.ts';
import type { Route } from '#lib/http/route.ts';
import { compareLabels, isLabelName } from '#lib/model/series/labels.ts';

import { labelsJson } from '../promql/json.ts';
import { NamedSelectorsSchema, SelectorsSchema } from './selectors.ts';
import { live } from './services.ts';
import { visibleSelectors } from './visible.ts';
import { routingOf, SOURCE } from './source.ts';

/**
 * Unescapes a label name in a URL: `U__` as prefix, `__` for `_`, `_<hex>_` for any other character (Prometheus
 * documentation, "UTF-8 support").
 */
const unescapeName = (name: string): string =>
  name.startsWith('U__')
    ? name
        .slice('U__'.length)
        .replace(/__|_([0-9a-fA-F]{1,6})_/g, (all, hex: string | undefined) =>
          hex === undefined || Number.parseInt(hex, 16) > 0x10ffff
            ? all.slice(0, 1)
            : String.fromCodePoint(Number.parseInt(hex, 16)),
        )
    : name;

const MATCH = 'a series selector; may come several times';
const FILTER = {
  ...LIMIT,
  ...SOURCE,
  start: optionalTime('start', 'only what is held from then on').transform(
    (at) => at ?? Number.MIN_SAFE_INTEGER,
  ),
  end: optionalTime('end', 'only what is held until then').transform((at) => at ?? Number.MAX_SAFE_INTEGER),
  'match[]': SelectorsSchema.describe(MATCH),
};

const seriesRoute = prometheusRoute('/api/v1/series', {
  summary: 'Series that meet selectors',
  isByCluster: true,
  query: { ...FILTER, 'match[]': NamedSelectorsSchema.describe(MATCH) },
  data: z.array(z.record(z.string(), z.string())),
  handle: async ({ request, query }) => {
    const { start, end, limit, 'match[]': selectors } = query;
    if (selectors.length === 0) throw new ApiError('bad_data', 'no match[] parameter provided');
    const found = await live().queries.series(
      visibleSelectors(selectors),
      start,
      end,
      routingOf(query),
      request.signal,
    );
    const sorted = selectors.length === 1 ? found : found.toSorted(compareLabels);
    const { items, warnings } = truncate(sorted, limit);
    return { data: `[${(await mapInTurns(items, labelsJson)).join(',')}]`, warnings };
  },
});

const labelsRoute = prometheusRoute('/api/v1/labels', {
  summary: 'Names of labels',
  isByCluster: true,
  query: FILTER,
  data: z.array(z.string()),
  handle: async ({ request, query }) => {
    const { start, end, limit, 'match[]': selectors } = query;
    const found = await live().queries.labelNames(
      visibleSelectors(selectors),
      start,
      end,
      routingOf(query),
      request.signal,
    );
    const { items, warnings } = truncate(found, limit);
    return { data: JSON.stringify(items), warnings };
  },
});

const valuesRoute = prometheusRoute('/api/v1/label/{name}/values', {
  summary: 'Values of a label',
  isByCluster: true,
  query: FILTER,
  data: z.array(z.string()),
  handle: async ({ request, params, query }) => {
    const name = unescapeName(params.name);
    if (!isLabelName(name))
      throw new ApiError('bad_data', `invalid label name: ${JSON.stringify(params.name)}`);
    const { start, end, limit, 'match[]': selectors } = query;
    const found = await live().queries.labelValues(
      name,
      visibleSelectors(selectors),
      start,
      end,
      routingOf(query),
      request.signal,
    );
    const { items, warnings } = truncate(found, limit);
    return { data: JSON.stringify(items), warnings };
  },
});

const TEXT = 'text/plain; version=0.0.4; charset=utf-8; escaping=underscores';
const FEDERATED = { 'match[]': SelectorsSchema.describe(MATCH) };

const federateRoute: Route = {
  method: 'get',
  path: '/federate',
  summary: 'Newest samples, for another Prometheus to scrape',
  isByCluster: true,
  query: FEDERATED,
  answer: 'text/plain',
  run: async (request) => {
    try {
      const selectors = parseQuery(FEDERATED, queryOf(request))['match[]'];
      const text = await live().queries.federate(visibleSelectors(selectors), Date.now());
      return new Response(text, { headers: { 'content-type': TEXT, 'cache-control': 'no-store' } });
    } catch (cause) {
      const { status, body } = problemOf(cause);
      const [code, text] =
        status === 503
          ? [status, 'Service Unavailable']
          : [cause instanceof ApiError ? 400 : status, body.message];
      return new Response(`${text}\n`, {
        status: code,
        headers: { 'content-type': TEXT, ...retryHeaders(code) },
      });
    }
  },
};

export const seriesRoutes = [...withForm(seriesRoute), ...withForm(labelsRoute), valuesRoute, federateRoute];
