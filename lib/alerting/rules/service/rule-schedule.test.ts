import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Ms } from '#lib/model/time.ts';

import { builtinRules } from '../builtin-rules.ts';
import type { RuleGroup } from '../rule.ts';
import { groupIdOf, nextEvaluation } from './rule-groups.ts';
import { createRuleSchedule } from './rule-schedule.ts';

const MINUTE: Ms = 60_000;
const START = Date.parse('2026-03-01T00:00:00Z');
const groupOf = (name: string, intervalMs = MINUTE): RuleGroup => ({ ...builtinRules, name, intervalMs });

/** A schedule with a clock that the test controls, which begins when group `g` is due next. */
const setUp = (...groups: readonly RuleGroup[]) => {
  const first = nextEvaluation(groups[0] ?? groupOf('g'), START);
  const clock = { now: first - 1, wall: () => clock.now, mono: () => clock.now };
  const evaluated: string[] = [];
  const running = new Map<string, PromiseWithResolvers<void>>();
  const held = new Set<string>();
  const schedule = createRuleSchedule(clock, async ({ name }, at) => {
    evaluated.push(`${name} ${(at - first) / 1000}s`);
    if (!held.has(name)) return;
    const run = Promise.withResolvers<void>();
    running.set(name, run);
    await run.promise;
  });
  schedule.follow(groups, clock.now);
  const { signal } = new AbortController();
  return {
    schedule,
    held,
    request: (ms: Ms): void => schedule.request(groupIdOf(groupOf('g')), first + ms),
    finish: async (name: string): Promise<void> => {
      running.get(name)?.resolve();
      await schedule.idle();
    },
    /** @returns what a turn at this time evaluates, and for which time */
    at: async (ms: Ms): Promise<readonly string[]> => {
      clock.now = first + ms;
      schedule.turn(signal);
      if (held.size === 0) await schedule.idle();
      return evaluated.splice(0);
    },
  };
};

test('a group is evaluated once per interval, for the time at which it was due', async () => {
  const { at } = setUp(groupOf('g'));
  assert.deepEqual(await at(-1), []);
  assert.deepEqual(await at(0), ['g 0s']);
  assert.deepEqual(await at(20), []);
  assert.deepEqual(await at(MINUTE - 1), []);
  assert.deepEqual(await at(MINUTE + 900), ['g 60s'], 'a turn that is a little late');
  assert.deepEqual(await at(2 * MINUTE), ['g 120s'], 'does not delay the next one');
});

test('after a standstill only the newest evaluation is made up for', async () => {
  const { at } = setUp(groupOf('g'));
  assert.deepEqual(await at(0), ['g 0s']);
  assert.deepEqual(await at(10.5 * MINUTE), ['g 600s']);
  assert.deepEqual(await at(11 * MINUTE), ['g 660s']);
});

test('a group that is still running skips its turn', async () => {
  const { at, held, finish } = setUp(groupOf('g'));
  held.add('g');
  assert.deepEqual(await at(0), ['g 0s']);
  assert.deepEqual(await at(MINUTE), []);
  assert.deepEqual(await at(2 * MINUTE), []);
  await finish('g');
  assert.deepEqual(await at(2.5 * MINUTE), ['g 120s']);
});

test('after the clock was set back, evaluations go on at the new time', async () => {
  const { at } = setUp(groupOf('g'));
  assert.deepEqual(await at(0), ['g 0s']);
  assert.deepEqual(await at(-30 * MINUTE), [], 'this time was evaluated before');
  assert.deepEqual(await at(-29 * MINUTE), ['g -1740s']);
  assert.deepEqual(await at(-28 * MINUTE), ['g -1680s']);
});

test('a reload keeps the times of a group, unless its interval changed', async () => {
  const { at, schedule } = setUp(groupOf('g'));
  assert.deepEqual(await at(0), ['g 0s']);
  const edited = { ...groupOf('g'), limit: 5 };
  assert.deepEqual(schedule.follow([edited], START), [], 'none was removed');
  assert.deepEqual(await at(30_000), []);
  assert.deepEqual(await at(MINUTE), ['g 60s']);
  const faster = groupOf('g', 1000);
  schedule.follow([faster], START);
  assert.equal((await at(MINUTE + 2000)).length, 1);
  assert.equal((await at(MINUTE + 3000)).length, 1);
});

test('a removed group is not evaluated again, even if it still runs', async () => {
  const { at, held, finish, schedule } = setUp(groupOf('g'), groupOf('h'));
  held.add('g');
  held.add('h');
  await at(0);
  const removed = schedule.follow([groupOf('h')], START);
  assert.deepEqual(
    removed.map(({ name }) => name),
    ['g'],
  );
  assert.equal(schedule.has(JSON.stringify(['builtin', null, 'g'])), false);
  await finish('g');
  held.clear();
  assert.deepEqual(
    (await at(5 * MINUTE)).filter((each) => each.startsWith('g')),
    [],
  );
});

test('requests add evaluations between the regular ones, and share one if they come close together', async () => {
  const { at, request } = setUp(groupOf('g'));
  request(-1);
  assert.deepEqual(await at(-1), [], 'not before the first regular one');
  assert.deepEqual(await at(0), ['g 0s']);
  assert.deepEqual(await at(0), [], 'not twice for one time');
  assert.deepEqual(await at(1000), ['g 1s']);
  for (const ms of [1010, 1020, 9000]) request(ms);
  assert.deepEqual(await at(1099), []);
  assert.deepEqual(await at(1200), ['g 1.2s']);
  assert.deepEqual(await at(30_000), []);
  assert.deepEqual(await at(MINUTE), ['g 60s']);
});

test('after their first second, extra evaluations take a tenth of the time', async () => {
  const { at, request, held, finish } = setUp(groupOf('g'));
  await at(0);
  held.add('g');
  request(1000);
  assert.deepEqual(await at(1000), ['g 1s']);
  request(1500);
  assert.deepEqual(await at(3000), []);
  await finish('g');
  assert.deepEqual(await at(10_999), []);
  assert.deepEqual(await at(11_000), ['g 11s']);
});
