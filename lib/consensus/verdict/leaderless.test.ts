import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeState } from '#lib/model/clusters/node.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';

import { createJudgedView } from '#lib/consensus/testdata/judged-view.ts';

const NODES = ['a', 'b', 'c'];

/** The status of three equal nodes, of which `a` reports these fields. */
const statusOf = (fields: Readonly<Record<string, FieldValue>>, states: readonly NodeState[]) => {
  const view = createJudgedView({
    id: 'work',
    name: 'work',
    system: 'rabbitmq',
    protocol: 'none',
    termKind: 'term',
    leadership: 'none',
    electionTimeoutMs: 5000,
    staleMs: { metrics: 8000 },
    peerSilenceMs: 75_000,
    groups: 'queue',
    members: NODES.map((node) => ({ node, zone: null, address: null, names: [] })),
    isListed: false,
    restored: null,
  });
  for (const at of [0, 5000])
    for (const node of NODES)
      view.read({
        node,
        endpoint: 'metrics',
        sentAt: at,
        observedAt: at,
        error: null,
        isDenied: false,
        fields: { role: 'peer', ...(node === 'a' ? fields : {}) },
      });
  const liveness = (node: string) => ({ state: states[NODES.indexOf(node)] ?? 'up', withheld: false });
  const { status } = view.evaluate(5100, liveness);
  assert.deepEqual([status.leader, status.quorum], [null, null]);
  return [status.level, status.sentence.code, status.why?.code];
};
const queue = (leader: string | null, inSync: number) => ({
  groups: [{ id: '/ orders', leader, replicas: 3, inSync, minInSync: 2 }],
});
const UP = ['up', 'up', 'up'] as const;
const ONE_UP = ['up', 'down', 'down'] as const;

test('nodes that respond but can’t serve clients are a problem, and an outage if there are no others', () => {
  const idle = { role: 'candidate' };
  assert.deepEqual(statusOf(idle, UP), ['degraded', 'verdict.nodes-up', 'why.not-serving']);
  assert.deepEqual(statusOf(idle, ONE_UP), ['lost', 'verdict.none-serving', 'why.down']);
  assert.deepEqual(statusOf({ size: 5 }, UP), ['unknown', 'verdict.unmonitored', undefined]);
});

test('a cluster without a leader is as healthy as its nodes, their connections and their queues', () => {
  const lost = { id: 'b', up: false, lastHeardMs: null, rttMs: null, rtts: null };
  const expected = [
    [{}, UP, ['healthy', 'verdict.nodes-up', undefined]],
    [queue('a', 3), UP, ['healthy', 'verdict.nodes-up', undefined]],
    [{ peers: [lost] }, UP, ['degraded', 'verdict.nodes-up', 'why.links']],
    [{ alarms: ['memory'] }, UP, ['degraded', 'verdict.nodes-up', 'why.alarm']],
    [queue('a', 2), UP, ['degraded', 'verdict.nodes-up', 'why.groups-behind']],
    [{}, ONE_UP, ['degraded', 'verdict.nodes-down', 'why.down']],
    [queue('a', 1), ONE_UP, ['at-risk', 'verdict.refuses', 'why.groups-below-min']],
    [queue(null, 1), ONE_UP, ['lost', 'verdict.groups-leaderless', 'why.down']],
    [queue(null, 0), ['down', 'down', 'down'], ['lost', 'verdict.nodes-none', 'why.down']],
  ] as const;
  for (const [fields, states, status] of expected)
    assert.deepEqual(statusOf(fields, states), status, JSON.stringify([fields, states]));
});
