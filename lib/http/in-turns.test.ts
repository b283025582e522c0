import assert from 'node:assert/strict';
import { test } from 'node:test';

import { mapping } from '#lib/model/task.ts';

import { runInTurns } from './in-turns.ts';

test('a long task lets others run after each turn, and a short one does not wait', async () => {
  for (const [stepMs, expected] of [
    [5, [1, 2, 'other', 3]],
    [1, [1, 2, 3]],
  ] as const) {
    let now = 0;
    const log: (number | string)[] = [];
    const other = setImmediate(() => log.push('other'));
    const double = (item: number): number => {
      now += stepMs;
      log.push(item);
      return 2 * item;
    };
    assert.deepEqual(await runInTurns(mapping([1, 2, 3], double), () => now), [2, 4, 6]);
    assert.deepEqual(log, expected);
    clearImmediate(other);
  }
});
