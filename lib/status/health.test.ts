import assert from 'node:assert/strict';
import { test } from 'node:test';

import { whyUnhealthy } from './health.ts';

const HOUR = 3_600_000;
const well = { ready: true, threads: [], canary: null, troubles: [] };
const dead = (name: string) => ({
  ...well,
  threads: [{ name, alive: false, restarts: 1, loopDelayP99Ms: 0 }],
});
const crashing = {
  id: 'x',
  kind: 'thread',
  subject: 'thread data',
  reason: '',
  since: '',
  dismissed: true,
} as const;

test('is unhealthy when no alert would go out', () => {
  assert.match(whyUnhealthy(dead('watch'), 0) ?? '', /watch/);
  assert.match(whyUnhealthy({ ...well, ready: false }, HOUR) ?? '', /rules/);
  assert.match(whyUnhealthy({ ...well, ready: false, troubles: [crashing] }, 0) ?? '', /rules/);
  assert.match(whyUnhealthy({ ...well, canary: { deliveredAt: null, stuck: 'route' } }, HOUR) ?? '', /route/);
});

test('stays healthy while it starts, and without its disk or its logs', () => {
  assert.equal(whyUnhealthy({ ...well, ready: false }, 0), null);
  assert.equal(whyUnhealthy(dead('telemetry'), HOUR), null);
  assert.equal(whyUnhealthy({ ...well, canary: { deliveredAt: null, stuck: 'store' } }, HOUR), null);
});
