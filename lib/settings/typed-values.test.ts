import assert from 'node:assert/strict';
import { test } from 'node:test';

import { flagSettings } from '#lib/config/flag-settings.ts';
import { problemText } from '#lib/config/problem.ts';

import { loadConfig } from './load.ts';

const started = (text: string) => {
  const loaded = loadConfig(text, 'q.yml');
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.problems.map(problemText).join('\n'));
  const warnings = loaded.warnings.map((each) => `${each.failsCheck ? 'fails ' : ''}${problemText(each)}`);
  return { config: loaded.config, warnings };
};
const calm = (text: string) => {
  const { config, warnings } = started(text);
  assert.deepEqual(warnings, [], text);
  return config;
};
const refusal = (text: string): string => {
  const loaded = loadConfig(text, 'q.yml');
  assert.ok(!loaded.ok, text);
  return loaded.problems.map(problemText).join('\n');
};

const override = (alert: string, setting: string): string =>
  `rule_overrides:\n  - alert: ${alert}\n    ${setting}`;
const retention = (setting: string): string => `storage:\n  retention:\n    ${setting}`;
const objective = (target: string): string =>
  `objectives:\n  - name: a\n    indicator: { kind: nodes }\n    target: ${target}`;
const GIB = 2 ** 30;

test('durations, sizes, shares and counts are read as people type them', () => {
  for (const [text, ms] of Object.entries({
    '5 min': 300_000,
    '1,5 min': 90_000,
    '1.5h': 5_400_000,
    '"2m "': 120_000,
    '1h 30m': 5_400_000,
  }))
    assert.equal(calm(override('NodeDown', `for: ${text}`)).ruleOverrides[0]?.forMs, ms, text);
  for (const text of ['1.5GB', '1.5 GB', '1,5 GB', '1.5gb', '1.5 GiB', '1GB512MB', '1 536 MB', '1610612736'])
    assert.equal(calm(retention(`size: ${text}`)).storage.maxBytes, 1.5 * GIB, text);
  for (const text of ['90', '90%', '90 %', '90,0\u00a0%'])
    assert.equal(calm(retention(`percentage: ${text}`)).storage.maxPercentage, 90, text);
  for (const text of ['99.95', '99.950', '99,95 %'])
    assert.equal(calm(objective(text)).objectives[0]?.targetPercent, 99.95, text);
  for (const text of ['200000', '200_000', '200 000', '200k', '2e5'])
    assert.equal(calm(`storage:\n  max_series: ${text}`).storage.maxSeries, 200_000, text);
  assert.equal(calm(retention('time: 1 year')).storage.samplesMs, 365 * 86_400_000);
});

test('what has no clear meaning is refused', () => {
  for (const text of ['30', '5 M', '-5 min', '0.2ms', '1 month'])
    assert.match(refusal(override('NodeDown', `for: ${text}`)), /^q.yml:3:5: .*isn’t a valid duration/, text);
  for (const text of ['10 Gb', '10G', '-1 GB'])
    assert.match(refusal(retention(`size: ${text}`)), /isn’t a valid size/, text);
  assert.match(refusal(override('NodeDown', 'for: 1.000 ms')), /is ambiguous; write 1000 ms or 1 ms$/);
  assert.match(refusal(retention('size: 1,500 MB')), /is ambiguous; write 1500 MB or 1.5 MB$/);
  assert.match(refusal('storage:\n  max_series: 200.000'), /is ambiguous; write 200000 or 200$/);
});

test('an ambiguous threshold is refused', () => {
  for (const [alert, text, advice] of [
    ['CertificateExpiring', '30', '30s or 30d'],
    ['etcdHighFsyncDurations', '250', '250s or 250ms'],
    ['etcdHighFsyncDurations', '1.000 ms', '1000 ms or 1 ms'],
    ['ZooKeeperOutstandingRequests', '1.000', '1000 or 1'],
    ['ServiceFailing', '1', '100% or 1%'],
  ] as const)
    assert.match(
      refusal(override(alert, `threshold: ${text}`)),
      new RegExp(`^q.yml:3:5: .* is ambiguous; write ${advice}$`),
    );
});

