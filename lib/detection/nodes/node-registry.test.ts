import assert from 'node:assert/strict';
import { test } from 'node:test';

import { playStarved } from '../testdata/starved.ts';

const clusterOf = (name: string, ...nodes: string[]) => ({
  name,
  system: 'raft',
  members: nodes.map((node, i) => ({ node, address: `127.0.0.1:${i + 1}` })),
});

test('of the clusters and checks that were removed, only the last few keep what they have learned', () => {
  const { configure, state } = playStarved();
  for (let i = 0; i < 50; i += 1)
    configure(
      JSON.stringify({
        clusters: [clusterOf(`c${i}`, `m${i}`), ...(i < 49 ? [clusterOf('old', 'n1')] : [])],
        heartbeats: [{ name: `j${i}`, static_configs: [{ targets: ['127.0.0.1:9'] }] }],
      }),
    );
  assert.deepEqual(
    ['c0', 'j0', 'c30', 'old', 'c48', 'c49', 'j49'].filter((name) => name in state.learned()),
    ['old', 'c48', 'c49', 'j49'],
  );
});

test('a cluster forgets the metrics of a member that was replaced', () => {
  const { configure, run, state, now } = playStarved();
  run(5000);
  configure(JSON.stringify({ clusters: [clusterOf('kv', 'n1', 'n2', 'n4')] }));
  assert.deepEqual(
    state.groups
      .get('kv')
      ?.memory.metrics.all(now())
      .map(({ node }) => node),
    ['n1', 'n2'],
  );
});

test('a new plan doesn’t queue the clusters that it leaves alone', () => {
  const { configure, run, state, now } = playStarved();
  const fleet = (last: string): string =>
    JSON.stringify({ clusters: [clusterOf('kv', 'n1', 'n2', 'n3'), clusterOf('other', last)] });
  configure(fleet('m1'));
  run(30_500);
  configure(fleet('m2'));
  const plannedAt = now();
  run(100);
  assert.ok((state.groups.get('kv')?.outlook()?.at ?? Infinity) < plannedAt);
});
