import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createFaultCheck, whyLeaderless } from './fitness.ts';

const yieldsAt = (isFaulty: (second: number) => boolean, hasSuccessor: boolean): number[] => {
  const check = createFaultCheck();
  return Array.from({ length: 40 }, (_, i) => i).filter((i) => check(isFaulty(i), hasSuccessor, i * 1000));
};

test('a leader yields for a lasting fault, ever more slowly, and only to a successor', () => {
  assert.deepEqual(
    yieldsAt(() => true, true),
    [2, 7, 16, 33],
  );
  assert.deepEqual(
    yieldsAt(() => true, false),
    [],
  );
  assert.deepEqual(
    yieldsAt((second) => second % 3 > 0, true),
    [],
  );
});

test('a standby without a leader is neither ready nor healthy, except during a takeover', () => {
  for (const check of ['ready', 'healthy'] as const) {
    assert.equal(whyLeaderless(check, 8000, false), null);
    assert.equal(whyLeaderless(check, 20_000, false), 'no replica has led for 20 s');
  }
  assert.equal(whyLeaderless('ready', 20_000, true), 'this standby can’t reach the leader');
  assert.equal(whyLeaderless('healthy', 20_000, true), null);
});
