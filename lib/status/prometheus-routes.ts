import 'server-only';

import { availableParallelism, hostname } from 'node:os';
import { getHeapStatistics } from 'node:v8';

import { z } from 'zod';

import { DISCOVERY_KINDS } from '#lib/discovery/registry.ts';
import { ApiError } from '#lib/http/prometheus/envelope.ts';
import { optional } from '#lib/http/prometheus/params.ts';
import { prometheusRoute } from '#lib/http/prometheus/route.ts';
import type { BlockStatus } from '#lib/metrics/storage/reader.ts';
import { PERMANENT_FEATURES, PROMQL_FEATURES } from '#lib/model/series/features.ts';
import { compileRegex } from '#lib/model/strings/regex.ts';
import { formatDuration } from '#lib/model/time.ts';
import { BINARY_OPERATORS } from '#lib/query/promql/operators.ts';
import { functionNames, isEnabled } from '#lib/query/promql/signature.ts';
import { AGGREGATORS, isExperimentalAggregator } from '#lib/query/promql/tree.ts';
import { flags } from '#lib/runtime/flags.ts';

import { metricFamilies } from './self-metrics.ts';
import { live } from './services.ts';

/** The digits of a ULID. */
const CROCKFORD = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
const digitsOf = (value: number, length: number): string =>
  Array.from(value.toString(32), (digit) => CROCKFORD[Number.parseInt(digit, 32)])
    .join('')
    .padStart(length, '0');
/** Blocks have numbers here. Clients expect a ULID: a time in 10 digits, and 16 more. */
const ulidOf = ({ id, firstAt }: BlockStatus): string =>
  digitsOf(Math.max(0, firstAt), 10) + digitsOf(id, 16);

const blockJson = (block: BlockStatus): object => {
  const { level, firstAt, lastAt, samples, series } = block;
  const ulid = ulidOf(block);
  return {
    ulid,
    minTime: firstAt,
    maxTime: lastAt + 1, // exclusive
    stats: { numSamples: samples, numSeries: series },
    compaction: { level: level + 1, ...(level === 0 ? { sources: [ulid] } : {}) },
    version: 1,
  };
};

const instant = (at: number): string => new Date(at).toISOString();

const counted = z.array(z.object({ name: z.string(), value: z.number() }));
const MAX_STATS = 10_000;

/** As Prometheus writes a size, such as `1GiB512MiB`. */
const formatBytes = (bytes: number): string => {
  let rest = bytes;
  const parts = ['EiB', 'PiB', 'TiB', 'GiB', 'MiB', 'KiB', 'B'].map((unit, i) => {
    const size = 1024 ** (6 - i);
    const count = Math.floor(rest / size);
    rest -= count * size;
    return count === 0 ? '' : `${count}${unit}`;
  });
  return parts.join('') || '0B';
};

/** The limits of the stored samples, by the last part of their names in Prometheus. */
const retentionLimits = (): { time: string; size: string; percentage: string } => {
  const { samplesMs, maxBytes, maxPercentage } = live().config().retention;
  return {
    time: samplesMs === null ? '' : formatDuration(samplesMs),
    size: maxBytes === null ? '' : formatBytes(maxBytes),
    percentage: maxPercentage === null ? '' : `${maxPercentage}%`,
  };
};

/** Our settings, by the names of Prometheus's command line. */
const flagValues = (): Record<string, string> => {
  const { features, adminApi, lifecycle, corsOrigin } = flags();
  const { listen, dataFolder, file } = live().config();
  const { time, size } = retentionLimits();
  return {
    'config.file': file ?? '',
    'enable-feature': features.join(','),
    'query.lookback-delta': '5m',
    'query.max-concurrency': '20',
    'query.max-samples': '50000000',
    'query.timeout': '2m',
    'storage.tsdb.path': dataFolder,
    'storage.tsdb.retention.size': size || formatBytes(0),
    'storage.tsdb.retention.time': time || '0s',
    'web.cors.origin': corsOrigin,
    'web.enable-admin-api': String(adminApi),
    'web.enable-lifecycle': String(lifecycle),
    'web.enable-otlp-receiver': 'true',
    'web.enable-remote-write-receiver': 'true',
    'web.listen-address': listen,
  };
};

