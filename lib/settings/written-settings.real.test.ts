import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { skipWithout } from '#bench/harness/program.ts';
import { problemText } from '#lib/config/problem.ts';
import type { ScrapeJob } from '#lib/metrics/config/scrape-jobs.ts';

import type { Config } from './config.ts';
import { loadConfig } from './load.ts';
import { configStatusOf } from './status.ts';

/** Settings of a `prometheus.yml` that can be written in several ways (Prometheus documentation, "Configuration"). */

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-settings-'));
after(() => rmSync(folder, { recursive: true }));
writeFileSync(path.join(folder, 'secret'), '  hush hush\n');
writeFileSync(path.join(folder, 'token'), 'a1');

const load = (text: string): Config => {
  const loaded = loadConfig(text, path.join(folder, 'q.yml'));
  return loaded.ok ? loaded.config : assert.fail(loaded.problems.map(problemText).join('\n'));
};
const jobWith = (settings: string): string => `scrape_configs:\n  - job_name: a\n    ${settings}\n`;
const scrapeOf = (settings: string): ScrapeJob => load(jobWith(settings)).scrapes[0] ?? assert.fail(settings);

const MIB = 1024 ** 2;
const WRITTEN: readonly (readonly [settings: string, meaning: Partial<Record<keyof ScrapeJob, unknown>>])[] =
  [
    ['scrape_interval: 1h30m', { intervalMs: 5_400_000, timeoutMs: 10_000 }],
    ['scrape_interval: 1d12h', { intervalMs: 129_600_000 }],
    ['scrape_interval: 5s', { intervalMs: 5000, timeoutMs: 5000 }],
    ['scrape_interval: 1500ms', { intervalMs: 1500, timeoutMs: 1500 }],
    ['metrics_path: stats/prometheus', { path: '/stats/prometheus' }],
    [
      'params: { module: [http_2xx], level: [1, 2.50] }',
      { params: { module: ['http_2xx'], level: ['1', '2.50'] } },
    ],
    ['honor_labels: yes', { honorLabels: true }],
    ['honor_timestamps: off', { honorTimestamps: false }],
    ['body_size_limit: 1.5GiB', { limits: { bodyBytes: 1536 * MIB } }],
    ['body_size_limit: 10MB', { limits: { bodyBytes: 10 * MIB } }],
    ['sample_limit: 0', { limits: { samples: 1_000_000 } }],
    [
      'static_configs: [{ targets: ["[::1]:9100", db.example] }]',
      { groups: [{ targets: ['[::1]:9100', 'db.example'] }] },
    ],
    ['static_configs: [{ targets: [a], labels: { empty: } }]', { groups: [{ targets: ['a'], labels: {} }] }],
    [
      'relabel_configs: [{ action: Keep, source_labels: [a] }]',
      { relabel: [{ action: 'keep', regex: '(.*)' }] },
    ],
    [
      'relabel_configs: [{ source_labels: [a, b], target_label: c }]',
      { relabel: [{ separator: ';', replacement: '$1' }] },
    ],
  ];

test('a setting means the same, however it is written', () => {
  for (const [settings, meaning] of WRITTEN)
    assert.partialDeepStrictEqual(scrapeOf(settings), meaning, settings);
});

const skip = skipWithout('promtool');

test('Prometheus accepts each of these ways', { skip }, () => {
  const file = path.join(folder, 'prometheus.yml');
  const jobs = WRITTEN.map(([settings], i) => `  - job_name: job-${i}\n    ${settings}\n`);
  writeFileSync(file, `scrape_configs:\n${jobs.join('')}`);
  const { status, stdout, stderr } = spawnSync('promtool', ['check', 'config', file], { encoding: 'utf8' });
  assert.equal(status, 0, stdout + stderr);
});

test('a job has the limits and times of the global block, unless it has its own', () => {
  const { scrapes } = load(`
global: { scrape_interval: 30s, scrape_timeout: 20s, sample_limit: 7, label_limit: 8, keep_dropped_targets: 3 }
scrape_configs:
  - { job_name: same }
  - { job_name: own, scrape_interval: 15s, sample_limit: 9, keep_dropped_targets: 4 }
`);
  assert.deepEqual(
    scrapes.map(({ intervalMs, timeoutMs, limits, keepDropped }) => [
      intervalMs,
      timeoutMs,
      limits.samples,
      limits.labels,
      keepDropped,
    ]),
    [
      [30_000, 20_000, 7, 8, 3],
      [15_000, 15_000, 9, 8, 4],
    ],
  );
});

