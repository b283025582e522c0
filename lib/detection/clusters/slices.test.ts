import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import type { Input } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

/** Five clusters whose members never respond. */
const start = () => {
  const clusters = [1, 2, 3, 4, 5].map((i) => ({
    name: `kv${i}`,
    system: 'raft',
    members: [{ node: `n${i}`, address: `127.0.0.1:${i}` }],
  }));
  const loaded = loadConfig(JSON.stringify({ clusters }), 'q.yml');
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: 'b' });
  let now = 0;
  const step = (input: Input, afterMs = 0): number => {
    now += afterMs;
    assert.deepEqual(monitor.step(input, { wall: now, mono: now }).failures, []);
    return monitor.state.projection().clusters.size;
  };
  /** @returns how many have a verdict */
  const tickUntil = (at: number, more: object): number => {
    while (now < at) step({ kind: 'tick', loopCounters: { main: now }, ...more }, TICK_MS);
    return monitor.state.projection().clusters.size;
  };
  step({ kind: 'restored', past: null });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  return { step, tickUntil };
};

test('a sliced tick evaluates one cluster, and spare time the others, but not after a stall', () => {
  const { step, tickUntil } = start();
  assert.equal(tickUntil(3000, { isSliced: true }), 1);
  assert.equal(step({ kind: 'spare-time' }, 5), 2);
  assert.equal(step({ kind: 'spare-time' }, 5000), 2);
});

test('a cluster has no verdict while its first probes are postponed, for up to a minute', () => {
  const { tickUntil } = start();
  assert.equal(tickUntil(60_000, { isBehind: true }), 0);
  assert.equal(tickUntil(64_000, { isBehind: true }), 5);
});
