import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';

import { failuresOf } from './report.ts';
import { play } from './run.ts';
import { drawScenario } from './scenario.ts';

const WORLDS = 100;
/** Usually enough for two faults. */
const END_MS = 35_000;

/** Seeds of worlds with a single group. One world with forty groups takes as long as all of these together. */
const smallSeeds = (count: number): number[] => {
  const seeds: number[] = [];
  for (let seed = 1; seeds.length < count; seed += 1) {
    const { seats } = drawScenario(new Random(seed));
    if (new Set(seats.flatMap(({ group }) => group?.id ?? [])).size === 1) seeds.push(seed);
  }
  return seeds;
};

test('the monitor makes no plainly false claim, whatever fails', async () => {
  const outcomes = await Array.fromAsync(smallSeeds(WORLDS), (seed) => play(seed, { endMs: END_MS }));
  assert.deepEqual(outcomes.flatMap(failuresOf), []);
});

test('no evaluation that is skipped would have changed a verdict', async () => {
  const outcomes = await Array.fromAsync(smallSeeds(12), (seed) =>
    play(seed, { endMs: END_MS, isCalm: true }),
  );
  assert.deepEqual(outcomes.flatMap(failuresOf), []);
  assert.ok(outcomes.every(({ skipped }) => skipped.count > 0));
});

test('a loss of the monitor’s network that is too short to report makes no node down', async () => {
  assert.deepEqual(failuresOf(await play(129)), []);
});

for (const [rule, seeds] of Object.entries({
  'a member that a peer on its side of a partition hears isn’t down': [2, 32, 280, 314, 423, 681],
  'nor is one whose only witness has no leader': [482],
  'the repair of a link doesn’t lower the margin': [265],
  'a cluster may stay degraded for a moment after its member was': [413, 514],
  'the alert that a cluster is unknown doesn’t claim that it has no leader': [967],
}))
  test(rule, async () => {
    const outcomes = await Array.fromAsync(seeds, (seed) => play(seed));
    assert.deepEqual(outcomes.flatMap(failuresOf), []);
  });

test('the same seed gives the same world, faults and claims', async () => {
  const transcript = async (): Promise<string[]> => {
    const lines: string[] = [];
    await play(7, { endMs: END_MS, write: (line) => lines.push(line) });
    return lines;
  };
  assert.deepEqual(await transcript(), await transcript());
});

test('an observer prevents false claims that the monitor alone can’t avoid', async () => {
  for (const seed of [3, 14]) {
    assert.notDeepEqual((await play(seed)).falseClaims, []);
    assert.deepEqual((await play(seed, { isObserved: true })).falseClaims, []);
  }
  const outcomes = await Array.fromAsync(smallSeeds(10), (seed) =>
    play(seed, { endMs: END_MS, isObserved: true }),
  );
  assert.deepEqual(outcomes.flatMap(failuresOf), []);
});
