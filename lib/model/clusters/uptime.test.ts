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
