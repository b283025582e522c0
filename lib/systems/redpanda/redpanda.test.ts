import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { between, leadersIn, levelsIn, simulate } from '../testdata/simulate.ts';

import { redpanda } from './redpanda.ts';

const IDS = [1, 2, 3];

/** What the brokers know: the controller that each of them names, and partitions with a problem. */
interface World {
  readonly controllerOf: (broker: number, tMs: Ms) => number;
  readonly killed?: Readonly<Record<string, Ms>>;
  readonly leaderless?: number;
  readonly underReplicated?: number;
}

/** Bodies as the source code of Redpanda writes them. */
const bodyOf = (path: string, id: number, tMs: Ms, world: World): string | object => {
  const { controllerOf, killed = {}, leaderless = 0, underReplicated = 0 } = world;
  const leader = controllerOf(id, tMs);
  const down = IDS.filter((each) => tMs >= (killed[`n${each}`] ?? Infinity));
  switch (path) {
    case '/v1/status/ready':
      return { status: 'ready' };
    case '/v1/node_config':
      return {
        data_directory: '/var/lib/redpanda/data',
        node_id: id,
        rack: null,
        rpc_server: { address: '0.0.0.0', port: 33_145 },
        admin: [{ name: '', address: '0.0.0.0', port: 9644 }],
      };
    case '/v1/partitions/redpanda/controller/0':
      return {
        ns: 'redpanda',
        topic: 'controller',
        partition_id: 0,
        status: 'done',
        leader_id: leader,
        raft_group_id: 0,
        replicas: IDS.toSorted((a, b) => Number(b === leader) - Number(a === leader)).map((node_id) => ({
          node_id,
          core: 0,
        })),
      };
    case '/v1/brokers':
      return IDS.map((node_id) => ({
        node_id,
        num_cores: 2,
        internal_rpc_address: `10.77.0.${node_id}`,
        internal_rpc_port: 33_145,
        membership_status: 'active',
        is_alive: !down.includes(node_id),
      }));
    case '/v1/cluster/health_overview':
      return {
        is_healthy: down.length === 0 && leaderless === 0,
        unhealthy_reasons: down.length === 0 ? [] : ['nodes_down'],
        controller_id: leader,
        all_nodes: IDS,
        nodes_down: down,
        leaderless_partitions: Array.from({ length: leaderless }, (_, i) => `kafka/orders/${i}`),
        leaderless_count: leaderless,
        under_replicated_partitions: [],
        under_replicated_count: underReplicated,
      };
    case '/public_metrics?__name__=cluster_partitions':
      return leader === id
        ? '# HELP redpanda_cluster_partitions Number of partitions in the cluster (replicas not included)\n# TYPE redpanda_cluster_partitions gauge\nredpanda_cluster_partitions{} 40.000000\n'
        : '';
    case '/public_metrics?__name__=storage_disk_*':
      return 'redpanda_storage_disk_free_bytes{} 1.000000e+10\nredpanda_storage_disk_total_bytes{} 4.000000e+10\n';
    default:
      return assert.fail(path);
  }
};
const play = (world: World, endMs = 16_000) =>
  simulate(redpanda, {
    port: 9644,
    endMs,
    killed: world.killed ?? {},
    respond: (member, target: ProbeTarget, tMs) => {
      assert.ok(target.kind === 'http');
      const { pathname, search } = new URL(target.url);
      const body = bodyOf(`${pathname}${search}`, Number(member.slice(1)), tMs, world);
      return { body: typeof body === 'string' ? body : JSON.stringify(body) };
    },
  });

const NOBODY = -1;
const ELECTING_AT = 1500;
const ELECTED_AT = 1800;
const succeeding = (tMs: Ms): number => (tMs < ELECTING_AT ? 1 : tMs < ELECTED_AT ? NOBODY : 2);
const BEHIND_MS = 1200;

void describe('Redpanda', () => {
  void test('healthy: all brokers name the controller, and partitions are counted', () => {
    const moments = play({ controllerOf: () => 1 });
    assertStoppable(moments);
    assertCharts(moments);
    assert.deepEqual([leadersIn(moments), levelsIn(moments)], [['n1'], ['healthy']]);
    const { status, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.quorum?.voters, status.quorum?.margin.pessimistic], [3, 1]);
    assert.ok(status.members.every(({ agrees, readError }) => agrees === true && readError === null));
    assert.deepEqual([groups?.unit, groups?.total, groups?.withoutLeader], ['partition', 40, 0]);
  });

  void test('a killed controller is down, and the next one is shown', () => {
    const moments = play({ controllerOf: (_, tMs) => succeeding(tMs), killed: { n1: 0 } });
    assert.deepEqual(leadersIn(moments), ['n1', null, 'n2']);
    const after = between(moments, ELECTED_AT + BEHIND_MS);
    assert.deepEqual([leadersIn(after), levelsIn(after)], [['n2'], ['at-risk']]);
    assert.ok(after.every(({ nodes }) => nodes.get('n1')?.status.state === 'down'));
  });

  void test('a controller that is cut off names itself, but the others have another', () => {
    const moments = play({ controllerOf: (id, tMs) => (id === 1 ? 1 : succeeding(tMs)) });
    assert.deepEqual(leadersIn(between(moments, ELECTED_AT + BEHIND_MS)), ['n2']);
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.code], ['at-risk', 'why.disagrees']);
  });

  void test('without a majority, a broker may go on naming a controller that is dead: nobody is shown to lead', () => {
    const moments = play({ controllerOf: () => 1, killed: { n1: 0, n2: 0 } });
    const lost = between(moments, 1500);
    assert.deepEqual([leadersIn(lost), levelsIn(lost)], [[null], ['lost']]);
    assert.ok(lost.every(({ nodes }) => nodes.get('n1')?.status.state === 'down'));
    const { sentence } = lost.at(-1)?.cluster.status ?? assert.fail();
    assert.equal(
      renderText(sentence, 'en'),
      'simulated can’t be managed, and part of its data may be unavailable: 1 of 3 members is up, 2 required.',
    );
  });

  void test('partitions without a leader are an outage, although a controller leads', () => {
    const { status, groups } =
      play({ controllerOf: () => 1, leaderless: 3, underReplicated: 5 }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.sentence.code], ['at-risk', 'verdict.groups-leaderless']);
    assert.deepEqual([groups?.withoutLeader, groups?.underReplicated], [3, 5]);
  });
});
