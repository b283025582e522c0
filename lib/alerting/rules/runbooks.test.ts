import assert from 'node:assert/strict';
import { test } from 'node:test';

import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';

import { TESTS } from './builtin-tests.ts';

test('each general alert has a runbook', () => {
  assert.deepEqual([...new Set(Object.keys(TESTS)).difference(new Set(RUNBOOKS))], []);
});
