import assert from 'node:assert/strict';
import { test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';

import { statusOf } from '#lib/consensus/testdata/judged.ts';
import type { Case } from '#lib/consensus/testdata/judged.ts';
import { detailOf, headlineOf } from './wording.ts';

const said = (given: Case, more = {}): string[] => {
  const status = { ...statusOf(given), ...more };
  return [headlineOf(status), detailOf(status)].flatMap((text) =>
    text === null ? [] : renderText(text, 'en'),
  );
};

test('the headline of a lost quorum depends on what the voters are for', () => {
  const lost = { states: 'udd', leader: 'none' } as const;
  assert.deepEqual(said(lost), ['kv has lost quorum.']);
  assert.equal(said({ ...lost, rule: 'controllers' })[0], 'kv can’t fail over.');
  assert.equal(said({ ...lost, rule: 'sentinels' })[0], 'kv has no master.');
});

test('what the headline leaves out stands below it, and a short verdict isn’t repeated', () => {
  assert.deepEqual(said({ states: 'uuu', leader: 'none', leaderless: true }), [
    'kv has no leader.',
    'kv has no leader and can’t accept writes.',
  ]);
  assert.deepEqual(said({ states: 'uuu', leader: 'none' }), ['kv is electing a leader.']);
});

test('below the headline of a partition stand only its numbers', () => {
  const broken = ['n1', 'n2'].map((from) => ({ from, to: 'n3' }));
  assert.equal(
    said({ states: 'uuu', margin: [0, 0], broken })[1],
    '2 of 3 voters reach the leader, 2 required.',
  );
});

test('a verdict that an earlier release stored is shown in full', () => {
  assert.deepEqual(said({ states: 'udd', leader: 'none' }, { parts: undefined }), [
    'kv has lost quorum and can’t accept writes: 1 of 3 voters is up, 2 required.',
  ]);
});
