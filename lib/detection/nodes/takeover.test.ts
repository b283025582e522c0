import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ERROR, FROZEN, LOST, OK, playJob, REFUSED } from '../testdata/job.ts';
import type { Result } from '../testdata/job.ts';
import { observationsOf } from './takeover.ts';

const alone = (keys = ''): string =>
  `heartbeats: [{ name: web, interval: 1s, ${keys} static_configs: [{ targets: ["h:1"] }] }]`;

/** A new leader that has seen a result for some seconds as a standby, while the stored status stayed "up". */
const takeOver = (result: Result, seconds: number, config = alone(), gapMs = 1000) => {
  const standby = playJob(alone());
  standby.run(20);
  const stored = standby.past();
  if (result === REFUSED)
    for (const key of standby.state.probes().keys()) standby.step({ kind: 'reset', key });
  standby.run(seconds, result);
  const now = (20 + seconds) * 1000;
  const leader = playJob(config, { ...stored, lastAliveAt: now + gapMs });
  leader.step({
    kind: 'resumed',
    observations: observationsOf(standby.state.nodes, { wall: now, mono: now }),
  });
  return leader;
};

for (const [name, result] of Object.entries({ REFUSED, ERROR, FROZEN, LOST }))
  test(`a node that a standby found down is down at its takeover: ${name}`, () => {
    const leader = takeOver(result, 40);
    assert.equal(leader.run(0.2, result).state, 'down');
    assert.equal(leader.count('node.down'), 1);
    assert.equal(leader.run(10).state, 'up');
  });

test('a silence goes on across a takeover', () => {
  assert.equal(
    takeOver(FROZEN, 6).secondsUntilDown(FROZEN),
    takeOver(FROZEN, 2).secondsUntilDown(FROZEN) - 4,
  );
});

test('a node that dies while the threads restart is down at its first probe, and a living one stays up', () => {
  assert.equal(takeOver(OK, 5).secondsUntilDown(REFUSED), 1);
  assert.equal(takeOver(OK, 5).secondsUntilDown(OK), Infinity);
});

test('a standby’s verdict isn’t kept if it is old, or an observer may still hear the node', () => {
  assert.notEqual(takeOver(REFUSED, 5, alone(), 120_000).run(0.2, REFUSED).state, 'down');
  assert.notEqual(takeOver(REFUSED, 5, alone('observers: [east],')).run(1, REFUSED).state, 'down');
});
