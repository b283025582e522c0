import assert from 'node:assert/strict';
import { test } from 'node:test';

import { timeGrid, valuesOn } from './time-grid.ts';

test('points keep their places as time passes, and missing ones stay gaps', () => {
  const grid = timeGrid(3_605_999, 3_600_000);
  assert.deepEqual(grid, { from: 0, to: 3_600_000, stepMs: 12_000 });
  assert.deepEqual(timeGrid(3_611_999, 3_600_000), grid);
  assert.deepEqual(
    valuesOn({ from: 0, to: 3000, stepMs: 1000 }, [
      { at: 0, value: 1 },
      { at: 2000, value: Infinity },
      { at: 3000, value: 4 },
    ]),
    [1, null, null, 4],
  );
});

test('a shorter last step has a value of its own', () => {
  const points = [
    { at: 72_000, value: 1 },
    { at: 75_000, value: 2 },
  ];
  assert.deepEqual(valuesOn({ from: 0, to: 75_000, stepMs: 72_000 }, points), [null, 1, 2]);
});
