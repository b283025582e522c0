import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';

import { createDerivedMetrics } from '../derived-metrics.ts';
import { createFailures } from '../nodes/failures.ts';
import { createClusterEvaluator } from './cluster-evaluator.ts';
import { createIsolation } from '../nodes/isolation.ts';
import { createOutput } from '../output.ts';
import { createSelfMonitoring } from '../self/self-monitoring.ts';
import { planOf } from '../plan.ts';
import { createPools } from '../suspicion/pools.ts';
import { createNodeRegistry } from '../nodes/node-registry.ts';
import { createPods } from '../nodes/pods.ts';
import { createVersions } from '../versions.ts';
import { createWitnesses } from '../witnesses.ts';
import { createSchedule } from './schedule.ts';

const CONFIG = `clusters:
  - name: kv
    system: etcd
    members:
      - { node: n1, address: "10.0.0.1:2379" }
      - { node: n2, address: "10.0.0.2:2379" }
      - { node: n3, address: "10.0.0.3:2379" }
      - { node: ff, address: "10.0.0.4:2379" }
`;

/** A cluster of three members and a learner that isn't serving yet. Everything is real except the network. */
const setUp = () => {
  const loaded = loadConfig(CONFIG, 'q.yml');
  assert.ok(loaded.ok);
  const at = { wall: 1000, mono: 1000 };
  const output = createOutput('m', 'b');
  output.begin(at);
  const versions = createVersions();
  const health = createSelfMonitoring(output);
  const derivedMetrics = createDerivedMetrics('m', output);
  const registry = createNodeRegistry({ output, versions, pools: createPools(), derivedMetrics, health });
  const plan = planOf(loaded.config, {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(),
    found: () => null,
    leader: () => null,
  });
  registry.sync(plan, loaded.config.detection, at);
  const failures = createFailures('m', output, registry.nodes);
  const isolation = createIsolation(output, health, registry.nodes);
  const clusterEvaluator = createClusterEvaluator({
    witnesses: createWitnesses(),
    output,
    failures,
    registry,
    health,
    isolation,
    derivedMetrics,
    versions,
    schedule: createSchedule(registry.changed),
    stoppableIn: () => [],
    isReadProven: () => true,
    plannedLeaderOf: () => null,
    reachedLimitOf: () => undefined,
    pods: createPods(registry),
  });
  const round = (mono: number, isFull: boolean): void => {
    clusterEvaluator.begin({ wall: 1000, mono }, isFull);
    while (clusterEvaluator.hasNext()) clusterEvaluator.next({ wall: 1000, mono });
  };
  const listings = (): (readonly MemberSeen[])[] => output.effects().listed.map(({ members: all }) => all);
  const respond = (endpoint: string, bodyOf: (i: number) => object): void => {
    for (const probe of plan.probes)
      if (probe.reads === endpoint && probe.node !== 'ff')
        registry.groups.get('kv')?.read(probe, {
          sentAt: 999,
          at: 1000,
          monoAt: 5000,
          outcome: 'ok',
          rttMs: 1,
          error: null,
          body: Buffer.from(JSON.stringify(bodyOf(Number(probe.node.slice(1))))),
          status: 200,
        });
    for (const group of registry.groups.values()) registry.changed.add(group);
    round(5000, true);
  };
  return {
    respond,
    listings,
    round,
    registry,
    plan,
    detection: loaded.config.detection,
    at,
    pending: () => output.effects().events.length,
    write: (node: string) => derivedMetrics.writeNode(registry.nodes.get(node) ?? assert.fail(), 1000),
    removeAll: () =>
      registry.sync({ nodes: new Map(), clusters: new Map(), probes: [] }, loaded.config.detection, at),
    ended: () => output.effects().series.flatMap(({ stale }) => stale),
  };
};

const members = (fourth: object) => ({
  members: [
    ...[1, 2, 3].map((i) => ({ ID: `${i}`, name: `n${i}`, clientURLs: [`http://10.0.0.${i}:2379`] })),
    { ID: '255', isLearner: true, peerURLs: ['http://10.0.0.4:2380'], ...fourth },
  ],
});

test('publishes the member list when a known member starts serving, even without a status change', () => {
  const { respond, listings, pending } = setUp();
  respond('status', (i) => ({ header: { member_id: `${i}` }, leader: '1', raftTerm: '2', raftIndex: '9' }));
  respond('members', () => members({}));
  const events = pending();
  assert.deepEqual(listings().at(-1)?.at(-1)?.urls, []);
  respond('members', () => members({ name: 'n4', clientURLs: ['http://10.0.0.4:2379'] }));
  assert.equal(pending(), events);
  assert.deepEqual(listings().at(-1)?.at(-1)?.urls, ['http://10.0.0.4:2379']);
});

test('ends the series of removed nodes and clusters, so that rules do not see their last state', () => {
  const { respond, write, removeAll, ended } = setUp();
  respond('status', (i) => ({ header: { member_id: `${i}` }, leader: '1', raftTerm: '2', raftIndex: '9' }));
  write('n1');
  assert.deepEqual(ended(), []);
  removeAll();
  const names = ended().map((labels) => `${labels.__name__} ${labels.node ?? labels.cluster}`);
  assert.ok(names.includes('quorate_node_state n1'));
  assert.ok(names.includes('quorate_cluster_has_leader kv'));
});

test('evaluates a cluster with a new member list by its new members only', () => {
  const { respond, round, registry, plan, detection, pending, at } = setUp();
  const before = registry.groups.get('kv') ?? assert.fail();
  const kv = plan.clusters.get('kv') ?? assert.fail();
  registry.changed.add(before);
  registry.sync(
    { ...plan, clusters: new Map([['kv', { ...kv, members: kv.members.slice(0, 3) }]]) },
    detection,
    at,
  );
  assert.notEqual(registry.groups.get('kv'), before);
  respond('status', (i) => ({ header: { member_id: `${i}` }, leader: '1', raftTerm: '2', raftIndex: '9' }));
  const events = pending();
  round(6000, false); // long after the first snapshot was due
  assert.equal(pending(), events);
});

test('does not report a missing leader while no member can be read', () => {
  const { respond, round, ended } = setUp();
  respond('status', (i) => ({ header: { member_id: `${i}` }, leader: '1', raftTerm: '2', raftIndex: '9' }));
  round(60_000, true);
  assert.ok(ended().some(({ __name__ }) => __name__ === 'quorate_cluster_has_leader'));
});
