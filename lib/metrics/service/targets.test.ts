import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { stepsOfPool, targetsOf } from './targets.ts';

const configOf = (jobs: string) => {
  const loaded = loadConfig(`scrape_configs:\n${jobs}`, 'prometheus.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config;
};

/** The pattern of the blackbox exporter's documentation: targets become a parameter of the exporter's URL. */
test('a target that isn’t an address can become a parameter', () => {
  const { active, dropped } = targetsOf(
    configOf(`
  - job_name: blackbox
    metrics_path: /probe
    params: { module: [http_2xx] }
    static_configs: [{ targets: ["https://example.com/?a=b", "http://example.com:8080"] }]
    relabel_configs:
      - { source_labels: [__address__], target_label: __param_target }
      - { source_labels: [__param_target], target_label: instance }
      - { target_label: __address__, replacement: "127.0.0.1:9115" }
`),
    new Map(),
  );
  assert.deepEqual(
    active.map(({ url, labels }) => [url, labels]),
    [
      [
        'http://127.0.0.1:9115/probe?module=http_2xx&target=https%3A%2F%2Fexample.com%2F%3Fa%3Db',
        { instance: 'https://example.com/?a=b', job: 'blackbox' },
      ],
      [
        'http://127.0.0.1:9115/probe?module=http_2xx&target=http%3A%2F%2Fexample.com%3A8080',
        { instance: 'http://example.com:8080', job: 'blackbox' },
      ],
    ],
  );
  assert.deepEqual(dropped, { targets: [], counts: { blackbox: 0 } });
});

test('relabeling can choose targets, scheme, path and interval', () => {
  const config = configOf(`
  - job_name: nodes
    scrape_interval: 1m
    relabel_configs:
      - { source_labels: [__meta_role], regex: worker, action: keep }
      - { source_labels: [__meta_scheme], regex: (.+), target_label: __scheme__ }
      - { source_labels: [__meta_path], regex: (.+), target_label: __metrics_path__ }
      - { source_labels: [__meta_every], regex: (.+), target_label: __scrape_interval__ }
`);
  const groups = [
    { targets: ['a:1'], labels: { __meta_role: 'worker', __meta_scheme: 'https', zone: 'z' } },
    { targets: ['b:1'], labels: { __meta_role: 'worker', __meta_path: '/m', __meta_every: '15s' } },
    { targets: ['c:1'], labels: { __meta_role: 'manager' } },
    { targets: ['d:1'], labels: { __meta_role: 'worker', __meta_every: '5s' } },
    { targets: ['e:99999'], labels: { __meta_role: 'worker' } },
  ];
  const { active, dropped } = targetsOf(config, new Map([['nodes', groups]]));
  assert.deepEqual(
    active.map(({ url, intervalMs, labels }) => [url, intervalMs, labels]),
    [
      ['https://a:1/metrics', 60_000, { instance: 'a:1', job: 'nodes', zone: 'z' }],
      ['http://b:1/m', 15_000, { instance: 'b:1', job: 'nodes' }],
    ],
  );
  assert.deepEqual(
    dropped.targets.map(({ discoveredLabels, error }) => [discoveredLabels.__address__, error]),
    [
      ['c:1', null],
      ['d:1', 'its scrape timeout is longer than its scrape interval'],
      ['e:99999', 'e:99999: port 99999 is not between 1 and 65535; correct the port'],
    ],
  );
  const [, , rule] = stepsOfPool(config, 'nodes', groups[1]?.labels ?? {}) ?? [];
  assert.deepEqual([rule?.rule.targetLabel, rule?.labels.__metrics_path__], ['__metrics_path__', '/m']);
  assert.equal(stepsOfPool(config, 'other', {}), null);
});

test('keep_dropped_targets limits the list, not the count', () => {
  const config = configOf(`
  - job_name: a
    keep_dropped_targets: 1
    static_configs: [{ targets: ["a:1", "b:1", "c:1"] }]
    relabel_configs: [{ action: drop }]
`);
  const { dropped } = targetsOf(config, new Map());
  assert.deepEqual([dropped.targets.length, dropped.counts], [1, { a: 3 }]);
});

/** What is wrong with a target is shown beside it. */
for (const [label, value, error] of [
  ['__address__', '', /^relabeling left no __address__$/],
  ['__address__', 'http://a:1/metrics', /^"http:\/\/a:1\/metrics" is not an address; write host:port/],
  ['__scheme__', 'ftp', /^__scheme__ is "ftp", not http or https$/],
  ['__scrape_interval__', 'soon', /^__scrape_interval__ is "soon", which isn’t a duration above 0$/],
  ['__scrape_interval__', '0s', /^__scrape_interval__ is "0s"/],
  ['__scrape_timeout__', '', /^__scrape_timeout__ is ""/],
  ['__scrape_timeout__', '2m', /timeout is longer than its scrape interval$/],
  ['__scrape_native_histograms__', 'maybe', /^__scrape_native_histograms__ is "maybe", not true or false$/],
] as const)
  test(`a target with ${label}="${value}" is not scraped, and the others are`, () => {
    const { active, dropped } = targetsOf(
      configOf(`
  - job_name: a
    scrape_interval: 1m
    static_configs: [{ targets: ["a:1", "b:1"] }]
    relabel_configs:
      - { source_labels: [__address__], regex: a:1, target_label: ${label}, replacement: "${value}" }
`),
      new Map(),
    );
    assert.deepEqual(
      active.map(({ url }) => url),
      ['http://b:1/metrics'],
    );
    assert.match(dropped.targets[0]?.error ?? 'no error', error);
  });

test('relabeling decides which histograms of a target are read', () => {
  const { active } = targetsOf(
    configOf(`
  - job_name: a
    always_scrape_classic_histograms: true
    static_configs: [{ targets: ["a:1", "b:1"] }]
    relabel_configs:
      - { source_labels: [__address__], regex: a:1, target_label: __scrape_native_histograms__, replacement: "true" }
`),
    new Map(),
  );
  assert.deepEqual(
    active.map(({ exposition: { histograms } }) => [histograms.readsNative, histograms.keepsClassic]),
    [
      [true, true],
      [false, true],
    ],
  );
});

test('secrets in the path and the parameters of a job are used, but not shown', () => {
  const job = `
  - job_name: a
    metrics_path: /m?key=hunter2
    params: { token: [hunter2], module: [http] }
    static_configs: [{ targets: ["a:1", "b:1"] }]
    relabel_configs: [{ action: drop, source_labels: [__address__], regex: b.* }]
`;
  const { active, dropped } = targetsOf(configOf(job), new Map());
  assert.deepEqual(
    active.map(({ url }) => url),
    ['http://a:1/m?key=hunter2&token=hunter2&module=http'],
  );
  for (const { discoveredLabels } of [...active, ...dropped.targets]) {
    assert.equal(discoveredLabels.__metrics_path__, '/m?key=<secret>');
    assert.equal(discoveredLabels.__param_token, '<secret>');
    assert.equal(discoveredLabels.__param_module, 'http');
  }
});

test('what discovery found about a target takes precedence over its job', () => {
  const config = configOf('  - { job_name: a, scheme: https, metrics_path: /job, params: { q: [job] } }');
  const labels = {
    job: 'found',
    __scheme__: 'http',
    __metrics_path__: '/found',
    __param_q: 'found',
    empty: '',
  };
  const { active } = targetsOf(config, new Map([['a', [{ targets: ['a:1'], labels }]]]));
  assert.deepEqual(
    active.map((target) => [target.job, target.url, target.labels]),
    [['a', 'http://a:1/found?q=found', { job: 'found', instance: 'a:1' }]],
  );
});

test('relabeling replaces the first value of a parameter, and can’t remove it', () => {
  const urlOf = (rule: string): string | undefined =>
    targetsOf(
      configOf(`
  - job_name: a
    params: { module: [x, y] }
    static_configs: [{ targets: ["a:1"] }]
    relabel_configs: [${rule}]
`),
      new Map(),
    ).active[0]?.url;
  const replaced = '{ target_label: __param_module, replacement: z }';
  assert.equal(urlOf(replaced), 'http://a:1/metrics?module=z&module=y');
  assert.equal(urlOf('{ action: labeldrop, regex: __param_module }'), 'http://a:1/metrics?module=x&module=y');
});

test('a job with more targets than its limit fails as a whole, as in Prometheus', () => {
  const config = configOf(`
  - { job_name: few, target_limit: 2, static_configs: [{ targets: ["a:1", "b:1"] }] }
  - { job_name: many, target_limit: 1, static_configs: [{ targets: ["a:1", "b:1"] }] }
`);
  const text = 'target_limit exceeded (number of targets: 2, limit: 1)';
  assert.deepEqual(
    targetsOf(config, new Map()).active.map(({ refusal }) => refusal),
    [null, null, text, text],
  );
});
