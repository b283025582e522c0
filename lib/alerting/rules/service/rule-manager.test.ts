import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import type { Duty } from '#lib/alerting/duty.ts';
import { eventually, START } from '#lib/detection/service/testdata/monitor.ts';
import { done } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';
import { createStateLog } from '#lib/storage/state-log.ts';

import type { Rule, RuleGroup } from '../rule.ts';
import type { RuleSample } from '../series.ts';
import { createTemplates } from '../template/alert-template.ts';
import { nextEvaluation } from './rule-groups.ts';
import { RuleManager } from './rule-manager.ts';

const tick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
const ruleOf = (id: string): Rule => ({
  id,
  source: 'file',
  file: '/f.yml',
  version: 1,
  group: 'g',
  kind: 'record',
  name: `name:${id}`,
  expr: id,
  forMs: 0,
  keepFiringForMs: 0,
  labels: {},
  annotations: {},
  enabled: true,
});
const groupOf = (name: string, ...ids: string[]): RuleGroup => ({
  name,
  source: 'file',
  file: '/f.yml',
  intervalMs: 1000,
  limit: 0,
  queryOffsetMs: 0,
  labels: {},
  rules: ids.map(ruleOf),
});

/** Starts a rule manager with a manual clock. Rules named `heavy` run until the test releases them. */
const start = (t: TestContext, first: readonly RuleGroup[], duty?: Duty) => {
  let files = first;
  let now = START;
  let mono = 0;
  const clock = { wall: () => now, mono: () => (mono += 1) };
  const heavy = { begun: 0, ended: 0, isHeld: true };
  const written: { name: string; at: number; ended: number }[] = [];
  const stopping = new AbortController();
  function* query(expr: string, at: number): Task<{ value: { type: 'scalar'; at: number; value: number } }> {
    if (expr === 'heavy') {
      heavy.begun += 1;
      try {
        while (heavy.isHeld) yield;
      } finally {
        heavy.ended += 1;
      }
    }
    return { value: { type: 'scalar', at, value: 1 } };
  }
  const manager = new RuleManager({
    duty,
    clock,
    log: createStateLog({
      clock,
      boot: 'b',
      monitor: 'm',
      signal: stopping.signal,
      commit: () => Promise.resolve(),
    }),
    notifications: { changeFor: () => ({}) },
    incidentOf: () => undefined,
    suppressionOf: () => ({ silencedBy: [], inhibitedBy: null }),
    parts: () => ({ builtin: [], files, edited: [], settings: [] }),
    query,
    scheduler: createScheduler(clock),
    termsOf: () => ({ limit: null }),
    templates: () =>
      createTemplates({
        externalLabels: {},
        externalUrl: '',
        query: () => done([]),
      }),
    write: (samples: readonly RuleSample[], ended, at) => {
      if (samples.some(({ labels }) => labels.rule_group === '/f.yml;broken')) throw new Error('no room');
      for (const { labels } of samples) written.push({ name: labels.__name__ ?? '', at, ended: 0 });
      for (const labels of ended) written.push({ name: labels.__name__ ?? '', at, ended: 1 });
    },
    pause: () => tick(),
  });
  const evaluatedAt = (id: string): number | null => manager.stateOf(id).evaluatedAt;
  t.after(async () => {
    stopping.abort();
    await work;
  });
  const work = manager.regroup().then(() => manager.run(stopping.signal));
  return {
    manager,
    heavy,
    written,
    evaluatedAt,
    advance: (ms = 1000): void => {
      now += ms;
    },
    /**
     * Advances the clock by one interval and waits for the next evaluation of a rule.
     * @returns its timestamp
     */
    next: async (id: string): Promise<number> => {
      now += 1000;
      await eventually(`${id} is evaluated`, () => now - (evaluatedAt(id) ?? 0) < 1000);
      return evaluatedAt(id) ?? 0;
    },
    regroup: (groups: readonly RuleGroup[]): Promise<void> => {
      files = groups;
      return manager.regroup();
    },
    stop: (): Promise<void> => {
      stopping.abort();
      return work;
    },
  };
};

test('a slow group does not delay others or overlap itself, and skips the evaluations it missed', async (t) => {
  const rules = start(t, [groupOf('a', 'heavy'), groupOf('b', 'light')]);
  const instants: number[] = [];
  for (let i = 0; i < 5; i += 1) instants.push(await rules.next('light'));
  assert.deepEqual(
    instants.map((at) => at - (instants[0] ?? 0)),
    [0, 1000, 2000, 3000, 4000],
    'on its own grid',
  );
  assert.equal(rules.heavy.begun, 1);
  assert.equal(rules.evaluatedAt('heavy'), null);
  rules.heavy.isHeld = false;
  await eventually('the heavy one is done and goes on', () => rules.heavy.begun === 2);
  const at = await rules.next('heavy');
  const delays = rules.written.filter(({ name }) => name === 'name:heavy').map((one) => at - one.at);
  assert.deepEqual(delays, [5000, 1000, 0], 'the first instant, the newest, and the one after it');
});

test('a rule that moves to another group during an evaluation continues there', async (t) => {
  const rules = start(t, [groupOf('a', 'moved', 'heavy')]);
  rules.advance();
  await eventually('the heavy one runs', () => rules.heavy.begun === 1);
  await rules.regroup([groupOf('a', 'heavy'), groupOf('c', 'moved')]);
  const at = await rules.next('moved');
  rules.heavy.isHeld = false;
  await eventually('the old evaluation is done', () => rules.evaluatedAt('heavy') !== null);
  assert.equal(rules.evaluatedAt('moved'), at, 'what the old group says of it does not count');
  assert.ok(
    rules.written.every(({ ended }) => ended === 0),
    'its series goes on',
  );
});

