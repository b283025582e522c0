import assert from 'node:assert/strict';
import { test } from 'node:test';

import { RecentValues } from './recent-values.ts';

test('a value stays while it is used, and is dropped two hours after that', () => {
  const values = new RecentValues<number>();
  values.get('gone', () => 0);
  for (const hours of [0, 1.1, 2.2]) values.get('used', () => hours, performance.now() + hours * 3_600_000);
  assert.deepEqual([...values], [['used', 0]]);
});
