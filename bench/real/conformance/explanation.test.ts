import assert from 'node:assert/strict';
import { test } from 'node:test';

import en from '#lib/messages/en.json' with { type: 'json' };

import { isNeutral } from './claims.ts';
import { gradeOf } from './explanation.ts';

const text = (code: string) => ({ code, params: {} });
const grade = (cause: string, next: string, ms = 6000) =>
  gradeOf(
    'cut-off-leader',
    [0, ms].map((at) => ({ at, summary: { cause: [text(cause)], next: text(next) } })),
  ).grade;

test('an explanation is right only if it names the cause, and wrong if any part points elsewhere', () => {
  assert.equal(grade('why.links', 'next.links'), 'right');
  assert.equal(grade('why.lagging', 'next.find-out'), 'unknown');
  assert.equal(grade('why.slow-disk', 'next.find-out'), 'wrong');
  assert.equal(grade('why.links', 'next.restart'), 'wrong');
  assert.equal(grade('why.links', 'next.unlisted'), 'wrong');
  assert.equal(grade('why.slow-disk', 'next.restart', 4000), 'none');
});

test('no neutral message names a disk, unless a member has', () => {
  for (const [code, words] of Object.entries(en))
    if (isNeutral(code) && !code.startsWith('state.')) assert.doesNotMatch(words, /disk/, code);
});
