import assert from 'node:assert/strict';
import { test } from 'node:test';

import { builtinRules } from '../builtin-rules.ts';
import { unevaluated } from '../group.ts';
import type { RuleState } from '../group.ts';
import { healthEvents } from './rule-health.ts';

const [rule = assert.fail()] = builtinRules.rules;
const RULES = [{ ...rule, id: 'r', name: 'Slow' }];
const STATES: Readonly<Record<string, RuleState>> = {
  new: unevaluated,
  ok: { ...unevaluated, health: 'ok' },
  slow: { ...unevaluated, health: 'err', error: 'query timed out' },
  broken: { ...unevaluated, health: 'err', error: 'no such metric' },
};

test('the log tells once that a rule fails, and once that it works again', () => {
  const history = ['new', 'ok', 'slow', 'slow', 'broken', 'ok', 'ok', 'slow', 'new', 'ok'];
  const recorded = history.map((name, i) => {
    const stateOf = (key: string | undefined) =>
      new Map(key === undefined ? [] : [['r', STATES[key] ?? assert.fail(key)]]);
    return healthEvents(RULES, stateOf(history[i - 1]), stateOf(name))
      .map(({ kind, detail }) => `${kind} ${String(detail.error)}`)
      .join();
  });
  const failed = 'rule.failed query timed out';
  assert.deepEqual(recorded, ['', '', failed, '', '', 'rule.recovered null', '', failed, '', '']);
});
