import 'server-only';

import { z } from 'zod';

import { buildInfo, BuildInfoSchema } from '#lib/http/build-info.ts';
import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { optional } from '#lib/http/prometheus/params.ts';
import { prometheusRoute } from '#lib/http/prometheus/route.ts';
import { route } from '#lib/http/route.ts';

import { selectorOf } from './selectors.ts';
import { live } from './services.ts';

/** The newest version that our responses were compared with. Clients choose features by it. */
const PROMETHEUS_VERSION = '3.16.0';

const count = (name: string, description: string) =>
  optional(description, (value) => {
    if (!/^[+-]?\d+$/.test(value)) throw new ApiError('bad_data', `${name} must be a number`);
    return Number(value);
  });

export const metadataRoutes = [
  prometheusRoute('/api/v1/metadata', {
    summary: 'Metric metadata',
    query: {
      limit: count('limit', 'how many metrics at most'),
      limit_per_metric: count('limit_per_metric', 'how many entries of a metric at most'),
      metric: optional('only of this metric', (value) => value),
    },
    data: z.record(z.string(), z.array(z.object({ type: z.string(), help: z.string(), unit: z.string() }))),
    handle: async ({ query }) => {
      const limit = query.limit ?? -1;
      const perMetric = query.limit_per_metric ?? -1;
      const found = new Map<string, { type: string; help: string; unit: string }[]>();
      for (const { metric, type, help, unit } of await live().queries.metadata(query.metric ?? '')) {
        const known = found.get(metric);
        if (known !== undefined && perMetric > 0 && known.length >= perMetric) continue;
        if (known !== undefined) known.push({ type, help, unit });
        else if (limit < 0 || found.size < limit) found.set(metric, [{ type, help, unit }]);
      }
      return { data: JSON.stringify(Object.fromEntries(found)) };
    },
  }),
  prometheusRoute('/api/v1/targets/metadata', {
    summary: 'Metric metadata of each target',
    query: {
      limit: count('limit', 'how many entries at most'),
      match_target: optional('only of targets with these labels, a series selector', (value, reject) => {
        try {
          return selectorOf(value);
        } catch (cause) {
          return cause instanceof ApiError ? reject(cause.message) : reject(String(cause));
        }
      }),
      metric: optional('only of this metric', (value) => value),
    },
    data: z.array(z.object({ target: z.record(z.string(), z.string()), type: z.string() }).loose()),
    handle: async ({ query }) => {
      const { match_target: matchers, metric, limit } = query;
      const wanted = limit === null || limit < 0 ? null : limit;
      const found = await live().queries.targetMetadata(matchers ?? [], metric ?? '', wanted);
      return {
        data: JSON.stringify(
          found.map(({ target, metadata: { metric: name, type, help, unit } }) => ({
            target,
            ...(metric === null ? { metric: name } : {}),
            type,
            help,
            unit,
          })),
        ),
      };
    },
  }),
  route('get /version', {
    summary: 'Which Prometheus the query routes are like',
    answer: BuildInfoSchema,
    handle: async () => buildInfo(PROMETHEUS_VERSION),
  }),
  prometheusRoute('/api/v1/status/buildinfo', {
    summary: 'Which Prometheus the query routes are like',
    data: BuildInfoSchema,
    handle: async () => ({ data: JSON.stringify(buildInfo(PROMETHEUS_VERSION)) }),
  }),
  // Grafana takes a server with `features` for Mimir, so they are absent at Prometheus's own path.
  prometheusRoute('/prometheus/api/v1/status/buildinfo', {
    summary: 'The same with Mimir’s features, by which Grafana detects that it can edit rules',
    data: BuildInfoSchema.extend({ application: z.string(), features: z.record(z.string(), z.string()) }),
    handle: async () => {
      const features = {
        ruler_config_api: 'true',
        alertmanager_config_api: 'false',
        query_sharding: 'false',
        federated_rules: 'false',
      };
      return { data: JSON.stringify({ ...buildInfo(PROMETHEUS_VERSION), application: 'Quorate', features }) };
    },
  }),
];
