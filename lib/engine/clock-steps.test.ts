import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { TroubleKind } from '#lib/model/trouble.ts';
import { createClockMemory, createSteadyClock } from '#lib/runtime/steady-clock.ts';

import { createClockSteps } from './clock-steps.ts';

const setUp = (t: TestContext) => {
  t.mock.method(console, 'warn', () => undefined);
  const system = { offsetMs: 1e12, at: 0, wall: () => system.at + system.offsetMs, mono: () => system.at };
  const memory = createClockMemory();
  const state = { troubles: [] as { kind: TroubleKind }[], steps: [] as number[], canRestart: true };
  let clock = createSteadyClock(system, memory);
  const check = createClockSteps({
    memory,
    mono: system.mono,
    troubles: () => state.troubles,
    restart: async (between) => {
      assert.ok(state.canRestart);
      between();
      clock = createSteadyClock(system, memory);
    },
    onStep: (ms) => state.steps.push(ms),
  });
  const setBy = (ms: number) => {
    clock.wall();
    system.offsetMs += ms;
    clock.wall();
    return check();
  };
  return { system, state, setBy };
};

test('a step waits while a stop would lose changes, or while a thread is starting', async (t) => {
  const { state, setBy } = setUp(t);
  state.troubles = [{ kind: 'disk-failing' }];
  await setBy(60_000);
  state.troubles = [{ kind: 'database' }];
  await setBy(0);
  [state.troubles, state.canRestart] = [[{ kind: 'disk-low' }], false];
  await setBy(0);
  assert.deepEqual(state.steps, []);
  state.canRestart = true;
  await setBy(0);
  await setBy(0);
  assert.deepEqual(state.steps, [60_000]);
});

test('a clock that is set again and again restarts the threads five times in ten minutes', async (t) => {
  const { system, state, setBy } = setUp(t);
  for (let i = 0; i < 8; i += 1) await setBy(20_000);
  assert.equal(state.steps.length, 5);
  system.at += 600_000;
  await setBy(0);
  assert.equal(state.steps.at(-1), 60_000);
});
