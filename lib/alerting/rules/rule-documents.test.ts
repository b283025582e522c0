import assert from 'node:assert/strict';
import { test } from 'node:test';

import { checkExpr } from './expr.ts';
import { readRuleFile } from './file.ts';
import { ruleProblemText } from './problem.ts';
import { runTestFile } from './unit-test/run.ts';
import { readTestFile } from './unit-test/test-file.ts';

const read = (text: string) => readRuleFile(text, 'r.yml', { source: 'file', intervalMs: 60_000, checkExpr });
const resultOf = (text: string): string[] => {
  const result = read(text);
  return result.ok ? result.groups.map(({ name }) => name) : result.problems.map(ruleProblemText);
};
const object = (name: string, expr = 'up'): string =>
  `{ kind: PrometheusRule, metadata: { namespace: shop, name: ${name} }, spec: { groups: [{ name: g, rules: [{ alert: A, expr: ${expr} }] }] } }`;

test('PrometheusRule objects load from documents and lists, beside other objects', () => {
  const names = ['g', 'g (shop/b)'];
  assert.deepEqual(
    resultOf(['', object('a'), '# none', 'kind: Service', object('b')].join('\n---\n')),
    names,
  );
  assert.deepEqual(resultOf(`kind: List\nitems:\n- ${object('a')}\n- ${object('b')}`), names);
  assert.match(
    resultOf(`kind: List\nitems:\n- ${object('a')}\n- ${object('b', 'up +')}`).join(),
    /^r\.yml:4:\d+: could not parse/,
  );
  assert.match(resultOf('kind: Service').join(), /no rules found/);
  assert.match(resultOf('kind: PrometheusRule\ngroups: []').join(), /has no spec/);
});

test('a unit test takes the last entry of a series and null for no values, with the functions of Prometheus 3', () => {
  const text = '{{ now }} {{ toDuration $value }} {{ urlQueryEscape "a b" }} {{ parseDuration "-1m" }}';
  const rules = read(`groups: [{ name: g, rules: [{ alert: A, expr: x, annotations: { a: '${text}' } }] }]`);
  const tests = readTestFile(
    `tests:
- input_series: [{ series: x, values: 1 1 1 }, { series: x, values: 90 }, { series: y, values: null }]
  alert_rule_test: [{ eval_time: 2m, alertname: A, exp_alerts: [{ exp_annotations: { a: 120 1m30s a+b -60 } }] }]`,
    't.yml',
  );
  assert.ok(rules.ok && tests.ok);
  assert.deepEqual(
    runTestFile(tests.file, rules.groups).map(({ failures }) => failures),
    [[]],
  );
});