test('the formats of a job are its own, those of the global block, or Prometheus’s', () => {
  const { scrapes } = load(`
global: { scrape_protocols: [PrometheusText0.0.4], metric_name_escaping_scheme: dots, extra_scrape_metrics: true }
scrape_configs:
  - { job_name: same }
  - job_name: own
    scrape_protocols: [OpenMetricsText1.0.0, PrometheusProto]
    metric_name_validation_scheme: legacy
    extra_scrape_metrics: false
    track_timestamps_staleness: true
    fallback_scrape_protocol: OpenMetricsText0.0.1
`);
  const [same, own] = scrapes.map(({ exposition }) => exposition);
  assert.partialDeepStrictEqual(same, {
    protocols: ['PrometheusText0.0.4'],
    escaping: 'dots',
    hasLegacyNames: false,
    reportsLimits: true,
    tracksTimestamps: false,
    fallbackProtocol: null,
  });
  assert.partialDeepStrictEqual(own, {
    protocols: ['OpenMetricsText1.0.0', 'PrometheusProto'],
    escaping: 'underscores',
    hasLegacyNames: true,
    reportsLimits: false,
    tracksTimestamps: true,
    fallbackProtocol: 'OpenMetricsText0.0.1',
  });
  assert.deepEqual(scrapeOf('scheme: http').exposition.protocols, [
    'OpenMetricsText1.0.0',
    'OpenMetricsText0.0.1',
    'PrometheusText1.0.0',
    'PrometheusText0.0.4',
  ]);
  for (const [settings, problem] of [
    ['scrape_protocols: []', /name at least one format/],
    ['scrape_protocols: [PrometheusProto, PrometheusProto]', /names a format twice/],
    [
      'metric_name_validation_scheme: legacy\n    metric_name_escaping_scheme: allow-utf-8',
      /needs metric_name_validation_scheme: utf8/,
    ],
  ] as const) {
    const loaded = loadConfig(jobWith(settings), null);
    assert.match(loaded.ok ? 'accepted' : loaded.problems.map(problemText).join(), problem, settings);
  }
});

test('the lowest growth factor of buckets limits the resolution of native histograms as documented', () => {
  for (const [factor, schema] of [
    [1e9, -4],
    [65536, -4],
    [256, -3],
    [16, -2],
    [4, -1],
    [3, -1],
    [2, 0],
    [1.4, 1],
    [1.1, 2],
    [1.09, 3],
    [1.04, 4],
    [1.02, 5],
    [1.01, 6],
    [1.005, 7],
    [1.002, 8],
    [0, 8],
  ]) {
    const { exposition } = scrapeOf(`native_histogram_min_bucket_factor: ${factor}`);
    assert.ok(exposition.histograms.maxSchema === schema, String(factor));
  }
});

test('a job that can’t be scraped as written is rejected at its place', () => {
  for (const [settings, problem] of [
    [
      'scrape_interval: 5s\n    scrape_timeout: 6s',
      /:4:\d+: scrape_timeout 6s is longer than scrape_interval 5s of job a/,
    ],
    ['static_configs:\n      - targets: [ok:1, "http://a:1/x"]', /:4:\d+: .*targets/],
  ] as const) {
    const loaded = loadConfig(jobWith(settings), path.join(folder, 'q.yml'));
    assert.match(loaded.ok ? 'accepted' : loaded.problems.map(problemText).join('\n'), problem);
  }
  // Relabeling can turn anything into an address.
  const relabeled =
    'static_configs: [{ targets: ["http://a:1/x"] }]\n    relabel_configs: [{ target_label: __address__, replacement: "b:1" }]';
  assert.deepEqual(scrapeOf(relabeled).groups[0]?.targets, ['http://a:1/x']);
});

test('settings that jobs have in common can be written once, with an anchor', () => {
  const { scrapes } = load(`
scrape_configs:
  - &base { job_name: one, scheme: https, scrape_interval: 5s }
  - { <<: *base, job_name: two, scrape_interval: 10s }
`);
  assert.deepEqual(
    scrapes.map(({ name, scheme, intervalMs }) => [name, scheme, intervalMs]),
    [
      ['one', 'https', 5000],
      ['two', 'https', 10_000],
    ],
  );
});

