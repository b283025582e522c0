import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import type { GroupSeen } from '#lib/model/clusters/reading.ts';

import { createReplicationGroups, groupEvents } from './replication-groups.ts';
import type { GroupsQuery, ReplicationGroups } from './replication-groups.ts';

const group = (id: string, leader: string | null, inSync: number, replicas = 3): GroupSeen => ({
  id,
  leader,
  replicas,
  inSync,
  minInSync: 2,
});
const make = (): ReplicationGroups => createReplicationGroups('partition', 10_000, (id) => `kafka-${id}`);
const report = (groups: ReplicationGroups, node: string, at: number, seen: readonly GroupSeen[] | null) =>
  groups.take({
    node,
    endpoint: 'partitions',
    sentAt: at,
    observedAt: at,
    error: null,
    isDenied: false,
    fields: { groups: seen },
  });
const query: GroupsQuery = { cluster: 'events', state: null, name: null, sort: 'worst', from: 0, limit: 10 };

void describe('replication groups', () => {
  void test('a member that has lost the other replicas doesn’t make their group look whole', () => {
    const groups = make();
    report(groups, 'kafka-1', 0, [group('orders', '1', 2)]);
    report(groups, 'kafka-2', 1, [group('orders', '2', 1, 1)]);
    assert.equal(groups.summary()?.worst[0]?.state, 'under-replicated');
  });

  void test('one that has no leader and misses replicas is counted for each of its problems', () => {
    const groups = make();
    assert.equal(groups.summary(), null);
    report(groups, 'a', 0, [
      group('orders-0', '1', 3),
      group('orders-1', null, 1),
      group('orders-2', '2', 1),
      group('orders-10', '2', 2),
    ]);
    const { total, withoutLeader, underReplicated, belowMinIsr, worst } = groups.summary() ?? assert.fail();
    assert.deepEqual([total, withoutLeader, underReplicated, belowMinIsr], [4, 1, 3, 2]);
    assert.deepEqual(
      worst.map(({ id, leader, state }) => [id, leader, state]),
      [
        ['orders-1', null, 'no-leader'],
        ['orders-2', 'kafka-2', 'below-min'],
        ['orders-10', 'kafka-2', 'under-replicated'],
      ],
    );
  });

  void test('a list that doesn’t change stays current, and the next one counts at once', () => {
    const names = new Map<string, string>();
    const groups = createReplicationGroups('queue', 10_000, (id) => names.get(id) ?? id);
    const list = [group('orders', 'rabbit@a', 2)];
    const shown = (at: number, seen: readonly GroupSeen[]) => {
      for (const node of ['a', 'b']) report(groups, node, at, seen);
      const { observedAt, underReplicated, worst } = groups.summary() ?? assert.fail();
      return [observedAt, underReplicated, worst[0]?.leader];
    };
    assert.deepEqual(shown(0, list), [0, 1, 'rabbit@a']);
    names.set('rabbit@a', 'a');
    assert.deepEqual(shown(30_000, list).slice(0, 2), [30_000, 1]);
    assert.deepEqual(shown(70_000, list), [70_000, 1, 'a'], 'the name of the leader has become known');
    assert.deepEqual(shown(71_000, [group('orders', 'rabbit@a', 3)]), [71_000, 0, undefined]);
    report(groups, 'b', 72_000, list);
    assert.equal(groups.summary()?.underReplicated, 0, 'the leader knows best');
  });

  void test('a summary names the 20 worst of many thousands, and pages list all of them', () => {
    const groups = make();
    report(
      groups,
      'a',
      0,
      Array.from({ length: 10_000 }, (_, i) => group(`t-${i}`, i % 100 === 99 ? null : '1', 2)),
    );
    const { worst, withoutLeader } = groups.summary() ?? assert.fail();
    assert.equal(withoutLeader, 100);
    assert.deepEqual(
      worst.map(({ id }) => id),
      Array.from({ length: 20 }, (_, i) => `t-${i * 100 + 99}`),
    );
    const idsOf = (more: Partial<GroupsQuery>): [number, string[]] => {
      const { found, groups: page } = groups.page({ ...query, ...more }) ?? assert.fail();
      return [found, page.map(({ id }) => id)];
    };
    assert.deepEqual(idsOf({ sort: 'name', from: 9998 }), [10_000, ['t-9998', 't-9999']]);
    assert.deepEqual(idsOf({ state: 'no-leader', from: 98 }), [100, ['t-9899', 't-9999']]);
    assert.deepEqual(idsOf({ name: 'T-123', limit: 2 }), [11, ['t-123', 't-1230']]);
  });

  void test('members that only count groups: each counts some of them, or all count the whole cluster', () => {
    const counted = (areWhole: boolean) => {
      const groups = createReplicationGroups('range', 10_000, (id) => id, areWhole);
      for (const [node, at] of [
        ['a', 0],
        ['b', 1000],
      ] as const)
        groups.take({
          ...{ node, endpoint: 'vars', sentAt: at, observedAt: at, error: null, isDenied: false },
          fields: { groupsTotal: 50, groupsWithoutLeader: node === 'a' ? 2 : 0, groupsBehind: 3 },
        });
      const { total, withoutLeader, underReplicated, belowMinIsr } = groups.summary() ?? assert.fail();
      return [total, withoutLeader, underReplicated, belowMinIsr];
    };
    assert.deepEqual(counted(false), [100, 2, 6, 2]);
    assert.deepEqual(counted(true), [50, 0, 3, 0]);
  });

  void test('the last report of a leader that has stopped gives way to newer ones of other members', () => {
    const groups = createReplicationGroups('queue', 100_000, (id) => id);
    report(groups, 'a', 0, [group('work', 'a', 3)]);
    report(groups, 'b', 10_000, [group('work', 'a', 1)]);
    assert.equal(groups.summary()?.belowMinIsr, 0, 'the leader may just be slower');
    report(groups, 'b', 20_000, [group('work', 'a', 1)]);
    assert.equal(groups.summary()?.belowMinIsr, 1);
  });

  void test('members that each list what they know are merged, and the leader of a group knows best', () => {
    const groups = make();
    report(groups, 'kafka-1', 0, [group('q1', '1', 3), group('q2', '2', 1)]);
    report(groups, 'kafka-2', 0, [group('q2', '2', 3), group('q3', '3', 3)]);
    report(groups, 'kafka-1', 1000, [group('q1', '1', 3), group('q2', '2', 1)]);
    assert.deepEqual([groups.summary()?.total, groups.summary()?.underReplicated], [3, 0]);
    // Member 2 is gone, and so is what only it has reported.
    report(groups, 'kafka-1', 12_000, [group('q1', '1', 3), group('q2', null, 2)]);
    assert.deepEqual([groups.summary()?.total, groups.summary()?.withoutLeader], [2, 1]);
    report(groups, 'kafka-1', 13_000, null);
    assert.equal(groups.summary(), null);
  });

  void test('one event reports how many have a problem, another that all have recovered', () => {
    const groups = make();
    const after = (...leaderless: number[]) => {
      report(
        groups,
        'a',
        0,
        [0, 1, 2, 3].map((i) => group(`t-${i}`, leaderless.includes(i) ? null : '1', 3)),
      );
      return groups.summary();
    };
    const steps = [after(), after(1), after(1, 2, 3), after(1, 2), after()];
    assert.deepEqual(
      steps.flatMap((step, i) =>
        groupEvents('events', steps[i - 1] ?? null, step).map(({ kind, severity, detail }) => [
          i,
          kind,
          severity,
          detail.count,
        ]),
      ),
      [
        [1, 'groups.leaderless', 'critical', 1],
        [2, 'groups.leaderless', 'critical', 3],
        [4, 'groups.recovered', 'info', 2],
      ],
    );
  });

  void test('rules read numbers or lists of replicas; without another rule, a majority must be in sync', () => {
    const body = {
      kind: 'json' as const,
      value: {
        queues: [{ name: 'q', leader: 'a', members: ['a', 'b', 'c', 'd'], online: ['a'] }, { name: 'p' }],
      },
    };
    const fields = {
      id: { json: 'name' },
      leader: { json: 'leader' },
      replicas: { strings: 'members[*]' },
      inSync: { strings: 'online[*]' },
    };
    const { groups } = evaluateAll({ groups: { groups: 'queues[*]', fields } }, body, 'a');
    assert.deepEqual(groups, [{ id: 'q', leader: null, replicas: 4, inSync: 1, minInSync: 3 }]);
  });
});