test('a clear threshold gets no warning', () => {
  for (const [alert, text, value] of [
    ['CertificateExpiring', '604800', 604_800],
    ['CertificateExpiring', '30s', 30],
    ['ConsumerGroupBehind', '300', 300],
    ['MemberClockSkewed', '10', 10],
    ['etcdHighFsyncDurations', '0.250', 0.25],
    ['etcdDatabaseQuotaLowSpace', '0.9', 0.9],
    ['etcdDatabaseQuotaLowSpace', '92,5 %', 0.925],
    ['etcdDatabaseQuotaLowSpace', '90', 0.9],
    ['CockroachDBStoreDiskLow', '10', 0.1],
    ['ServiceFailing', '2.5', 0.025],
    ['ServiceFailing', '0.6', 0.6],
    ['ConsumerGroupBehind', '60', 60],
    ['MembersMissing', '1', 1],
  ] as const)
    assert.equal(calm(override(alert, `threshold: ${text}`)).ruleOverrides[0]?.threshold, value);
});

test('a threshold that turns its alert off fails the check, and still starts', () => {
  for (const text of ['150', '150%'])
    assert.match(
      started(override('etcdDatabaseQuotaLowSpace', `threshold: ${text}`)).warnings.at(-1) ?? '',
      /^fails q.yml:3:5: this threshold turns etcdDatabaseQuotaLowSpace off. The value can never be above/,
    );
});

test('other ambiguous values are refused', () => {
  for (const [text, advice] of [
    ['global: { sample_limit: 10.000 }', '10000 or 10'],
    [retention('size: 10'), 'for example 10MB or 10GB'],
    [retention('size: 1.500GB'), '1500GB or 1.5GB'],
    [retention('percentage: 0.8'), '0.8% or 80%'],
    [objective('0.999'), '0.999% or 99.9%'],
  ] as const)
    assert.equal(refusal(text).split('write ')[1], advice);
  assert.throws(() => flagSettings({ QUORATE_RETENTION_SIZE: '10' }), /retention.size 10 has no unit/);
});

test('a value that a comma cuts short is named, without its rest', () => {
  const job = (settings: string): string => `heartbeats: [{ name: a, push: {}, ${settings} }]`;
  const comma = (key: string): RegExp =>
    new RegExp(`q.yml:1:\\d+: inside { }, a comma ends the value of ${key},`);
  const { config, warnings } = started(job('title: Rack A, slot 2'));
  assert.deepEqual([config.heartbeats.length, warnings.length], [1, 1]);
  assert.match(warnings.join(), comma('title'));
  assert.match(warnings.join(), /^fails (?!.*slot)/);
  for (const text of ['92,5 %', '1,5 min'])
    assert.match(
      started(`rule_overrides: [{ alert: RedisReplicationLag, threshold: ${text} }]`).warnings.join(),
      comma('threshold'),
    );
  assert.match(refusal(job('interval: 1,5 min')), comma('interval'));
  assert.match(
    started('global: { external_labels: { env:prod } }').warnings.join(),
    /add a space after its colon/,
  );
  calm(job('title: "Rack A, slot 2"'));
  calm('heartbeats: [{ name: a, tcp, timeout: , static_configs: [{ targets: ["a:1"] }] }]');
});

test('an unknown key is named even without a value', () => {
  assert.deepEqual(started('global:\n  scrape_intervl:\nclusterz:').warnings, [
    'q.yml:2:3: unknown key scrape_intervl in global; remove it or correct the spelling',
    'q.yml:3:1: unknown key clusterz; remove it or correct the spelling',
  ]);
  calm('global:\n  scrape_interval:\n  external_labels:\n    any:\nrule_files:\ntracing:');
  started('tracing:\n  constructor:\n    keys:');
  assert.match(refusal('valueOf:\n  a:'), /unknown key valueOf/);
  assert.equal(typeof Object.keys, 'function');
});

test('spaces around a pasted target are ignored', () => {
  const job = (target: string): string =>
    `scrape_configs: [{ job_name: a, static_configs: [{ targets: ["${target}"] }] }]`;
  assert.deepEqual(calm(job(' a:9100\u00a0')).scrapes, calm(job('a:9100')).scrapes);
});

test('the other files of a Prometheus setup are recognized', () => {
  assert.match(
    refusal('modules:\n  http_2xx:\n    prober: http'),
    /^q.yml:1:1: .* of the blackbox exporter.*heartbeats/,
  );
  assert.match(refusal('groups: [{ name: a, rules: [] }]'), /this is a rule file; name it in rule_files/);
  assert.match(refusal('- targets: ["a:1"]'), /this is a list of targets; name it in file_sd_configs/);
  assert.match(refusal('modules:\n  if_mib:\n    walk: [1]'), /unknown key modules/);
});