test('credentials are sent in the same header, wherever they are written', () => {
  for (const [settings, header] of [
    ['basic_auth: { username: ann, password: "a:b" }', `Basic ${btoa('ann:a:b')}`],
    ['basic_auth: { username: ann }', `Basic ${btoa('ann:')}`],
    ['basic_auth: { username: ann, password_file: secret }', `Basic ${btoa('ann:hush hush')}`],
    ['basic_auth: { username_file: secret, password: b }', `Basic ${btoa('hush hush:b')}`],
    ['authorization: { credentials: t }', 'Bearer t'],
    ['authorization: { type: Token, credentials_file: secret }', 'Token hush hush'],
    ['bearer_token: t', 'Bearer t'],
    ['bearer_token_file: secret', 'Bearer hush hush'],
    ['scheme: http', null],
  ] as const)
    assert.equal(scrapeOf(settings).access.authorization, header, settings);
});

test('a heartbeat job has its own patience, and takes more than status 200 if it says so', () => {
  const jobs = load(`
heartbeats:
  - { name: hasty, interval: 200ms, static_configs: [{ targets: [a] }] }
  - { name: calm, interval: 5s, pull: { path: /up, status: [200, 429] }, static_configs: [{ targets: [a] }] }
  - name: port
    tcp:
    timeout: 3s
    static_configs: [{ targets: [a] }]
  - { name: pushed, push: { interval: 1m, closed: true } }
`).heartbeats;
  const access = {
    authorization: null,
    tls: null,
    http: { followRedirects: true, headers: {}, proxy: null, oauth2: null },
  };
  assert.deepEqual(
    jobs.map(({ name, timeoutMs, pull, push }) => [name, timeoutMs, pull, push]),
    [
      ['hasty', 10_000, { kind: 'http', scheme: 'http', path: '/', status: [], access }, null],
      ['calm', 10_000, { kind: 'http', scheme: 'http', path: '/up', status: [200, 429], access }, null],
      ['port', 3000, { kind: 'tcp' }, null],
      ['pushed', 10_000, null, { intervalMs: 60_000, closed: true, tokenHash: null }],
    ],
  );
});

test('the status of the configuration includes targets from the UI, and warns only of what the file says', () => {
  const given = load('heartbeats: [{ name: open, push: {} }]\n');
  const added = load(`
clusters: [{ name: kv, seeds: ["10.0.0.1:2379"] }]
heartbeats: [{ name: open, push: {} }, { name: closed, push: { token_file: token } }, { name: ui, push: {} }]
self: { external_url: "https://quorate.example" }
embed: { allowed_origins: ["https://wiki.example"] }
`);
  const manager = {
    current: () => given,
    discovered: () => ({ heartbeats: [], scrapes: [], errors: [] }),
    status: () => ({
      loadedAt: 5,
      error: null,
      rejectedAt: null,
      file: 'q.yml',
      warnings: ['q.yml:1:1: old'],
    }),
    text: () => '',
    reload: async () => undefined,
    follow: () => undefined,
  };
  const { pushJobs, ...status } = configStatusOf(
    manager,
    added,
    { listen: '0.0.0.0:9320', isInsecure: false },
    '/data',
  );
  assert.deepEqual(status, {
    ...manager.status(),
    warnings: [
      'q.yml:1:1: old',
      'heartbeat job open takes pushes from other machines only with an API token; give its push a token_file or trusted_networks',
    ],
    configured: true,
    externalUrl: 'https://quorate.example',
    allowedOrigins: ['https://wiki.example'],
    allowUnsigned: false,
    trustedProxies: [],
    alertmanagers: [],
    scrapeJobs: added.scrapes.map(({ name }) => name).toSorted(),
    retention: added.storage,
    metricStore: null,
    listen: '0.0.0.0:9320',
    dataFolder: '/data',
  });
  assert.deepEqual(
    pushJobs.map(({ name, tokenHash }) => [name, tokenHash?.length]),
    [
      ['open', undefined],
      ['closed', 64],
      ['ui', undefined],
    ],
  );
  assert.equal(
    configStatusOf(manager, load(''), { listen: '127.0.0.1:9320', isInsecure: false }, '/data').configured,
    false,
  );
});

test('write_check takes any spelling of a flag', () => {
  const intervals = ['True', 'yes', '{}', '', 'OFF', 'false'].map(
    (value) =>
      load(`clusters:\n  - name: a\n    system: etcd\n    seeds: [a:1]\n    write_check: ${value}\n`)
        .clusters[0]?.writeCheck?.intervalMs,
  );
  assert.deepEqual(intervals, [5000, 5000, 5000, 5000, undefined, undefined]);
});
