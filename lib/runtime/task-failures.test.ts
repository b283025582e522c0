import assert from 'node:assert/strict';
import { test } from 'node:test';

import { AT_ONCE, createTaskFailures } from './task-failures.ts';

/** The seconds at which a task that fails at these seconds is reported. */
const reportedAt = (seconds: number[], timing = {}, cause = new Error('refused')) => {
  let now = 0;
  const reported: number[] = [];
  const failed = createTaskFailures(
    () => now * 1000,
    () => reported.push(now),
  );
  for (now of seconds) failed('copying', cause, timing);
  return reported;
};

test('a task is reported once it has failed for 30 s', () => {
  assert.deepEqual(reportedAt([0, 10, 20, 30, 40]), [30, 40]);
  assert.deepEqual(reportedAt([0, 60], { everyMs: 60_000 }), [60]);
});

test('a task that has recovered begins anew', () => {
  assert.deepEqual(reportedAt([0, 10, 20, 40, 50, 60]), []);
});

test('a failure that no retry mends is reported at once', () => {
  assert.deepEqual(reportedAt([5], AT_ONCE), [5]);
});

test('waiting for a thread that starts is no warning, but is reported if it lasts', (t) => {
  const warn = t.mock.method(console, 'warn');
  const starting = Object.assign(new Error('starting'), { code: 'not-ready' });
  assert.deepEqual(reportedAt([0, 10, 20, 30], {}, starting), [30]);
  assert.equal(warn.mock.callCount(), 0);
});
