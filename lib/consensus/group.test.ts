import assert from 'node:assert/strict';
import { test } from 'node:test';

import { planOf } from '#lib/detection/plan.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { createGroup } from './create-group.ts';

const CONFIG = `clusters:
  - name: kv
    system: raft
    members:
      - { node: a, address: 10.0.0.1:1 }
      - { node: b, address: 10.0.0.2:1 }
      - { node: c, address: 10.0.0.3:1 }
`;
const loaded = loadConfig(CONFIG, 'q.yml');
assert.ok(loaded.ok);

const planWithout = (without: readonly string[]) =>
  planOf(loaded.config, {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(without),
    found: () => null,
    leader: () => null,
  });

const answer = (body: string): ProbeAnswer => ({
  sentAt: 0,
  at: 1,
  monoAt: 1,
  outcome: 'ok',
  rttMs: 1,
  error: null,
  body: Buffer.from(body),
  status: 200,
});
const metricsOf = (id: string): string =>
  `raft_state{state="leader"} ${id === 'a' ? 1 : 0}\nraft_state{state="follower"} ${id === 'a' ? 0 : 1}\nraft_term 7\nraft_leader_info{leader="a"} 1\nraft_commit_index 40\n`;

test('polls metrics only from members without a status endpoint', () => {
  const probes = (without: readonly string[]): string[] =>
    planWithout(without)
      .probes.filter((probe) => probe.endpoint === 'metrics')
      .map((probe) => probe.key);
  assert.deepEqual(probes([]), []);
  assert.deepEqual(probes(['kv/b/status']), ['kv/b/metrics']);
});

test('finds leader, term and quorum from metrics alone', () => {
  const plan = planWithout(['kv/a/status', 'kv/b/status', 'kv/c/status']);
  const cluster = plan.clusters.get('kv');
  assert.ok(cluster);
  const group = createGroup(cluster, null, 0);
  for (const probe of plan.probes)
    if (probe.endpoint === 'metrics') group.read(probe, answer(metricsOf(probe.node)));
  group.evaluate({ mono: 2, wall: 2 }, () => ({ state: 'up', withheld: false }));
  const status = group.status();
  assert.equal(status?.level, 'healthy');
  assert.deepEqual(
    [status?.leader?.node, status?.leader?.term?.text, status?.quorum?.margin.pessimistic],
    ['a', '7', 1],
  );
  assert.equal(group.numbers().commit?.index, '40');
});

test('statements stay fresh when our wall clock is set', () => {
  const plan = planWithout(['kv/a/status', 'kv/b/status', 'kv/c/status']);
  const cluster = plan.clusters.get('kv');
  assert.ok(cluster);
  const group = createGroup(cluster, null, 0);
  for (const probe of plan.probes)
    if (probe.endpoint === 'metrics') group.read(probe, answer(metricsOf(probe.node)));
  const liveness = () => ({ state: 'up', withheld: false }) as const;
  group.evaluate({ mono: 2, wall: 1000 }, liveness);
  assert.deepEqual(group.evaluate({ mono: 3, wall: 3_600_000 }, liveness), []);
  assert.equal(group.status()?.since, 1000);
});

test('ignores reports about a peer until an election timeout has passed', () => {
  const plan = planWithout([]);
  const cluster = plan.clusters.get('kv');
  const probe = plan.probes.find(({ key }) => key === 'kv/a/status');
  assert.ok(cluster && probe);
  const group = createGroup(cluster, null, 0);
  const status = { state: 'follower', term: 7, leader: 'b', peers: [{ id: 'c', up: true }] };
  const hearsAt = (monoAt: number): boolean => {
    group.read(probe, { ...answer(JSON.stringify(status)), monoAt });
    return group.peersHear('c', monoAt, monoAt, false);
  };
  assert.deepEqual([hearsAt(1500), hearsAt(2500)], [false, true]);
});

test('a status that is not JSON makes the member unreadable and does not throw', () => {
  const plan = planWithout([]);
  const cluster = plan.clusters.get('kv');
  assert.ok(cluster);
  const group = createGroup(cluster, null, 0);
  for (const probe of plan.probes) if (probe.endpoint === 'status') group.read(probe, answer('<html>'));
  group.evaluate({ mono: 2, wall: 2 }, () => ({ state: 'up', withheld: false }));
  assert.equal(group.status()?.level, 'unknown');
  assert.deepEqual(
    group.status()?.members.map((member) => member.readError),
    ['unreadable', 'unreadable', 'unreadable'],
  );
});

test('reports missing permissions for the member list, even if the member responds', () => {
  const plan = seeded(['kv'], () => found([['1', 'n1', '10.0.0.1:2379']]));
  const cluster = plan.clusters.get('kv');
  assert.ok(cluster);
  const group = createGroup(cluster, null, 0);
  const status = '{"header":{"member_id":"1"},"leader":"1","raftTerm":"2","raftIndex":"9"}';
  const error = 'answered 400 (JSON, 43 bytes), expected 200';
  for (const probe of plan.probes)
    if (probe.reads === 'status') group.read(probe, answer(status));
    else if (probe.reads === 'members')
      group.read(probe, { ...answer(''), outcome: 'http-status', error, body: null, status: 400 });
  group.evaluate({ mono: 2, wall: 2 }, () => ({ state: 'up', withheld: false }));
  assert.deepEqual([group.status()?.leader?.node, group.status()?.members[0]?.readError], ['n1', error]);
});

