import { z } from 'zod';

import { DISCOVERY_KINDS } from '#lib/discovery/registry.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';
import { ESCAPING_SCHEMES, SCRAPE_PROTOCOLS } from '#lib/metrics/exposition/negotiate.ts';
import { hostPort } from '#lib/model/host-port.ts';
import { isLabelName } from '#lib/model/labels.ts';
import { flag, numeric } from '#lib/model/scalar.ts';
import { parseSubnet } from '#lib/runtime/network/blocked-addresses.ts';

import { notifyKeys } from './notify-keys.ts';
import { duration, positive } from '#lib/model/duration-schema.ts';

import { accessKeys } from './access.ts';
import { alertingKeys } from './alerting-keys.ts';
import { authKeys } from './auth-keys.ts';
import { discoveryKeys } from './discovery-keys.ts';
import { httpKeys } from './http-keys.ts';
import { objectiveKeys } from './objective-keys.ts';
import { otlpKeys } from './otlp-keys.ts';
import { pullKeys } from './pull-keys.ts';
import { relabelList } from './relabel-keys.ts';
import { forwardKeys, readFromKeys, remoteReadKeys, remoteWriteKeys } from './remote-keys.ts';
import { watchdogKeys } from './watchdogs.ts';

/** A part of a size such as `1MB512KB`. */
const SIZE = /(\d+(?:\.\d+)?)([KMGTPE]i?B|B|$)/gy;
const SIZES = ['B', 'K', 'M', 'G', 'T', 'P', 'E'];

export const size = z.union([z.string(), z.number()]).transform((value, context) => {
  const parts = [...String(value).matchAll(SIZE)];
  if (parts.length > 0 && parts.map(([text]) => text).join('') === String(value))
    return Math.trunc(
      parts.reduce(
        (sum, [, number, unit]) => sum + Number(number) * 1024 ** SIZES.indexOf(unit?.[0] ?? 'B'),
        0,
      ),
    );
  context.addIssue({ code: 'custom', message: `isn’t a valid size: ${String(value)}. Example: 64MB` });
  return z.NEVER;
});
const labels = z.record(z.string().refine(isLabelName, 'is not a valid label name'), z.string());
const origin = z.string().refine(
  (text) => {
    const url = URL.parse(text);
    return url !== null && url.origin === text;
  },
  { message: 'isn’t a valid origin. Use scheme, host and port only, for example https://grafana.example' },
);
/** Targets of a job. They needn't be addresses yet if relabeling follows. */
const sources = {
  static_configs: z
    .array(z.strictObject({ targets: z.array(z.string()).default([]), labels: labels.default({}) }))
    .default([]),
  relabel_configs: relabelList,
  ...discoveryKeys,
};
const count = numeric(z.int().min(0));
const scheme = z.enum(['http', 'https']);
const clusterId = z
  .string()
  .regex(/^[a-z0-9][a-z0-9._-]{0,62}$/, 'a name is 1–63 of a–z 0–9 . _ - and begins with a letter or digit');

/** Limits of a scrape job. 0 stands for the one in `global`, and there for none. */
export const limitKeys = {
  body_size_limit: size.default(0),
  sample_limit: count.default(0),
  label_limit: count.default(0),
  label_name_length_limit: count.default(0),
  label_value_length_limit: count.default(0),
  target_limit: count.default(0),
  keep_dropped_targets: count.default(0),
};

/** Settings of a scrape job about formats. An absent one is that of `global`. */
const formatKeys = {
  scrape_protocols: z
    .array(z.enum(SCRAPE_PROTOCOLS))
    .min(1, 'name at least one format')
    .refine((names) => new Set(names).size === names.length, 'names a format twice')
    .optional(),
  metric_name_validation_scheme: z.enum(['utf8', 'legacy']).optional(),
  metric_name_escaping_scheme: z.enum(ESCAPING_SCHEMES).optional(),
  scrape_native_histograms: flag.optional(),
  convert_classic_histograms_to_nhcb: flag.optional(),
  always_scrape_classic_histograms: flag.optional(),
  extra_scrape_metrics: flag.optional(),
};

const scrapeClassKeys = z.strictObject({
  name: z.string().min(1),
  /** Whether it applies to the jobs that name no class. */
  default: flag.default(false),
  tls_config: accessKeys.tls_config,
  authorization: accessKeys.authorization,
  relabel_configs: relabelList,
  metric_relabel_configs: relabelList,
  fallback_scrape_protocol: z.enum(SCRAPE_PROTOCOLS).optional(),
});

