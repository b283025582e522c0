import assert from 'node:assert/strict';
import { test } from 'node:test';

import { judge } from './write-judge.ts';

/** One a second for a minute. They fail from second 30 on. */
const writes = Array.from({ length: 60 }, (_, i) => ({
  from: i * 1000,
  to: i * 1000 + 100,
  isAccepted: i < 30,
}));
const at = (second: number, level: string, sentence = '', changes: number[] = []) =>
  judge({ at: second * 1000, level, sentence, why: '', findings: [], margin: null }, writes, changes);

test('a claim is wrong if all writes of the last ten seconds contradict it', () => {
  assert.deepEqual(
    [20, 39, 41].map((second) => at(second, 'healthy')),
    ['right', 'unsettled', 'wrong'],
  );
  assert.equal(at(50, 'degraded', 'kv is degraded but working.'), 'wrong');
  assert.deepEqual(
    [20, 50].map((second) => at(second, 'lost', 'kv can’t accept writes.')),
    ['wrong', 'right'],
  );
});

test('not knowing is no claim, and nothing is judged just after a change or without writes', () => {
  assert.equal(at(50, 'unknown'), 'open');
  assert.deepEqual(
    [at(50, 'healthy', '', [45_000]), at(5, 'healthy'), at(70, 'healthy')],
    Array(3).fill('unsettled'),
  );
});
