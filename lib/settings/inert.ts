import { DISCOVERY_KINDS } from '#lib/discovery/registry.ts';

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
  'scrape_configs.*': [...FOREIGN_SD, ...HTTP_INERT],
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
  hub: HTTP_INERT,
  'forward.traces.*': HTTP_INERT,
  'forward.logs.*': HTTP_INERT,
  'read_from.metrics.*': HTTP_INERT,
  'read_from.traces.*': HTTP_INERT,
  'read_from.logs.*': HTTP_INERT,
  ...discoveryInert('scrape_configs'),
  ...discoveryInert('heartbeats'),
  ...discoveryInert('alerting.alertmanagers'),
};