const allOn = (names: Iterable<string>): Record<string, boolean> =>
  Object.fromEntries(Array.from(names, (name) => [name, true]));

/** What an option enables, by the names of Prometheus. Most have the name of their option. */
const NAMES: Readonly<Record<string, readonly string[]>> = {
  'promql-binop-fill-modifiers': ['fill', 'fill_left', 'fill_right'],
  'promql-experimental-functions': [], // listed with the functions
  'promql-extended-range-selectors': ['anchored', 'smoothed'],
  'use-start-timestamps': [], // Prometheus doesn't list it
};

const namesOf = (option: string): readonly string[] =>
  NAMES[option] ?? [option.replace(/^promql-/, '').replaceAll('-', '_')];

const featureTable = (): Record<string, Record<string, boolean>> => {
  const { adminApi, lifecycle, features } = flags();
  return {
    api: {
      ...allOn(['exclude_alerts', 'label_values_match', 'query_stats', 'query_warnings']),
      ...allOn(['otlp_write_receiver', 'remote_write_receiver', 'time_range_labels', 'time_range_series']),
      ...allOn(['search', 'search_fuzz_alg_jarowinkler', 'search_fuzz_alg_subsequence']),
      admin: adminApi,
      lifecycle,
      'openapi_3.1': true,
    },
    promql: {
      ...allOn(['bool', 'by', 'group_left', 'group_right', 'ignoring', 'offset', 'on']),
      ...allOn(['per_query_lookback_delta', 'subqueries', 'without']),
      ...allOn(PERMANENT_FEATURES.flatMap(namesOf)),
      ...Object.fromEntries(
        PROMQL_FEATURES.flatMap((option) => namesOf(option).map((name) => [name, features.includes(option)])),
      ),
    },
    promql_functions: Object.fromEntries(functionNames().map((name) => [name, isEnabled(name)])),
    promql_operators: {
      ...allOn([...BINARY_OPERATORS, '=~', '!~', '@']),
      ...Object.fromEntries(
        [...AGGREGATORS.keys()].map((name) => [
          name,
          !isExperimentalAggregator(name) || features.includes('promql-experimental-functions'),
        ]),
      ),
    },
    rules: allOn(['keep_firing_for', 'query_offset']),
    prometheus: { agent_mode: false, auto_reload_config: true, server_mode: true },
    otlp_receiver: { delta_conversion: features.includes('otlp-deltatocumulative') },
    scrape: {
      extra_scrape_metrics: true,
      start_timestamp_zero_ingestion: features.includes('created-timestamp-zero-ingestion'),
    },
    tsdb: { exemplar_storage: true, native_histograms: true, st_storage: features.includes('st-storage') },
    service_discovery_providers: allOn([
      'static',
      ...DISCOVERY_KINDS.map(({ key }) => key.replace(/_sd_configs$/, '')),
    ]),
  };
};

