import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createGroup } from '#lib/consensus/create-group.ts';
import type { Group } from '#lib/consensus/group.ts';

import { createSeriesClusters } from './clusters.ts';
import { seriesLiveness } from './liveness.ts';

/** The state of a member that was scraped 5 s ago. */
const stateOf = (source: string, text: string, downMs: number): string[] => {
  const groups = new Map<string, Group>();
  const clusters = createSeriesClusters(groups, () => false);
  const members = [{ instance: 'a', id: null, at: 0, text }];
  const readings = [{ source, key: 'job', site: '', intervalMs: 15_000, isConclusive: true, members }];
  clusters.take(readings, { wall: 0, mono: 0 });
  for (const [id, plan] of clusters.addTo({ nodes: new Map(), clusters: new Map(), probes: [] }).clusters)
    groups.set(id, createGroup(plan, null, 0));
  clusters.read(readings, { wall: 0, mono: 0 }, () => undefined);
  return [...groups.values()].map((group) => seriesLiveness(group, 'a', downMs, 5000).state);
};

test('a member is down if it went down after its last scrape, but not if its exporter did', () => {
  assert.deepEqual(stateOf('etcd', 'etcd_server_is_leader 1\n', 1000), ['down']);
  assert.deepEqual(stateOf('etcd', 'etcd_server_is_leader 1\n', 9000), ['up']);
  assert.deepEqual(stateOf('zookeeper-exporter', '', 1000), ['unknown']);
});
