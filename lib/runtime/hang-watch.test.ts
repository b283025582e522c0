import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createHangWatch } from './hang-watch.ts';

/** How many checks pass until a thread counts as hung. @param cpuMs used between two checks; null: it doesn't answer */
const checksUntilHung = async (
  cpuMs: number | null,
  runsAt = (check: number): boolean => check === 0,
): Promise<number> => {
  let check = 0;
  let hungAt = Infinity;
  const watch = createHangWatch({
    worker: {
      cpuUsage: () =>
        cpuMs === null
          ? new Promise(() => undefined)
          : Promise.resolve({ user: check * cpuMs * 1000, system: 0 }),
    },
    hasRun: () => runsAt(check),
    heartbeatMs: () => 250,
    limitMs: 20_000,
    onHung: () => (hungAt = Math.min(hungAt, check)),
  });
  for (; check < 300; check += 1) await Promise.race([watch.check(), new Promise(setImmediate)]);
  return hungAt;
};

test('a thread that computes or is blocked without end is hung', async () => {
  assert.equal(await checksUntilHung(1000), 20);
  assert.equal(await checksUntilHung(0), 20);
});

test('a thread gets more time on a starved machine, and at its start', async () => {
  assert.equal(await checksUntilHung(100), 191);
  assert.equal(await checksUntilHung(1000, () => false), 199);
});

test('stalls that end, and a wait in a system call, are no hang', async () => {
  assert.equal(await checksUntilHung(1000, (check) => check % 15 === 0), Infinity);
  assert.equal(await checksUntilHung(null), Infinity);
});
