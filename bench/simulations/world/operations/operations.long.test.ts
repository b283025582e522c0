import assert from 'node:assert/strict';
import { test } from 'node:test';

import { OPERATIONS } from './operations.ts';
import { operate } from './run.ts';

const SEEDS = 2;

for (const [i, name] of Object.keys(OPERATIONS).entries())
  test(`the monitor follows the operation ${name}, also across its own restarts`, async () => {
    for (let seed = i * SEEDS + 1; seed <= (i + 1) * SEEDS; seed += 1)
      assert.deepEqual(await operate(seed, [name]), []);
  });
