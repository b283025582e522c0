import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FAULTS, playTruncation, playTwoLeaders } from './replicated.ts';

test('what a leader writes while it is cut off is shown before it is discarded', () => {
  const { truncations, predicted, falsePredictions } = playTruncation(
    1,
    FAULTS['a leader is cut off for 5–9 s'],
  );
  assert.ok(truncations > 0);
  assert.deepEqual({ predicted, falsePredictions }, { predicted: truncations, falsePredictions: 0 });
});

test('nothing is predicted for a follower that only falls behind', () =>
  assert.equal(playTruncation(1, FAULTS['a follower only falls behind']).predictions, 0));

test('two leaders in one term are reported within a second', () =>
  assert.ok((playTwoLeaders(1) ?? Infinity) <= 1000));
