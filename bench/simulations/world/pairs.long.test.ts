import assert from 'node:assert/strict';
import { test } from 'node:test';

import { Random } from '#bench/harness/random.ts';

import { pairText, playPair } from './pairs.ts';
import { World } from './world.ts';

test('with two faults, each named cause is worth repairing, no step does harm, and all surfaces agree', async () => {
  // With a wrong clock, a link that costs nothing, and a member that only some peers and not the monitor reach.
  const rare = [68, 138, 237, 643];
  const outcomes = await Array.fromAsync([...Array.from({ length: 36 }, (_, i) => i + 1), ...rare], (seed) =>
    playPair(seed),
  );
  assert.deepEqual(outcomes.filter(({ mistakes }) => mistakes.length > 0).map(pairText), []);
  assert.ok(outcomes.some(({ causes }) => causes > 1));
});

test('many troubled clusters are diagnosed as soon as one is', async () => {
  const seats = Array.from({ length: 240 }, (_, i) => {
    const id = `g${Math.floor(i / 3)}`;
    return { id: `${id}-${i % 3}`, host: `h${i}`, zone: 'a', group: { id, protocol: 'raft' as const } };
  });
  using world = new World({ seats, monitors: ['monitor'] }, new Random(1), 0);
  await world.agenda.runUntil(8000);
  for (const { members } of world.groups) members[2]?.end();
  await world.agenda.runUntil(15_000);
  const clusters = [...(world.monitors[0]?.projection()?.clusters.values() ?? [])];
  assert.equal(clusters.filter(({ diagnosis }) => diagnosis !== undefined).length, world.groups.length);
});
