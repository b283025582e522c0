import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FAULTS, playTruncation, playTwoLeaders } from './replicated.ts';

test('what a leader writes while it is cut off is shown before it is discarded', async () => {
  const { truncations, predicted, falsePredictions } = await playTruncation(
    1,
    FAULTS['a leader is cut off for 5–9 s'],
  );
  assert.ok(truncations > 0);
  assert.deepEqual({ predicted, falsePredictions }, { predicted: truncations, falsePredictions: 0 });
});

test('nothing is predicted for a follower that only falls behind', async () =>
  assert.equal((await playTruncation(1, FAULTS['a follower only falls behind'])).predictions, 0));

test('two leaders in one term are reported within a second', async () => {
  // Only some seeds elect both in the same term, and any change to the monitor's requests changes which.
  const delays = (await Array.fromAsync({ length: 12 }, (_, i) => playTwoLeaders(i + 1))).filter(
    (ms) => ms !== null,
  );
  assert.ok(delays.length > 0);
  assert.ok(Math.max(...delays) <= 1000, `reported after ${delays.join(', ')} ms`);
});
