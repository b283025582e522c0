import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { FieldValue } from '#lib/model/clusters/reading.ts';

import { createGrowth, quantileOf } from './performance.ts';

const syncs = (fast: number, slow: number): FieldValue => ({
  sum: fast * 0.001 + slow * 0.1,
  count: fast + slow,
  buckets: [
    { le: 0.002, count: fast },
    { le: 0.128, count: fast + slow },
    { le: Infinity, count: fast + slow },
  ],
});

test('reports how slow the log syncs since the last response were, not those since the process started', () => {
  const growth = createGrowth();
  const p99After = (fields: Record<string, FieldValue>): number | null | undefined => {
    growth.take({
      node: 'a',
      endpoint: 'metrics',
      sentAt: 0,
      observedAt: 0,
      error: null,
      isDenied: false,
      fields,
    });
    const p99 = growth.performance('a', {})?.fsyncP99Ms;
    return p99 == null ? p99 : Math.round(p99 * 10) / 10;
  };
  assert.equal(p99After({ startedAt: 1000, fsync: syncs(1000, 0) }), 2);
  assert.equal(p99After({ startedAt: 1000, fsync: syncs(1000, 100) }), 126.7, 'only slow ones since then');
  assert.equal(p99After({ startedAt: 1000, fsync: syncs(1000, 100) }), 126.7, 'none since then');
  assert.equal(p99After({ startedAt: 1900, fsync: syncs(2000, 100) }), 2, 'the clock was corrected');
  assert.equal(
    p99After({ startedAt: 9000, fsync: syncs(3000, 100) }),
    88.9,
    'a new process counts from zero',
  );
});

test('counts failures across restarts of a member', () => {
  const growth = createGrowth();
  const failedAfter = (startedAt: number, proposalsFailed: number): number | null | undefined => {
    const fields = { startedAt, proposalsFailed };
    growth.take({
      node: 'a',
      endpoint: 'metrics',
      sentAt: 0,
      observedAt: 0,
      error: null,
      isDenied: false,
      fields,
    });
    return growth.performance('a', {})?.proposalsFailed;
  };
  assert.deepEqual(
    [failedAfter(0, 7), failedAfter(0, 9), failedAfter(5000, 3), failedAfter(9000, 3), failedAfter(9000, 1)],
    [0, 2, 5, 8, 9],
  );
});

test('a quantile is interpolated within its bucket, and never above the highest finite bound', () => {
  const of = (...counts: readonly number[]) => ({
    sum: 0,
    count: counts.at(-1) ?? 0,
    buckets: counts.map((count, i) => ({ le: [1, 2, Infinity][i] ?? 0, count })),
  });
  assert.equal(quantileOf(of(10, 20, 20), 0.5), 1);
  assert.equal(quantileOf(of(10, 20, 20), 0.75), 1.5);
  assert.equal(quantileOf(of(0, 0, 20), 0.5), 2);
  assert.equal(quantileOf(of(0, 0, 0), 0.5), null);
  const unbounded = { sum: 9, count: 3, buckets: [{ le: Infinity, count: 3 }] };
  assert.equal(quantileOf(unbounded, 0.5), null, 'nobody knows how slow they were');
});