test('names discovered nodes after their members, unless another host has a node of that name', () => {
  const two = loadConfig(
    'clusters:\n  - name: one\n    system: etcd\n    seeds: ["10.0.0.1:2379"]\n  - name: two\n    system: etcd\n    seeds: ["10.0.1.1:2379"]\n  - name: open\n    seeds: ["10.0.2.1:2379"]\n',
    'q.yml',
  );
  assert.ok(two.ok);
  const member = (address: string | null) => ({
    id: '255',
    otherId: 'ff',
    name: address === null ? null : 'n1',
    address: address === null ? null : toHostPort(address),
  });
  const plan = planOf(two.config, {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(['one/n1/metrics', 'one/n1/status']),
    found: (cluster) =>
      cluster === 'open'
        ? { system: null, members: null, errors: { '10.0.2.1:2379': 'answered 401' } }
        : {
            system: 'etcd',
            members: [
              member(cluster === 'one' ? '10.0.0.1:2379' : '10.0.1.1:2379'),
              ...(cluster === 'one' ? [member(null)] : []),
            ],
            errors: {},
          },
    leader: (cluster) => (cluster === 'one' ? 'n1' : null),
  });
  assert.deepEqual([...plan.nodes.keys()], ['n1', 'ff', 'two.n1', '10.0.2.1:2379']);
  assert.equal(plan.nodes.get('ff')?.liveness, null, 'it serves nobody yet');
  const endpointsOf = (node: string): string[] =>
    plan.probes.filter((probe) => probe.node === node).map((probe) => probe.reads ?? 'connect');
  assert.deepEqual(
    endpointsOf('n1'),
    ['status', 'members', 'metrics', 'health', 'leaderStats', 'client'],
    'what is absent may come back',
  );
  assert.deepEqual(endpointsOf('two.n1'), ['status', 'members', 'metrics', 'health', 'client']);
  assert.deepEqual(endpointsOf('10.0.2.1:2379'), ['connect'], 'nobody knows yet what it is');
  assert.equal(plan.clusters.get('open')?.members[0]?.readError, 'answered 401');
});

const found = (members: readonly (readonly [string, string | null, string | null])[]) => ({
  system: 'etcd',
  members: members.map(([id, name, address]) => ({
    id,
    otherId: null,
    name,
    address: address === null ? null : toHostPort(address),
  })),
  errors: {},
});
const seeded = (names: readonly string[], of: (cluster: string) => ReturnType<typeof found>) => {
  const text = names
    .map((name) => `  - name: ${name}\n    system: etcd\n    seeds: ["10.0.0.1:1"]\n`)
    .join('');
  const config = loadConfig(`clusters:\n${text}`, 'q.yml');
  assert.ok(config.ok);
  return planOf(config.config, {
    discovered: new Map(),
    pushed: new Map(),
    without: new Set(),
    found: of,
    leader: () => null,
  });
};

test('members with the same name become separate nodes, each probed at its own address', () => {
  const plan = seeded(['kv'], () =>
    found([
      ['1', 'default', '10.0.0.1:2379'],
      ['2', 'default', '10.0.0.2:2379'],
      ['3', 'n3', '10.0.0.3:2379'],
    ]),
  );
  assert.deepEqual([...plan.nodes.keys()], ['10.0.0.1:2379', '10.0.0.2:2379', 'n3']);
  assert.equal(new Set(plan.probes.map((probe) => probe.key)).size, plan.probes.length);
  assert.deepEqual(plan.clusters.get('kv')?.members[0]?.names, ['1'], 'a name of two means neither');
});

test('processes of two clusters on one host become two nodes, even with the same name', () => {
  const plan = seeded(['kv', 'events'], (cluster) =>
    found([['1', 'n1', cluster === 'kv' ? '10.0.0.1:2379' : '10.0.0.1:2381']]),
  );
  assert.deepEqual([...plan.nodes.keys()], ['n1', 'events.n1']);
});

test('reports that writes are stuck, and that they go on only once an entry was committed', () => {
  const plan = planWithout([]);
  const cluster = plan.clusters.get('kv');
  assert.ok(cluster);
  const group = createGroup(cluster, null, 0);
  const events: string[] = [];
  /** @param log the committed and the last index of the leader; null: no member responds */
  const pass = (until: Ms, log: readonly [commit: number, last: number] | null): void => {
    for (; now <= until; now += 500) {
      for (const probe of plan.probes) {
        if (log === null || probe.endpoint !== 'status') continue;
        const [commitIndex, lastIndex] = log;
        const state = probe.node === 'a' ? 'leader' : 'follower';
        const body = JSON.stringify({ state, term: 7, leader: 'a', commitIndex, lastIndex });
        group.read(probe, { ...answer(body), monoAt: now });
      }
      const drafts = group.evaluate({ mono: now, wall: now }, () => ({ state: 'up', withheld: false }));
      events.push(...drafts.flatMap(({ kind }) => (kind.startsWith('commit.') ? `${now} ${kind}` : [])));
    }
  };
  let now = 0;
  pass(1000, [10, 10]);
  pass(8000, [10, 12]); // two election timeouts are four seconds
  pass(12_000, null);
  pass(14_000, [10, 10]); // the entries were lost with a leader
  assert.deepEqual(events, ['5500 commit.stalled']);
  pass(16_000, [11, 11]);
  assert.deepEqual(events.slice(1), ['14500 commit.resumed']);
});