const scrapeKeys = z.strictObject({
  job_name: z.string().min(1),
  scrape_class: z.string().min(1).optional(),
  scrape_interval: positive.optional(),
  scrape_timeout: positive.optional(),
  scheme: scheme.default('http'),
  metrics_path: z
    .string()
    .transform((text) => (text.startsWith('/') ? text : `/${text}`))
    .default('/metrics'),
  params: z.record(z.string(), z.array(z.preprocess((value) => value ?? '', z.string()))).default({}),
  honor_labels: flag.default(false),
  enable_compression: flag.default(true),
  fallback_scrape_protocol: z.enum(SCRAPE_PROTOCOLS).optional(),
  honor_timestamps: flag.default(true),
  track_timestamps_staleness: flag.default(false),
  native_histogram_bucket_limit: count.default(0),
  native_histogram_min_bucket_factor: numeric(z.number().min(0)).default(0),
  ...formatKeys,
  metric_relabel_configs: relabelList,
  scrape_failure_log_file: z.string().min(1).optional(),
  ...limitKeys,
  ...sources,
  ...httpKeys,
});

const clusterKeys = z.strictObject({
  name: clusterId,
  system: z.enum(['auto', ...SYSTEMS.map(({ id }) => id)]).default('auto'),
  scheme: scheme.default('http'),
  election_timeout: positive.optional(),
  seeds: z.array(hostPort).min(1, 'name at least one seed').optional(),
  ...discoveryKeys,
  relabel_configs: relabelList,
  ...accessKeys,
  members: z
    .array(
      z.strictObject({
        node: z.string().min(1).optional(),
        address: hostPort,
        zone: z.string().optional(),
        host: z.string().optional(),
      }),
    )
    .min(1, 'name at least one member')
    .optional(),
});

const heartbeatKeys = z.strictObject({
  name: clusterId,
  interval: positive.default(1000),
  timeout: positive.optional(),
  pull: pullKeys.optional(),
  tcp: z.strictObject({}).nullable().optional(),
  push: z
    .strictObject({
      interval: positive.default(30_000),
      closed: flag.default(false),
      token: z
        .string()
        .min(1)
        .optional()
        .describe('The token itself, usually as `!env NAME`, in place of `token_file`.'),
      token_file: z.string().min(1).optional(),
    })
    .optional(),
  ...sources,
});

export const globalKeys = z.strictObject({
  scrape_interval: positive.default(60_000),
  scrape_timeout: positive.optional(),
  evaluation_interval: positive.default(60_000),
  external_labels: labels.default({}),
  ...formatKeys,
  query_log_file: z.string().min(1).optional(),
  scrape_failure_log_file: z.string().min(1).optional(),
  rule_query_offset: duration.default(0),
  ...limitKeys,
});

const retentionKeys = z.strictObject({
  time: duration.optional(),
  size: size.optional(),
  percentage: numeric(z.number().min(0).max(100)).optional(),
});

export const detectionKeys = z.strictObject({
  budget: numeric(z.number().positive()).default(1),
  suspect_at: numeric(z.number().positive()).default(3),
  max_silence: positive.default(30_000),
  tolerate: duration.default(0),
  preset: z.enum(['q-phi', 'phi-normal']).default('q-phi'),
});

export const rootKeys = z.strictObject({
  global: globalKeys.nullish(),
  scrape_configs: z.array(scrapeKeys).nullish(),
  scrape_classes: z.array(scrapeClassKeys).nullish(),
  scrape_config_files: z.array(z.string().min(1)).nullish(),
  clusters: z.array(clusterKeys).nullish(),
  heartbeats: z.array(heartbeatKeys).nullish(),
  detection: detectionKeys.nullish(),
  storage: z
    .strictObject({
      path: z.string().min(1).optional(),
      retention: retentionKeys.optional(),
      retention_5m: duration.optional(),
      retention_1h: duration.optional(),
      traces: z
        .strictObject({
          time: duration.optional(),
          size: size.optional(),
          max_per_second: numeric(z.number().positive()).optional(),
        })
        .optional(),
      logs: z.strictObject({ time: duration.optional(), size: size.optional() }).optional(),
      tsdb: z
        .strictObject({ retention: retentionKeys.optional(), out_of_order_time_window: duration.optional() })
        .optional(),
      max_series: numeric(z.int().min(1000)).optional(),
      exemplars: z.strictObject({ max_exemplars: numeric(z.int()).optional() }).optional(),
    })
    .nullish(),
  unblocked_addresses: z
    .array(
      z.string().refine((text) => parseSubnet(text) !== null, {
        error: 'is not an IP address or CIDR; write for example 169.254.7.7 or 169.254.0.0/16',
      }),
    )
    .nullish(),
  listen_push: z
    .strictObject({
      http: z.array(hostPort).default([]),
      grpc: z.array(hostPort).default([]),
      syslog: z.array(hostPort).default([]),
      /** Topics that contain spans or log lines. */
      kafka: z
        .array(
          z.strictObject({
            brokers: z.array(hostPort).min(1),
            topics: z.array(z.string().min(1)).min(1),
            group: z.string().min(1).default('quorate'),
          }),
        )
        .default([]),
    })
    .nullish(),
  forward: forwardKeys.nullish(),
  read_from: readFromKeys.nullish(),
  auth: authKeys.nullish(),
  embed: z
    .strictObject({ allowed_origins: z.array(origin).default([]), allow_unsigned: flag.default(false) })
    .nullish(),
  alerting: alertingKeys.nullish(),
  rule_files: z.array(z.string().min(1)).nullish(),
  objectives: objectiveKeys.nullish(),
  remote_write: remoteWriteKeys.nullish(),
  remote_read: remoteReadKeys.nullish(),
  otlp: otlpKeys.nullish(),
  notify: notifyKeys.nullish(),
  alertmanager_config_file: z
    .string()
    .min(1)
    .optional()
    .describe('An alertmanager.yml to use in place of notify, relative to this file'),
  watchdogs: watchdogKeys.nullish(),
  self: z
    .strictObject({
      external_url: z.url().optional(),
      name: z.string().min(1).max(63).optional(),
      canary: z.array(hostPort).optional(),
      /** Where to report regularly that alerting works, and how often. */
      heartbeat: z
        .strictObject({ url: z.url({ protocol: /^https?$/ }), interval: positive.default(60_000) })
        .optional(),
      scrape_targets_as_nodes: flag.default(true),
    })
    .nullish(),
});

