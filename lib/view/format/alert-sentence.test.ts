import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';

import { alertSentence } from './alert-sentence.ts';

const QUEUE = { rule: 'Queue', ruleId: 'ui-1', annotations: {}, value: 5, limit: '> 2', unit: '' };
const said = (alert: Parameters<typeof alertSentence>[0], lang: Lang = 'en'): string[] => {
  const { sentence, facts } = alertSentence(alert, 'kv-5', (text) => renderText(text, lang), lang);
  return [sentence, ...facts];
};

test('a row adds only what its sentence leaves out', () => {
  assert.deepEqual(said(QUEUE), ['Queue: kv-5', '5 (threshold > 2)']);
  assert.deepEqual(said({ ...QUEUE, annotations: { summary: 'Too long' } }), [
    'Too long',
    'Queue',
    'kv-5',
    '5 (threshold > 2)',
  ]);
  assert.equal(said({ ...QUEUE, annotations: { summary: 'Queue on kv-5: 5, above 2.' } }).length, 1);
});

test('a built-in alert has no bare comparison and no verdict, and is translated', () => {
  const annotations = { summary: 'kv-5 is down. kv works.', impact: 'kv works.' };
  const down = { ...QUEUE, rule: 'NodeDown', ruleId: 'ready-NodeDown', annotations, value: 0, limit: '<= 0' };
  assert.deepEqual(said(down), ['kv-5 is down.', 'NodeDown']);
  assert.deepEqual(said(down, 'zh'), ['节点宕机：kv-5', 'NodeDown']);
});
