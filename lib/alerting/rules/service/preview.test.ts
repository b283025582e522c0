import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { PreviewQuery } from '#lib/alerting/service/services.ts';
import { runSync } from '#lib/model/task.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';
import { arraySamples, evalRange } from '#lib/query/promql/testdata/queries.ts';

import { BUILTIN_RULES } from '../builtin-rules.ts';
import { preview } from './preview.ts';

const MINUTE = 60_000;
const flapping = arraySamples(
  Array.from({ length: 150 }, (_, i) => ({
    labels: { __name__: 'm', i: String(i).padStart(3, '0') },
    samples: Array.from({ length: 61 }, (_sample, n) => ({
      at: n * MINUTE,
      value: (i + n) % 4,
      stale: false,
    })),
  })),
);
const span = { from: 0, to: 60 * MINUTE, stepMs: MINUTE };
const shown = (expr: string, more: Partial<PreviewQuery> = {}) =>
  runSync(
    preview(
      {
        kind: 'alert',
        name: 'M',
        expr,
        forMs: MINUTE,
        keepFiringForMs: 0,
        labels: { severity: 'x' },
        ...span,
        ...more,
      },
      flapping,
      { wall: () => 0, mono: () => 0 },
      {},
    ),
  );

test('reads each series once, charts the compared expression, and counts the bands that it omits', () => {
  const { bands, bandCount, fired, series, seriesRead, now, limit } = shown('m > 1');
  assert.deepEqual([bands.length, bandCount, seriesRead, now.length], [100, 150, 150, 150]);
  // The condition holds in two of every four minutes, and the alert fires in the second.
  assert.equal(fired, 150 * 15);
  assert.deepEqual(limit, { op: '>', value: 1 });
  const left = evalRange(parsePromql('m'), flapping, span.from, span.to, span.stepMs).value;
  assert.ok(left.type === 'matrix');
  assert.deepEqual(
    series,
    left.series.slice(0, 12).map(({ labels, points }) => ({
      labels,
      points: Array.from(points, ({ at, value }) => [at, value]),
    })),
  );
});

test('charts the warning about a limit against its threshold, and lets its forecast fire it', () => {
  const name = 'etcdDatabaseQuotaLowSpace';
  const flat = (metric: string, node: string, value: number) => ({
    labels: { __name__: metric, node, rule: name },
    samples: Array.from({ length: 61 }, (_sample, n) => ({ at: n * MINUTE, value, stale: false })),
  });
  const samples = arraySamples([
    flat('quorate_limit_used_ratio', 'calm', 0.5),
    flat('quorate_limit_used_ratio', 'growing', 0.7),
    flat('quorate_limit_time_left_seconds', 'growing', 7200),
  ]);
  const expr = BUILTIN_RULES.get(name)?.expr ?? '';
  const draft = {
    kind: 'alert',
    name,
    expr,
    forMs: MINUTE,
    keepFiringForMs: 0,
    labels: {},
    ...span,
  } as const;
  const { limit, series, fired } = runSync(preview(draft, samples, { wall: () => 0, mono: () => 0 }, {}));
  assert.deepEqual([limit, series.length, fired], [{ op: '>', value: 0.8 }, 2, 1]);
});

test('charts an expression without a comparison as it is', () => {
  const { series, limit, bandCount } = shown('m{i="001"}');
  assert.equal(limit, null);
  assert.deepEqual([series.length, bandCount], [1, 1]);
});

test('counts alerts of half a minute over a week as over a day, unless there are too many series', () => {
  const DAY = 24 * 60 * MINUTE;
  const hourly = (count: number) =>
    arraySamples(
      Array.from({ length: count }, (_, i) => ({
        labels: { __name__: 'm', i: String(i) },
        samples: Array.from({ length: 7 * 24 }, (_hour, hour) => [
          { at: hour * 60 * MINUTE + 10 * MINUTE, value: 1, stale: false },
          { at: hour * 60 * MINUTE + 10.5 * MINUTE, value: 0, stale: false },
        ]).flat(),
      })),
    );
  const firedOver = (days: number, series: number) => {
    const query = {
      kind: 'alert' as const,
      name: 'M',
      expr: 'm > 0',
      forMs: 0,
      keepFiringForMs: 0,
      labels: {},
    };
    const steps = { from: (7 - days) * DAY, to: 7 * DAY, stepMs: Math.ceil((days * DAY) / 600_000) * 1000 };
    const clock = { wall: () => 0, mono: () => 0 };
    return runSync(preview({ ...query, ...steps, intervalMs: 15_000 }, hourly(series), clock, {}));
  };
  assert.deepEqual(
    [1, 7].map((days) => firedOver(days, 1)).map(({ fired, evaluatedEveryMs }) => [fired, evaluatedEveryMs]),
    [
      [24, 15_000],
      [7 * 24, 15_000],
    ],
  );
  assert.ok(firedOver(7, 100).evaluatedEveryMs > 60_000, 'the preview says how often it was evaluated');
});

test('says which alerts are active at the end of the span, since when, and which series are quiet', () => {
  // The condition of the first series held until the last step but one.
  assert.deepEqual(shown('m{i=~"00[0-3]"} > 1').now, [
    { state: 'pending', labels: { i: '002', severity: 'x' }, value: 2, since: 60 * MINUTE },
    { state: 'firing', labels: { i: '003', severity: 'x' }, value: 3, since: 59 * MINUTE },
    { state: 'quiet', labels: { i: '000', severity: 'x' }, value: 0, since: null },
    { state: 'quiet', labels: { i: '001', severity: 'x' }, value: 1, since: null },
  ]);
  const [kept] = shown('m{i="000"} > 1', { keepFiringForMs: 10 * MINUTE }).now;
  assert.equal(kept?.state, 'firing', 'keep_firing_for counts, too');
});

test('previews a recording rule with the series that it would write', () => {
  const record = { kind: 'record', name: 'team:m', labels: { i: '', zone: 'z' } } as const;
  const { now, series, bands, fired, limit, warnings } = shown('m{i="003"}', record);
  const labels = { __name__: 'team:m', zone: 'z' };
  assert.deepEqual(now, [{ state: 'recorded', labels, value: 3, since: null }]);
  assert.deepEqual(series[0]?.labels, labels);
  assert.deepEqual(series[0]?.points.slice(0, 2), [
    [0, 3],
    [MINUTE, 0],
  ]);
  assert.deepEqual([bands, fired, limit, warnings], [[], 0, null, []]);
  assert.deepEqual(shown('m{i=~"00[12]"}', record).warnings, [
    'vector contains metrics with the same labelset after applying rule labels',
  ]);
});

test('refuses a span that is reversed or has too many steps', () => {
  assert.throws(() => shown('m', { from: 1, to: 0 }), { code: 'bad-request', message: /^to: / });
  assert.throws(() => shown('m', { stepMs: 100 }), {
    code: 'bad-request',
    message: /^stepMs: more than 11000/,
  });
});
