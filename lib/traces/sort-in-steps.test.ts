import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';

import { sortInSteps } from './sort-in-steps.ts';

test('sorts like a sort without steps, whatever the size, and can be paused often', () => {
  const random = new Random(5);
  for (const size of [0, 1, 8191, 8192, 8193, 50_000]) {
    const values = Int32Array.from({ length: size }, () => random.below(1000) - 500);
    const expected = values.toSorted();
    const sorting = sortInSteps(values, (a, b) => a - b);
    let steps = 0;
    let step = sorting.next();
    for (; step.done !== true; step = sorting.next()) steps += 1;
    assert.deepEqual(step.value, expected);
    assert.ok(steps >= Math.floor(size / 8192), `${steps} steps`);
  }
});