/** A file of `scrape_config_files`. */
export const scrapeFileKeys = rootKeys.pick({ scrape_configs: true });

/** Service discovery that isn't supported yet. */
const FOREIGN_SD = [
  'aws_sd_configs',
  'azure_sd_configs',
  'digitalocean_sd_configs',
  'dockerswarm_sd_configs',
  'ec2_sd_configs',
  'eureka_sd_configs',
  'gce_sd_configs',
  'hetzner_sd_configs',
  'ionos_sd_configs',
  'kuma_sd_configs',
  'lightsail_sd_configs',
  'linode_sd_configs',
  'marathon_sd_configs',
  'nerve_sd_configs',
  'nomad_sd_configs',
  'oci_sd_configs',
  'openstack_sd_configs',
  'outscale_sd_configs',
  'ovhcloud_sd_configs',
  'puppetdb_sd_configs',
  'scaleway_sd_configs',
  'serverset_sd_configs',
  'stackit_sd_configs',
  'triton_sd_configs',
  'uyuni_sd_configs',
  'vultr_sd_configs',
];

/** Of every HTTP client. Requests use HTTP/1.1 in any case. */
const HTTP_INERT = ['enable_http2'];

/** The keys without effect in the `*_sd_configs` of a list of jobs. */
const discoveryInert = (jobs: string): Record<string, readonly string[]> => ({
  ...Object.fromEntries(
    DISCOVERY_KINDS.filter(({ hasAccess }) => hasAccess).map(({ key }) => [`${jobs}.*.${key}.*`, HTTP_INERT]),
  ),
  // The client library of Kubernetes makes its own requests.
  [`${jobs}.*.kubernetes_sd_configs.*`]: [
    ...HTTP_INERT,
    'oauth2',
    'http_headers',
    'follow_redirects',
    'proxy_connect_header',
  ],
  [`${jobs}.*.kubernetes_sd_configs.*.tls_config`]: ['min_version', 'max_version'],
});

/**
 * Prometheus keys that are accepted but have no effect yet, with one warning each. Keyed by path, where `*` stands
 * for any index (Prometheus documentation, "Configuration").
 */
export const INERT: Readonly<Record<string, readonly string[]>> = {
  // `runtime` sets Go's garbage collector and log levels, which don't exist here.
  '': ['tracing', 'runtime'],
  // Prometheus only reads them with its experimental feature `query-cost`.
  global: ['query_max_series', 'query_max_samples_read', 'query_max_duration'],
  // Our blocks are encoded in another way, and series that have ended leave memory by themselves.
  'storage.tsdb': ['chunk_encoding', 'stale_series_compaction_threshold'],
  // The last one is a misspelling of `fallback_scrape_protocol` that a release accepted.
  'scrape_configs.*': [...FOREIGN_SD, ...HTTP_INERT, 'scrape_fallback_protocol'],
  // The rest concerns the sign-in of three cloud providers.
  'remote_write.*': [
    'convert_nhcb_to_classic',
    'round_robin_dns',
    'failed_request_logging',
    'sigv4',
    'azuread',
    'google_iam',
    ...HTTP_INERT,
  ],
  // Batches are read from the store when they are sent, so that none wait in memory.
  'remote_write.*.queue_config': ['capacity'],
  'remote_read.*': ['chunked_read_limit', ...HTTP_INERT],
  'alerting.alertmanagers.*': [...FOREIGN_SD, 'sigv4', ...HTTP_INERT],
  'heartbeats.*.pull': HTTP_INERT,
  'forward.traces.*': HTTP_INERT,
  'forward.logs.*': HTTP_INERT,
  'read_from.traces.*': HTTP_INERT,
  'read_from.logs.*': HTTP_INERT,
  ...discoveryInert('scrape_configs'),
  ...discoveryInert('heartbeats'),
  ...discoveryInert('alerting.alertmanagers'),
};
