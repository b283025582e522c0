import assert from 'node:assert/strict';
import { test } from 'node:test';

import { uptimeOf } from './uptime.ts';

const segments = (...parts: readonly (readonly [from: number, to: number, value: string])[]) =>
  parts.map(([from, to, value]) => ({ from, to, value }));

test('only lost time counts as an outage, and time that nobody observed counts as nothing', () => {
  const uptime = uptimeOf(
    segments(
      [0, 100, 'healthy'],
      [100, 150, 'lost'],
      [150, 160, 'lost'], // continued after a checkpoint
      [160, 200, 'degraded'],
      [300, 400, 'unknown'],
      [400, 440, 'lost'],
    ),
  );
  assert.deepEqual(uptime, {
    share: 140 / 240,
    observedMs: 240,
    outages: [
      { from: 400, to: 440 },
      { from: 100, to: 160 },
    ],
  });
  assert.equal(uptimeOf(segments([0, 50, 'unknown'])).share, null);
  assert.equal(uptimeOf([]).share, null);
});

test('a time in which some writes fail is a partial outage, unless all fail in the same one', () => {
  const partial = (from: number, to: number, more = {}) => ({
    from,
    to,
    value: 'at-risk',
    detail: { effect: 'stops-some-writes', ...more },
  });
  const uptime = uptimeOf([
    partial(0, 10),
    { from: 10, to: 40, value: 'at-risk' },
    partial(40, 60, { failedShare: 0.5 }),
    { from: 60, to: 70, value: 'lost' },
    { from: 70, to: 100, value: 'healthy' },
  ]);
  assert.deepEqual(uptime, {
    share: 0.7,
    observedMs: 100,
    outages: [
      { from: 40, to: 70 },
      { from: 0, to: 10, isPartial: true },
    ],
  });
});
