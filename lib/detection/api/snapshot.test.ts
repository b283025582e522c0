import assert from 'node:assert/strict';
import { test } from 'node:test';

import { changesSince } from '../snapshots.ts';
import { playJob, REFUSED } from '../testdata/job.ts';
import type { DetectionServices } from './services.ts';
import { nodeSnapshot } from './snapshot.ts';

const fleetOf = (count: number): string => {
  const targets = Array.from({ length: count }, (_, i) => `h:${i + 1}`);
  return JSON.stringify({ heartbeats: [{ name: 'web', interval: '1s', static_configs: [{ targets }] }] });
};

test('a large fleet is read in parts, and what changes or restarts between them is not lost', async () => {
  let job = playJob(fleetOf(2500));
  job.run(2);
  const sizes: number[] = [];
  let meanwhile = (): unknown => job.run(2, REFUSED);
  const read = (version: number, limit?: number) => {
    const changes = changesSince(job.state, version, { wall: 0, mono: 0 }, limit);
    if (sizes.push(changes.nodes.length) === 1) meanwhile();
    return Promise.resolve(changes);
  };
  const engine = { detection: { changesSince: read } } as unknown as DetectionServices;
  const { nodes, clusters } = await nodeSnapshot(engine, null).state();
  assert.equal(nodes.size, 2500);
  assert.equal(nodes.get('h:1')?.status.state, 'down');
  assert.equal(clusters.get('web')?.status.level, 'degraded');
  assert.equal(Math.max(...sizes), 1000);

  job.configure(fleetOf(2400));
  sizes.length = 0;
  meanwhile = () => (job = playJob(fleetOf(3), job.past()));
  assert.equal((await nodeSnapshot(engine, null).state()).nodes.size, 3);
});
