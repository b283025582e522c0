import assert from 'node:assert/strict';
import { test } from 'node:test';

import { KINDS } from '#lib/consensus/findings/registry.ts';
import { nextStepFor } from '#lib/consensus/findings/stored.ts';
import { LANGS } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';

import { BUILTIN_RULES, builtinRules } from './builtin-rules.ts';
import { testFileOf } from './builtin-tests.ts';
import { FINDING_RULES } from './finding-rules.ts';
import { failureText, runTestFile } from './unit-test/run.ts';
import { readTestFile } from './unit-test/test-file.ts';

const WITH_EFFECT = Object.entries(KINDS).filter(([, { effect }]) => effect !== 'none');
const SENTENCE = /^\S+( \S+){2,}\.$/;

test('each kind of finding with an effect has an alert, unless its record says why not', () => {
  for (const [kind, { alerts, effect }] of WITH_EFFECT) {
    assert.ok(alerts !== undefined, `${kind} has no alert`);
    if ('none' in alerts) {
      assert.match(alerts.none, SENTENCE, kind);
      assert.ok(
        effect === 'weakens' || effect === 'endangers',
        `${kind} is too grave to go without an alert`,
      );
      continue;
    }
    assert.ok(alerts.length > 0, `${kind} has no alert`);
    for (const alert of alerts)
      assert.ok(BUILTIN_RULES.has(typeof alert === 'string' ? alert : alert.name), kind);
  }
});

test('each kind of finding with an effect has a next step in each language, unless its record says why not', () => {
  for (const [kind, { next, effect }] of WITH_EFFECT) {
    if (typeof next === 'object') {
      assert.match(next.none, SENTENCE, kind);
      continue;
    }
    const finding = { kind, effect, subjects: ['n1'], reason: 'quota', dependency: 'store' };
    const step =
      nextStepFor(finding, { name: 'kv', system: 'etcd' }) ?? assert.fail(`${kind} has no next step`);
    for (const lang of LANGS) assert.match(renderText(step, lang), /^(Next: |下一步：)[^?{}]+$/, kind);
  }
});

test('each alert about findings has a runbook', () => {
  assert.deepEqual(
    FINDING_RULES.map(({ name }) => name).filter((name) => !RUNBOOKS.some((each) => each === name)),
    [],
  );
});

test('the warning about the margin outlasts a lost quorum, an unknown state and an election', () => {
  const firing = 'count(ALERTS{alertname="QuorumAtRisk", alertstate="firing"})';
  for (const worse of ['effect="stops-writes"', 'effect="hides"', 'kind="electing"']) {
    const text = testFileOf([
      `
  - interval: 5s
    input_series:
      - { series: 'quorate_cluster_quorum_margin{cluster="kv", view="pessimistic"}', values: 0x5 -1x5 1x5 }
      - { series: 'quorate_cluster_finding{cluster="kv", kind="no-spare"}', values: 1x5 stale }
      - { series: 'quorate_cluster_finding{cluster="kv", ${worse}}', values: _x6 1x5 stale }
    promql_expr_test:
      - { expr: '${firing}', eval_time: 50s, exp_samples: [{ labels: '{}', value: 1 }] }
      - { expr: '${firing}', eval_time: 70s, exp_samples: [] }
`,
    ]);
    const read = readTestFile(text, 'margin.test.yml');
    assert.ok(read.ok, JSON.stringify(read));
    assert.deepEqual(
      runTestFile(read.file, [builtinRules]).flatMap(({ failures }) => failures.map(failureText)),
      [],
      worse,
    );
  }
});
