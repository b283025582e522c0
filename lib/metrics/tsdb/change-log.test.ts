import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ChangeLog } from './change-log.ts';
import type { LogChunk } from './change-log.ts';

const ENTRIES = 40_000;

/** A log in which seven series take turns. */
const filled = (spare: LogChunk[], base: number): ChangeLog => {
  const log = new ChangeLog(spare);
  for (let i = 0; i < ENTRIES; i += 1) log.push(i % 7, Math.floor(i / 7), base + i);
  return log;
};

test('a log in the memory of an earlier one has only its own entries, across all chunks', () => {
  const spare: LogChunk[] = [];
  filled(spare, 1e6).release();
  assert.notEqual(spare.length, 0);
  const log = filled(spare, 0);
  assert.equal(spare.length, 0);
  const { ref, value } = log.slice(100, ENTRIES + 5);
  assert.deepEqual(
    [...value],
    Array.from({ length: ENTRIES - 100 }, (_, i) => 100 + i),
  );
  assert.ok(ref.every((series, i) => series === (100 + i) % 7));
  const values: number[] = [];
  log.chain(3, -1, Infinity, { entries: [], ordinals: [], values });
  assert.deepEqual(
    values.toReversed(),
    Array.from({ length: ENTRIES }, (_, i) => i).filter((i) => i % 7 === 3),
  );
});
