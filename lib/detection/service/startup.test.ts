import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createStartup } from './startup.ts';

const start = () => {
  const state = { now: 0, areSeedsReady: false };
  const log: string[] = [];
  const startup = createStartup({
    clock: { wall: () => state.now, mono: () => state.now },
    restore: (past) => log.push(past === null ? 'nothing stored' : 'restored'),
    recall: () => log.push('recalled'),
    areSeedsReady: () => state.areSeedsReady,
    plan: () => log.push(`planned at ${state.now}`),
  });
  const turnAt = (now: number): readonly string[] => {
    state.now = now;
    startup.planWhenReady();
    return log;
  };
  return { startup, state, turnAt };
};

test('nothing is monitored before the stored state is known, nor before the seeds had time to respond', () => {
  const { startup, turnAt } = start();
  assert.deepEqual(turnAt(5000), []);
  startup.begin(null);
  startup.begin(null);
  assert.deepEqual(turnAt(7499), ['nothing stored']);
  assert.deepEqual(turnAt(7500), ['nothing stored', 'planned at 7500']);
  assert.deepEqual(turnAt(9000), ['nothing stored', 'planned at 7500'], 'only once');
});

test('as soon as all seeds have responded, everything is monitored, and waiting heartbeats count', async () => {
  const { startup, state, turnAt } = start();
  const pushed = startup.firstPlan(20_000);
  assert.throws(() => startup.firstPlan(1), { code: 'not-ready', message: /push again/ });
  startup.begin(null);
  state.areSeedsReady = true;
  assert.deepEqual(turnAt(100), ['nothing stored', 'planned at 100']);
  assert.ok(startup.isPlanned());
  await pushed;
});
