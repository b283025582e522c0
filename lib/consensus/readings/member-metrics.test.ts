import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Reading } from '#lib/model/clusters/reading.ts';

import { createMemberMetrics } from './member-metrics.ts';

const readingOf = (endpoint: string, observedAt: number, fields: Reading['fields']): Reading => ({
  ...{ node: 'a', endpoint, sentAt: observedAt, observedAt, error: null, isDenied: false },
  fields,
});

test('metrics of a member end soon after their endpoint stops responding, even if others go on', () => {
  const metrics = createMemberMetrics((endpoint) => (endpoint === 'slow' ? 12_000 : 2000));
  const limits = [{ resource: 'quota', part: '', free: 1, allowed: 5 }] as const;
  const standing = { limits, risks: ['single-copy'], version: '3.7.4' };
  metrics.take(
    readingOf('slow', 0, {
      ...standing,
      alarms: ['NOSPACE'],
      quorate_x_bytes: 5,
      role: 'leader',
      pending: 3,
    }),
  );
  metrics.take(readingOf('fast', 11_000, { quorate_x_peers: ['b', 'c'], quorate_x_unknown: null }));
  metrics.take(readingOf('other', 11_000, { quorate_x_peers: ['b', 'c'] }));
  metrics.take({ ...readingOf('slow', 11_500, {}), error: 'timeout' });
  assert.deepEqual(metrics.all(12_000), [
    {
      node: 'a',
      isPartial: false,
      alarms: ['NOSPACE'],
      ...standing,
      values: [
        ['quorate_x_bytes', 5],
        ['quorate_x_peers', 2],
      ],
    },
  ]);
  assert.deepEqual(metrics.all(12_500), [
    {
      node: 'a',
      isPartial: true,
      alarms: [],
      limits: [],
      risks: [],
      version: null,
      values: [['quorate_x_peers', 2]],
    },
  ]);
  assert.equal(metrics.all(140_000)[0]?.isPartial, false, 'an endpoint that is no longer asked');
});

test('a member that reports thousands of long alarms makes only a few short series', () => {
  const metrics = createMemberMetrics(() => 1000);
  const alarms = Array.from({ length: 5000 }, (_, i) => `${i} ${'x'.repeat(10_000)}`);
  metrics.take(readingOf('status', 0, { alarms }));
  const [member] = metrics.all(0);
  assert.equal(member?.alarms.length, 50);
  assert.ok(member.alarms.every((alarm) => alarm.length <= 200));
});
