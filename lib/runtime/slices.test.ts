import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createSlices } from './slices.ts';

/** Each step takes 2 ms. */
const start = () => {
  const world = { now: 0, log: '' };
  const waiting: (() => void)[] = [];
  const run = createSlices(
    () => world.now,
    (work) => waiting.push(work),
  );
  const work = (name: string, steps: number) => () => {
    world.now += 2;
    world.log += name;
    return (steps -= 1) > 0;
  };
  const finish = (): string => {
    for (const slice of waiting) {
      world.log += '|';
      slice();
    }
    return world.log;
  };
  return { world, run, work, finish };
};

test('work is done in order, with reads between its slices', () => {
  const { run, work, finish } = start();
  run([work('a', 4), work('b', 3)], 50);
  assert.equal(finish(), 'aaa|abb|b');
});

test('nothing is done after the deadline, even if the reads took until then', () => {
  const { world, run, work, finish } = start();
  run([work('a', 100)], 50);
  world.now = 50;
  assert.equal(finish(), 'aaa|');
});

test('new work replaces what is left, and gets no more slices than that', () => {
  const { run, work, finish } = start();
  run([work('a', 100)], 50);
  run([work('b', 7)], 50);
  assert.equal(finish(), 'aaabbb|bbb|b');
});
