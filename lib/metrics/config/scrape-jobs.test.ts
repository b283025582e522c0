import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import type { ScrapeJob } from './scrape-jobs.ts';

const load = (job: object, global: object = {}) =>
  loadConfig(JSON.stringify({ global, scrape_configs: [{ job_name: 'a', ...job }] }), null);
const jobOf = (job: object, global: object = {}): ScrapeJob => {
  const loaded = load(job, global);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config.scrapes[0] ?? assert.fail();
};

test('a job without settings has the documented defaults', () => {
  const job = jobOf({});
  assert.deepEqual(
    [
      job.intervalMs,
      job.timeoutMs,
      job.scheme,
      job.path,
      job.honorLabels,
      job.honorTimestamps,
      job.compression,
    ],
    [60_000, 10_000, 'http', '/metrics', false, true, true],
  );
  assert.deepEqual([job.targetLimit, job.keepDropped, job.failureLog], [0, 0, null]);
});

test('a job’s own interval and limits win over the global ones, and zero stands for those', () => {
  const global = { scrape_interval: '30s', scrape_timeout: '20s', sample_limit: 7, target_limit: 3 };
  const inherited = jobOf({ sample_limit: 0 }, global);
  assert.deepEqual(
    [inherited.intervalMs, inherited.timeoutMs, inherited.limits.samples, inherited.targetLimit],
    [30_000, 20_000, 7, 3],
  );
  const own = jobOf({ scrape_interval: '5s', sample_limit: 9, body_size_limit: '1KB' }, global);
  assert.deepEqual(
    [own.intervalMs, own.timeoutMs, own.limits.samples, own.limits.bodyBytes],
    [5000, 5000, 9, 1024],
    'an inherited timeout is never longer than the interval',
  );
  const wrong = load({ scrape_interval: '5s', scrape_timeout: '6s' });
  assert.ok(!wrong.ok);
  assert.match(
    wrong.problems[0]?.message ?? '',
    /scrape_timeout 6s is longer than scrape_interval 5s of job a/,
  );
  assert.equal(jobOf({ scrape_interval: '1m' }, { scrape_interval: '5s' }).timeoutMs, 5000);
});

test('a global timeout can’t be longer than the interval, and both have defaults', () => {
  assert.equal(load({}, { scrape_timeout: '1m' }).ok, true);
  const tooLong = load({}, { scrape_timeout: '61s' });
  assert.ok(!tooLong.ok);
  assert.match(tooLong.problems[0]?.message ?? '', /scrape_timeout is longer than scrape_interval/);
});

test('the factor between buckets limits the resolution of histograms', () => {
  for (const [factor, schema] of [
    [0, 8],
    [1.0027, 8],
    [1.1, 2],
    [1.5, 0],
    [2, 0],
    [2.1, -1],
    [4, -1],
    [65_536, -4],
    [1e9, -4],
  ] as const) {
    const { maxSchema } = jobOf({ native_histogram_min_bucket_factor: factor }).exposition.histograms;
    assert.ok(maxSchema === schema, `${factor}: ${maxSchema}`);
    if (factor > 1 && factor <= 65_536 && schema < 8) assert.ok(2 ** (2 ** -maxSchema) >= factor);
  }
});

test('a job with its own rule for names doesn’t inherit the way to escape them', () => {
  const escaping = (job: object, global: object = {}): string => jobOf(job, global).exposition.escaping;
  const legacy = { metric_name_validation_scheme: 'legacy' };
  assert.equal(escaping({}), 'allow-utf-8');
  assert.equal(escaping(legacy), 'underscores');
  assert.equal(escaping({}, { metric_name_escaping_scheme: 'dots' }), 'dots');
  assert.equal(escaping(legacy, { metric_name_escaping_scheme: 'dots' }), 'underscores');
  assert.equal(escaping({ ...legacy, metric_name_escaping_scheme: 'values' }), 'values');
  const wrong = load({ ...legacy, metric_name_escaping_scheme: 'allow-utf-8' });
  assert.ok(!wrong.ok);
  assert.match(wrong.problems[0]?.message ?? '', /needs metric_name_validation_scheme: utf8/);
});
