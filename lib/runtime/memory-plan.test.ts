import assert from 'node:assert/strict';
import { test } from 'node:test';

import { memoryPlan } from './memory-plan.ts';

const MIB = 1024 * 1024;

const planned = (memoryMb: number, heapMb: number): number[] => {
  const plan = memoryPlan({ memoryBytes: memoryMb * MIB, heapBytes: heapMb * MIB });
  return [Math.round(plan.workingBytes / MIB), plan.youngMb.data, plan.sandboxMb];
};

test('a container’s limit leaves room for the code of all threads, whatever the limit of a heap is', () => {
  assert.deepEqual(planned(512, 256), [154, 12, 153]);
  assert.deepEqual(planned(1024, 4096), [461, 24, 460]);
});

test('the heap is the limit on a large machine, and a tiny container still evaluates rules', () => {
  assert.deepEqual(planned(65_536, 4096), [4096, 24, 512]);
  assert.deepEqual(planned(200, 256), [128, 12, 128]);
});

test('a large fleet gets more room for new objects, as far as the memory allows', () => {
  const roomIn = (memoryMb: number): number[] =>
    [0, 300, 800, 20_000].map(
      memoryPlan({ memoryBytes: memoryMb * 2 ** 20, heapBytes: 2 ** 32 }).watchYoungMb,
    );
  assert.deepEqual(
    [roomIn(512), roomIn(8192)],
    [
      [12, 15, 32, 32],
      [24, 24, 40, 72],
    ],
  );
});
