import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createCatchUp } from './watermarks.ts';

test('after an outage, those who wrote before it are awaited, but not forever', () => {
  const catchUp = createCatchUp();
  const awaited = (at: number, other: number) =>
    catchUp.awaited(
      new Map([
        ['own', at],
        ['other', other],
        ['retired', -1e6],
      ]),
      at,
    );
  assert.deepEqual(awaited(1000, 0), []);
  catchUp.failed(600_000);
  assert.deepEqual(awaited(605_000, 0), ['other']);
  assert.deepEqual(awaited(610_000, 610_000), []);
  assert.deepEqual(awaited(620_000, 610_000), []);
  catchUp.failed(700_000);
  assert.deepEqual(awaited(999_000, 610_000), ['other']);
  assert.deepEqual(awaited(1_000_000, 610_000), []);
});
