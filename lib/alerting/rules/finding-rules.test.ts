import assert from 'node:assert/strict';
import { test } from 'node:test';

import { KINDS } from '#lib/consensus/findings/registry.ts';
import { nextStepFor } from '#lib/consensus/findings/stored.ts';
import { LANGS } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';

import { BUILTIN_RULES } from './builtin-rules.ts';
import { FINDING_RULES } from './finding-rules.ts';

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
