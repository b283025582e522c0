import assert from 'node:assert/strict';
import { test } from 'node:test';

import { isBlind, isFalseAlarm, wrongIn } from './judge.ts';

/** One of three members leads until it dies at 10 s. Another one leads from 12 s on, and the first returns at 30 s. */
const TRUTH = {
  leaders: [
    { at: 0, value: 'a' },
    { at: 10_000, value: null },
    { at: 12_000, value: 'b' },
  ],
  answering: [
    { at: 0, value: ['a', 'b', 'c'] },
    { at: 10_000, value: ['b', 'c'] },
    { at: 30_000, value: ['a', 'b', 'c'] },
  ],
};
const at = (seconds: number, leader: string | null, level = 'healthy', down: readonly string[] = []) => ({
  at: seconds * 1000,
  leader,
  level,
  sentence: '',
  down,
});

test('what is shown may be a moment old, but not longer', () => {
  for (const right of [
    at(5, 'a'),
    at(11, 'a'),
    at(11, null, 'lost', ['a']),
    at(13, null),
    at(13, 'b'),
    at(31, 'b', 'at-risk', ['a']),
  ])
    assert.equal(wrongIn(right, TRUTH), null, JSON.stringify(right));
  for (const wrong of [
    at(5, 'b'),
    at(15, 'a'),
    at(20, 'b', 'lost'),
    at(20, 'b', 'at-risk', ['c']),
    at(40, 'b', 'healthy', ['a']),
  ])
    assert.notEqual(wrongIn(wrong, TRUTH), null, JSON.stringify(wrong));
  assert.deepEqual(
    [at(5, null), at(11, null), at(20, null), at(20, 'a')].map((shown) => isBlind(shown, TRUTH)),
    [true, false, true, false],
  );
});

test('a critical alert is false if what it says never held shortly before', () => {
  const isFalse = (rule: string, seconds: number, node: string | null = null): boolean =>
    isFalseAlarm({ rule, node, firedAt: new Date(seconds * 1000).toISOString() }, TRUTH, 3);
  assert.deepEqual(
    [isFalse('NodeDown', 12, 'a'), isFalse('NodeDown', 12, 'b'), isFalse('NodeDown', 60, 'a')],
    [false, true, true],
  );
  assert.deepEqual([isFalse('NoLeader', 14), isFalse('NoLeader', 40)], [false, true]);
  assert.deepEqual([isFalse('QuorumLost', 12), isFalse('LeaderContested', 12)], [true, true]);
});
