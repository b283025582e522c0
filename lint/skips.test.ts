import assert from 'node:assert/strict';
import { test } from 'node:test';

import { inCi } from '../bin/verify/allowed-skips.ts';

const LISTED = 'lib/query/service/differential.real.test.ts: so do random queries of native histograms';
const ofSkipped = (name: string) => inCi({ outcome: 'skipped', name }).outcome;

test('in CI, a skipped test fails unless it is listed', () => {
  assert.equal(ofSkipped(LISTED), 'skipped');
  assert.equal(ofSkipped(`${LISTED} (no prometheus 3 is installed)`), 'skipped');
  assert.equal(ofSkipped(`${LISTED} and others`), 'failed');
  assert.equal(ofSkipped('lib/a.real.test.ts: a chart (not installed: helm)'), 'failed');
});

test('the list excuses no failure', () => {
  assert.equal(inCi({ outcome: 'failed', name: LISTED }).outcome, 'failed');
});
