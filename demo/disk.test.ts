import assert from 'node:assert/strict';
import { test } from 'node:test';

import { freeBytes } from './disk.ts';
import { conditionsOf, valueOf } from './supervisor/faults.ts';

const AT = 1_800_000_000_000;

const freeAfter = (kinds: readonly string[], seconds: readonly number[], node = 'kv-1'): number[] => {
  const faults = kinds.map((kind) => {
    const command = { kind, node: 'kv-1' };
    return { ...command, id: kind, at: AT, value: valueOf(command) };
  });
  const conditions = conditionsOf(node, faults, () => []);
  return seconds.map((each) => freeBytes(conditions, AT + 1000 * each) / 1e9);
};

test('a disk fills evenly in five minutes, and only that of its member', () => {
  assert.deepEqual(freeAfter(['disk-fill'], [-60, 0, 75, 150, 300, 900]), [4, 4, 3, 2, 0, 0]);
  assert.deepEqual(freeAfter(['disk-fill'], [300], 'kv-2'), [4]);
  assert.deepEqual(freeAfter([], [300]), [4]);
});

test('a full disk is full at once, also while it was filling', () => {
  assert.deepEqual(freeAfter(['disk-fill', 'disk-full'], [0, 10]), [0, 0]);
});
