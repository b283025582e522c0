import assert from 'node:assert/strict';
import { test } from 'node:test';

import { fingerprint } from '#lib/model/alerts/fingerprint.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { done, runSync } from '#lib/model/task.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';

import { builtinRules } from './builtin-rules.ts';
import { evaluateGroup, unevaluated } from './group.ts';
import type { GroupSurroundings, RuleState } from './group.ts';
import { createInheritance } from './inheritance.ts';
import type { Alert, Rule } from './rule.ts';
import { createTestSamples } from './unit-test/test-samples.ts';

const TARGET = { job: 'app', instance: 'a:1' };
const TAKEOVER = 1_000_000;
/** The value of a series at some seconds after the takeover; null: no sample. */
type Values = (seconds: number) => number | 'stale' | null;

/** How many seconds after a takeover an inherited alert resolves; null: not within 15 minutes. */
const resolvesAt = (
  expr: string,
  series: Readonly<Record<string, Values>>,
  own: Labels = TARGET,
): number | null => {
  const [template] = builtinRules.rules;
  assert.ok(template !== undefined);
  const rule: Rule = { ...template, id: 'r', name: 'R', expr, labels: {}, annotations: {} };
  const rules: Rule[] = [{ ...rule, id: 's', kind: 'record', name: 'x:5m', expr: 'increase(x[5m])' }, rule];
  const labels = { ...own, alertname: 'R' };
  const alert: Alert = {
    id: `r/${fingerprint(labels)}`,
    ruleId: 'r',
    labels,
    annotations: {},
    state: 'firing',
    activeAt: 0,
    firedAt: 0,
    resolvedAt: null,
    keptSince: null,
    value: 1,
  };
  const inheritance = createInheritance(TAKEOVER, () => rules);
  inheritance.add([alert]);
  inheritance.compared(false);
  const samples = createTestSamples();
  const around: GroupSurroundings = {
    query: (text, at) => instantQuery(parsePromql(text), samples, at),
    write: (_rule, written, _ended, at) =>
      written.forEach((each) => samples.append(each.labels, { at, value: each.value, stale: false })),
    mono: () => 0,
    templates: { expand: (_name, text) => done(text) },
    inheritance,
  };
  let states: ReadonlyMap<string, RuleState> = new Map([
    ['r', { ...unevaluated, alerts: new Map([[alert.id, alert]]) }],
  ]);
  for (let seconds = -900; seconds <= 900; seconds += 10) {
    const at = TAKEOVER + seconds * 1000;
    for (const [name, values] of Object.entries(series)) {
      const value = values(seconds);
      if (value !== null)
        samples.append({ __name__: name, ...TARGET }, { at, value: Number(value), stale: value === 'stale' });
    }
    if (seconds <= 0) continue;
    const made = runSync(evaluateGroup({ ...builtinRules, rules }, at, states, around));
    assert.equal(made.rules.get('r')?.error, null);
    if (made.transitions.some(({ to }) => to === 'resolved')) return seconds;
    states = made.rules;
    inheritance.evaluated(states.get('r')?.alerts.values() ?? []);
  }
  return null;
};

const from =
  (start: number, values: Values): Values =>
  (s) =>
    s < start ? null : values(s);
const rising: Values = (s) => 1000 + s;

test('a standby with all samples resolves an alert at once', () => {
  assert.equal(resolvesAt('x > 5', { x: () => 0 }), 10);
  assert.equal(resolvesAt('increase(x[5m]) > 250', { x: () => 0 }), 10);
  assert.equal(resolvesAt('(x > 5 or y > 5) unless z', { x: () => 0 }), 10);
  assert.equal(resolvesAt('absent(x)', { x: () => 0 }, {}), 10);
});

test('a young standby waits until its samples cover the range, also that of a recording rule', () => {
  for (const expr of ['increase(x[5m]) > 250', 'x:5m > 250', 'x - x offset 5m > 250']) {
    assert.equal(resolvesAt(expr, { x: from(-20, rising) }), null, expr);
    assert.equal(resolvesAt(expr, { x: from(-20, () => 0) }), 280, expr);
  }
});

test('samples from before a standby’s own outage resolve nothing', () => {
  assert.equal(resolvesAt('x > 5', { x: (s) => (s < -100 ? 0 : s < 40 ? null : 9) }), null);
  assert.equal(
    resolvesAt('increase(x[2m]) > 80', { x: (s) => (s > -200 && s < 0 ? null : rising(s)) }),
    null,
  );
});

test('an alert on series that were pushed to the former leader lasts until they arrive', () => {
  assert.equal(resolvesAt('x > 5', {}), null);
  assert.equal(resolvesAt('(sum(x) or vector(0)) > 5', {}, {}), null);
  assert.equal(resolvesAt('x > 5', { x: from(600, () => 0) }), 600);
});

test('failed scrapes resolve nothing, but a series that its target has dropped does', () => {
  const x: Values = (s) => (s < 50 ? 9 : s === 50 ? 'stale' : s < 700 ? null : 0);
  const up: Values = (s) => Number(s < 50 || s >= 700);
  assert.equal(resolvesAt('x > 5', { x, up }), 700);
  assert.equal(resolvesAt('sum(x) > 5', { x, up }, {}), 700);
  assert.equal(resolvesAt('x > 5', { x, up: () => 1 }), 50);
  assert.equal(resolvesAt('x > 5', { up: () => 1 }), 10);
});

test('an alert about the former leader itself ends soon', () => {
  assert.equal(resolvesAt('quorate_monitor_isolated == 1', {}, { monitor: 'a' }), 30);
});
