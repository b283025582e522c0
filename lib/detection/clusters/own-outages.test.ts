import assert from 'node:assert/strict';
import { test } from 'node:test';

import { checked, HANGS, playCluster } from '../testdata/cluster.ts';

test('our own stall excuses the failures around it, but neither later ones nor an outage from before', () => {
  const { run, stall } = playCluster({ write_check: {} });
  run(10);
  run(1, { write: HANGS });
  stall(9);
  assert.equal(run(4, { write: HANGS }), 'healthy');
  assert.equal(run(17, { write: HANGS }), 'lost, write-fails');
  stall(4);
  assert.equal(run(4, { write: HANGS }), 'lost, write-fails');
});

test('late ticks excuse no hanging writes, or a busy monitor would never report them', () => {
  const { run, stall, status } = playCluster({ write_check: {} });
  run(10);
  for (let i = 0; i < 40; i += 1) {
    run(0.05, { write: HANGS });
    stall(0.45);
  }
  assert.equal(status().findings?.[0]?.kind, 'write-fails');
});

test('a write isn’t slow because we stalled while it was under way', () => {
  const { run, stall } = playCluster({ write_check: {} });
  const write = { ...checked({ outcome: 'ok', did: 'write', durationMs: 1500 }), rttMs: 1500 };
  run(10);
  for (let i = 0; i < 40; i += 1) {
    assert.equal(run(0.05, { write }), 'healthy');
    stall(0.45);
  }
  assert.equal(run(20, { write }), 'degraded, writes-slow');
});

test('slow writes don’t count as quick ones because we stalled', () => {
  const { run, stall } = playCluster({ write_check: {} });
  const write = { ...checked({ outcome: 'ok', did: 'write', durationMs: 1500 }), rttMs: 1500 };
  run(30, { write });
  for (let i = 0; i < 60; i += 1) {
    assert.equal(run(0.05, { write }), 'degraded, writes-slow');
    stall(0.45);
  }
  assert.equal(run(30), 'healthy');
});