test('the series of a rule that was removed during an evaluation end after its last sample', async (t) => {
  const rules = start(t, [groupOf('a', 'gone', 'heavy')]);
  rules.advance();
  await eventually('the heavy one runs', () => rules.heavy.begun === 1);
  await rules.regroup([groupOf('a', 'heavy')]);
  rules.heavy.isHeld = false;
  await eventually('the evaluation is done', () => rules.evaluatedAt('heavy') !== null);
  const [made, end] = rules.written.filter(({ name }) => name === 'name:gone');
  assert.equal(made?.ended, 0);
  assert.equal(end?.ended, 1);
  assert.ok(end.at > made.at, 'of equal instants the value would count');
});

test('a query that still runs when its group is removed ends', async (t) => {
  const rules = start(t, [groupOf('a', 'heavy')]);
  rules.advance();
  await eventually('the heavy one runs', () => rules.heavy.begun === 1);
  await rules.regroup([]);
  await eventually('it ends', () => rules.heavy.ended === 1);
});

test('a rule that was removed and added again during an evaluation starts over', async (t) => {
  const rules = start(t, [groupOf('a', 'back', 'heavy')]);
  rules.heavy.isHeld = false;
  await rules.next('heavy');
  rules.heavy.isHeld = true;
  const { begun } = rules.heavy;
  rules.advance();
  await eventually('the heavy one runs', () => rules.heavy.begun > begun);
  const first = rules.evaluatedAt('heavy');
  await rules.regroup([groupOf('a', 'heavy')]);
  await rules.regroup([groupOf('a', 'back', 'heavy')]);
  rules.heavy.isHeld = false;
  await eventually('the evaluation is done', () => rules.evaluatedAt('heavy') !== first);
  assert.equal(rules.evaluatedAt('back'), null);
});

test('after an unexpected error, the rules of a group have failed, and all groups are still evaluated', async (t) => {
  const rules = start(t, [groupOf('broken', 'hit'), groupOf('b', 'light')]);
  await rules.next('hit');
  const { health, error } = rules.manager.stateOf('hit');
  assert.deepEqual([health, error], ['err', 'no room']);
  for (let i = 0; i < 3; i += 1) await rules.next('light');
  await rules.next('hit');
});

test('stopping ends a running evaluation', async (t) => {
  const rules = start(t, [groupOf('a', 'heavy'), groupOf('b', 'light')]);
  await rules.next('light');
  await eventually('the heavy one runs', () => rules.heavy.begun === 1);
  await rules.stop();
  assert.equal(rules.evaluatedAt('heavy'), null);
});

test('built-in rules are also evaluated when a state changes, and when `for` ends', async (t) => {
  const alert: Rule = { ...ruleOf('own'), kind: 'alert', forMs: 2000 };
  const builtin: RuleGroup = { ...groupOf('b'), source: 'builtin', intervalMs: 60_000, rules: [alert] };
  const { manager, advance, evaluatedAt } = start(t, [
    builtin,
    { ...groupOf('b', 'theirs'), intervalMs: 60_000 },
  ]);
  const first = nextEvaluation(builtin, START);
  advance(first - START);
  await eventually('it is pending', () => evaluatedAt('own') === first);
  advance(2000);
  await eventually('it fires', () =>
    manager
      .stateOf('own')
      .alerts.values()
      .some(({ firedAt }) => firedAt === first + 2000),
  );
  manager.stateChanged();
  advance(10);
  await eventually('it is evaluated again', () => evaluatedAt('own') === first + 2010);
  assert.equal(evaluatedAt('theirs'), first);
});

/** A new leader with a firing alert of the rule `1`, which its own files lack, or evaluate to other alerts. */
const takeOver = async (t: TestContext, rule: 'missing' | 'changed') => {
  const rules: Rule[] = rule === 'missing' ? [] : [{ ...ruleOf('1'), kind: 'alert' }];
  const groups = [{ ...groupOf('g'), rules: [...rules, ruleOf('2')] }];
  const { manager, regroup, next, advance } = start(t, groups, { isStandby: false, standing: () => 'sole' });
  const times = { activeAt: START, firedAt: START, resolvedAt: null, keptSince: null };
  manager.adopt([
    { ...times, id: '1/x', ruleId: '1', state: 'firing', labels: {}, annotations: {}, value: 1 },
  ]);
  await regroup(groups);
  return async (doFilesDiffer: boolean, afterMs = 0): Promise<boolean> => {
    advance(afterMs);
    await manager.compared(doFilesDiffer);
    await next('2');
    return manager.alerts().some(({ id, state }) => id === '1/x' && state === 'firing');
  };
};

for (const rule of ['missing', 'changed'] as const)
  test(`an alert whose rule is ${rule} on the new leader fires until the replicas agree, for a day at most`, async (t) => {
    const fires = await takeOver(t, rule);
    assert.deepEqual(
      [await fires(true), await fires(true, 3_600_000), await fires(false)],
      [true, true, false],
    );
    const firesOn = await takeOver(t, rule);
    assert.deepEqual([await firesOn(true), await firesOn(true, 24 * 3_600_000)], [true, false]);
  });

test('a new leader evaluates a change before the first interval has passed', async (t) => {
  const group: RuleGroup = { ...groupOf('g', 'a'), source: 'builtin', intervalMs: 3_600_000 };
  const { manager, advance, evaluatedAt } = start(t, [group], { isStandby: false, standing: () => 'sole' });
  manager.stateChanged();
  advance(10);
  await eventually('an evaluation', () => evaluatedAt('a') !== null);
  assert.equal(evaluatedAt('a'), START + 10);
});