export const statusRoutes = [
  prometheusRoute('/api/v1/status/config', {
    summary: 'The configuration file, with its secrets masked',
    data: z.object({ yaml: z.string() }),
    handle: async () => ({ data: JSON.stringify({ yaml: live().configText() }) }),
  }),
  prometheusRoute('/api/v1/status/flags', {
    summary: 'Settings, by the names of Prometheus’s command line',
    data: z.record(z.string(), z.string()),
    handle: async () => ({ data: JSON.stringify(flagValues()) }),
  }),
  prometheusRoute('/api/v1/status/runtimeinfo', {
    summary:
      'The process. Fields about Go have what is most like it: threads, CPUs, and the limit of the heap',
    data: z
      .object({
        startTime: z.string(),
        reloadConfigSuccess: z.boolean(),
        lastConfigTime: z.string(),
        corruptionCount: z.number(),
        storageRetention: z.string(),
      })
      .loose(),
    handle: async () => {
      const { error, loadedAt } = live().config();
      const { damagedRecords } = await live().data.status();
      const now = Date.now();
      return {
        data: JSON.stringify({
          startTime: instant(now - process.uptime() * 1000),
          CWD: process.cwd(),
          hostname: hostname(),
          serverTime: instant(now),
          reloadConfigSuccess: error === null,
          lastConfigTime: instant(loadedAt),
          corruptionCount: damagedRecords,
          goroutineCount: live().threads().length,
          GOMAXPROCS: availableParallelism(),
          GOMEMLIMIT: getHeapStatistics().heap_size_limit,
          GOGC: '',
          GODEBUG: '',
          storageRetention: Object.values(retentionLimits()).filter(Boolean).join(' or '),
        }),
      };
    },
  }),
  prometheusRoute('/api/v1/status/tsdb', {
    summary: 'What the series in memory consist of',
    query: {
      limit: optional('how many entries each list has; absent: 10', (value) => {
        const limit = /^[+-]?\d+$/.test(value) ? Number(value) : 0;
        if (limit < 1) throw new ApiError('bad_data', 'limit must be a positive number');
        if (limit > MAX_STATS) throw new ApiError('bad_data', `limit must not exceed ${MAX_STATS}`);
        return limit;
      }),
    },
    data: z.object({
      headStats: z.record(z.string(), z.number()),
      seriesCountByMetricName: counted,
      labelValueCountByLabelName: counted,
      memoryInBytesByLabelName: counted,
      seriesCountByLabelValuePair: counted,
    }),
    handle: async ({ query }) => {
      const stats = await live().queries.headStats(query.limit ?? 10);
      return {
        data: JSON.stringify({
          headStats: {
            numSeries: stats.series,
            numLabelPairs: stats.labelPairs,
            chunkCount: stats.sampled,
            minTime: Math.floor(stats.firstAt ?? 0),
            maxTime: Math.ceil(stats.lastAt ?? 0),
          },
          seriesCountByMetricName: stats.seriesByMetric,
          labelValueCountByLabelName: stats.valuesByLabel,
          memoryInBytesByLabelName: stats.bytesByLabel,
          seriesCountByLabelValuePair: stats.seriesByPair,
        }),
      };
    },
  }),
  prometheusRoute('/api/v1/status/tsdb/blocks', {
    summary: 'The blocks on disk',
    data: z.object({
      blocks: z.array(z.object({ ulid: z.string(), minTime: z.number(), maxTime: z.number() }).loose()),
    }),
    handle: async () => {
      const blocks = await live().queries.blocks();
      return { data: JSON.stringify({ blocks: blocks.map(blockJson) }) };
    },
  }),
  prometheusRoute('/api/v1/status/self_metrics', {
    summary: 'Our own metrics as JSON',
    query: {
      metric_name_pattern: optional('a regular expression for the whole name', (value) => {
        const compiled = compileRegex(value);
        if ('test' in compiled) return compiled.test;
        throw new ApiError('bad_data', `invalid metric_name_pattern: ${compiled.error}`);
      }),
    },
    data: z.array(z.object({ name: z.string(), help: z.string(), type: z.string() }).loose()),
    handle: async ({ query: { metric_name_pattern: isAsked } }) => {
      const families = metricFamilies(await live().metrics());
      return { data: JSON.stringify(families.filter(({ name }) => isAsked?.(name) ?? true)) };
    },
  }),
  prometheusRoute('/api/v1/status/walreplay', {
    summary: 'How far the store is read at the start',
    data: z.object({ min: z.number(), max: z.number(), current: z.number() }),
    handle: async () => {
      const { waitingFor } = await live().data.status();
      const { done, total } = waitingFor ?? { done: 0, total: 0 };
      return { data: JSON.stringify({ min: 0, max: total, current: done }) };
    },
  }),
  prometheusRoute('/api/v1/features', {
    summary: 'What is supported, and what is enabled',
    data: z.record(z.string(), z.record(z.string(), z.boolean())),
    handle: async () => ({ data: JSON.stringify(featureTable()) }),
  }),
  prometheusRoute('/api/v1/notifications', {
    summary: 'Notices about this monitor itself',
    data: z.array(z.object({ text: z.string(), date: z.string(), active: z.boolean() })),
    handle: async () => {
      const { rejectedAt } = live().config();
      const text = 'Configuration reload has failed.';
      return {
        data: JSON.stringify(rejectedAt === null ? [] : [{ text, date: instant(rejectedAt), active: true }]),
      };
    },
  }),
  prometheusRoute('/api/v1/notifications/live', {
    summary: 'Tells clients that notices aren’t streamed, so that they ask for them again',
    data: null,
    handle: async () => ({ data: null }),
  }),
];
