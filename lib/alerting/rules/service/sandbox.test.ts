import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createRuleSandbox } from './sandbox.ts';

test('the sandbox reads, checks and tests rules', async () => {
  const sandbox = createRuleSandbox();
  const draft = {
    group: 'g',
    kind: 'alert',
    name: 'A',
    expr: 'x > 1',
    forMs: 0,
    keepFiringForMs: 0,
    labels: {},
    annotations: {},
    enabled: true,
  } as const;
  const read = await sandbox.run((rules) =>
    rules.read('groups: [{name: g, rules: [{alert: A, expr: x > 1}]}]', null),
  );
  assert.ok(read.ok);
  const [group] = read.groups;
  assert.ok(group !== undefined);
  assert.equal(await sandbox.run((rules) => rules.check(draft)), null);
  assert.deepEqual(await sandbox.run((rules) => rules.check({ ...draft, expr: 'x >' })), {
    field: 'expr',
    message: 'parse error: unexpected end of input',
    place: { line: 1, column: 4 },
  });
  const tests = "tests: [{input_series: [{series: x, values: '2'}], alert_rule_test: [{alertname: A}]}]";
  const [outcome] = await sandbox.run(async (rules) => {
    const tested = await rules.test(tests, group);
    return 'message' in tested ? assert.fail(tested.message) : tested;
  });
  assert.equal(outcome?.failures.length, 1);
  await sandbox.stop();
});
