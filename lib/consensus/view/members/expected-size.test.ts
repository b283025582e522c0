import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createAttendance } from './expected-size.ts';

test('a member that is removed from a calm cluster hasn’t failed, however long ago the last evaluation was', () => {
  const attendance = createAttendance();
  attendance.note(['a', 'b', 'c'], [], 0);
  attendance.note(['a', 'b'], [], 50_000);
  assert.equal(attendance.hasFailed('c'), false);
  attendance.note(['a', 'b'], [], 65_000);
  assert.equal(attendance.hasFailed('c'), true);
});
