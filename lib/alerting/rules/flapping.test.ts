import assert from 'node:assert/strict';
import { test } from 'node:test';

import { runSync } from '#lib/model/task.ts';

import { BUILTIN_RULES, builtinRules } from './builtin-rules.ts';
import { evaluateGroup } from './group.ts';
import type { GroupSurroundings, RuleState } from './group.ts';

interface Options {
  readonly isPlanned?: boolean;
  /** The second at which Quorate restarts. */
  readonly restartsAt?: number;
  /** How many seconds an outage has lasted when its alert fires. */
  readonly noticedAfter?: number;
}

/** When the alert of a built-in rule fires and resolves, in seconds, if its condition holds for a part of each period. */
const changesOf = (
  name: string,
  { seconds, every, times }: Record<'seconds' | 'every' | 'times', number>,
  { isPlanned = false, restartsAt, noticedAfter = 0 }: Options = {},
): string[] => {
  const rule = BUILTIN_RULES.get(name) ?? assert.fail(name);
  const around: GroupSurroundings = {
    *query(expr, at) {
      yield;
      const holds = expr === rule.expr && at < every * times * 1000 && (at / 1000) % every < seconds;
      return { value: { type: 'vector', samples: holds ? [{ labels: { node: 'a' }, value: 1, at }] : [] } };
    },
    write: () => undefined,
    mono: () => 0,
    templates: {
      *expand(_name, text) {
        yield;
        return text;
      },
    },
    isPlanned: () => isPlanned,
    enrich: (alert, before) =>
      alert.state === 'firing' && before?.state !== 'firing'
        ? { ...alert, activeAt: alert.activeAt - 1000 * noticedAfter }
        : alert,
  };
  let states: ReadonlyMap<string, RuleState> = new Map();
  const changes: string[] = [];
  for (let second = 0; second < every * times + 400; second += 1) {
    if (second === restartsAt)
      states = new Map(states.entries().map(([id, state]) => [id, { ...state, courses: undefined }]));
    const made = runSync(evaluateGroup({ ...builtinRules, rules: [rule] }, second * 1000, states, around));
    states = made.rules;
    assert.equal(states.get(rule.id)?.error, null);
    for (const { to } of made.transitions)
      if (to === 'firing' || to === 'resolved') changes.push(`${to === 'firing' ? '+' : '-'}${second}`);
  }
  return changes;
};

test('one outage, two, or four deploys resolve at once', () => {
  assert.deepEqual(changesOf('QuorumLost', { seconds: 20, every: 60, times: 2 }), [
    '+0',
    '-20',
    '+60',
    '-80',
  ]);
  assert.equal(
    changesOf('NodeDown', { seconds: 17, every: 40, times: 4 }).join(' '),
    '+0 -17 +40 -57 +80 -97 +120 -137',
  );
  assert.equal(changesOf('NodeDown', { seconds: 15, every: 240, times: 10 }).length, 20);
});

test('a quorum that is lost each minute is one alert from the third time on, also across a restart', () => {
  for (const restartsAt of [-1, 330])
    assert.equal(
      changesOf('QuorumLost', { seconds: 20, every: 60, times: 10 }, { restartsAt }).join(' '),
      '+0 -20 +60 -80 +120 -680',
    );
  assert.equal(
    changesOf('WritesFailing', { seconds: 10, every: 60, times: 10 }).join(' '),
    '+0 -25 +60 -85 +120 -685',
  );
});

test('a crash loop of short outages fires and stays firing', () => {
  assert.equal(
    changesOf('NodeDown', { seconds: 5, every: 10, times: 30 }).join(' '),
    '+0 -5 +10 -15 +20 -415',
  );
  assert.deepEqual(changesOf('NodeDown', { seconds: 10, every: 120, times: 10 }).slice(8), ['+480', '-1310']);
});

test('outages that are each shorter than `for` add up, but elections don’t', () => {
  assert.deepEqual(changesOf('NoLeader', { seconds: 8, every: 30, times: 10 }), ['+150', '-398']);
  assert.deepEqual(changesOf('NoLeader', { seconds: 8, every: 30, times: 5 }), []);
  assert.deepEqual(changesOf('NoLeader', { seconds: 1, every: 30, times: 10 }), []);
});

test('restarts in a maintenance, warnings, and gaps in Quorate’s own sight don’t count', () => {
  const loop = { seconds: 5, every: 10, times: 10 };
  assert.equal(changesOf('NodeDown', loop, { isPlanned: true }).length, 20);
  assert.equal(changesOf('NodeDegraded', loop).length, 20);
  assert.deepEqual(changesOf('ClusterUnknown', loop), []);
});

test('a process that keeps freezing for long enough to notify is flapping after three times', () => {
  const changes = changesOf('NodeDown', { seconds: 12, every: 60, times: 6 }, { noticedAfter: 10 });
  assert.deepEqual(changes.slice(0, -1), ['+0', '-12', '+60', '-72', '+120']);
});
