import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import type { Reply } from '#lib/detection/service/testdata/replay.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { between, levelsIn, simulate } from '../testdata/simulate.ts';

import { cockroachdb } from './cockroachdb.ts';

/** What a node knows: how many nodes are live, 0 if it isn't itself, and the ranges that it counts on its two stores. */
interface Said {
  readonly live: number;
  readonly ranges?: number;
  readonly unavailable?: number;
  readonly underReplicated?: number;
}

const gauge = (name: string, values: readonly number[]): string =>
  [
    `# HELP ${name} …\n# TYPE ${name} gauge`,
    ...values.map((value, i) => `${name}{store="${i + 1}",node_id="1"} ${value}`),
    '',
  ].join('\n');
/** Responses as the source code writes them. */
const replyTo = (path: string, id: number, said: Said): Partial<Reply> => {
  const { live, ranges = 0, unavailable = 0, underReplicated = 0 } = said;
  if (path === '/health') return { body: '{\n}' };
  if (path === '/health?ready=1')
    return live > 0
      ? { body: '{\n}' }
      : {
          status: 503,
          body: '{\n  "error": "node is not healthy",\n  "code": 14,\n  "message": "node is not healthy",\n  "details": [\n  ]\n}',
        };
  assert.equal(path, '/_status/vars');
  return {
    body: [
      `# HELP node_id node ID with labels for advertised RPC and HTTP addresses\n# TYPE node_id gauge\nnode_id{advertise_addr="10.77.0.${id}:26257",http_addr="10.77.0.${id}:8080",sql_addr="10.77.0.${id}:26257"} ${id}\n`,
      `# HELP liveness_livenodes …\n# TYPE liveness_livenodes gauge\nliveness_livenodes{node_id="${id}"} ${live}\n`,
      gauge('ranges', [ranges / 2, ranges / 2]),
      gauge('ranges_unavailable', [0, unavailable]),
      gauge('ranges_underreplicated', [underReplicated, 0]),
    ].join(''),
  };
};
const play = (
  said: (id: number, tMs: Ms) => Said,
  { killed = {}, members = 3 }: { killed?: Readonly<Record<string, Ms>>; members?: number } = {},
) =>
  simulate(cockroachdb, {
    port: 8080,
    members,
    endMs: 30_000,
    killed,
    respond: (member, target, tMs) => {
      assert.ok(target.kind === 'http');
      const { pathname, search } = new URL(target.url);
      const id = Number(member.slice(1));
      return replyTo(`${pathname}${search}`, id, said(id, tMs));
    },
  });

void describe('CockroachDB', () => {
  void test('healthy: no leader and no quorum of the cluster, but ranges, each counted by one node', () => {
    const moments = play(() => ({ live: 3, ranges: 20 }));
    assertStoppable(moments);
    assertCharts(moments, ['chart.free-storage']);
    assert.deepEqual(levelsIn(moments), ['healthy']);
    const { status, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.leader, status.quorum, status.sentence.code], [null, null, 'verdict.nodes-up']);
    assert.deepEqual([groups?.unit, groups?.total, groups?.withoutLeader], ['range', 60, 0]);
  });

  void test('with one of three nodes down, all ranges work, but lack a replica', () => {
    const moments = play(
      (_, tMs) => (tMs < 9000 ? { live: 3, ranges: 20 } : { live: 2, ranges: 30, underReplicated: 30 }),
      {
        killed: { n3: 0 },
      },
    );
    assert.deepEqual(levelsIn(moments), ['healthy', 'degraded']);
    const { status, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.sentence.code, status.why?.code], ['verdict.nodes-down', 'why.down']);
    assert.deepEqual([groups?.total, groups?.underReplicated, groups?.withoutLeader], [60, 60, 0]);
  });

  void test('ranges without a quorum are an outage, although most nodes are up', () => {
    const moments = play(() => ({ live: 4, ranges: 20, unavailable: 2 }), { killed: { n5: 0 }, members: 5 });
    const { status, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.sentence.code], ['at-risk', 'verdict.groups-leaderless']);
    assert.equal(groups?.withoutLeader, 8);
  });

  void test('without a majority, the last node responds and reports no problem of any range, but can’t serve', () => {
    const moments = play((_, tMs) => (tMs < 6000 ? { live: 3, ranges: 20 } : { live: 0 }), {
      killed: { n1: 0, n2: 0 },
    });
    const lost = between(moments, 8000);
    assert.deepEqual(levelsIn(lost), ['lost']);
    assert.ok(lost.every(({ cluster }) => cluster.status.sentence.code === 'verdict.none-serving'));
    const member = lost.at(-1)?.cluster.status.members.find(({ node }) => node === 'n3');
    assert.equal(member?.nativeRole, 'node is not healthy');
    assert.equal(lost.at(-1)?.cluster.groups, null);
  });

  void test('a node that is cut off from the others is up, but can’t serve', () => {
    const moments = play((id, tMs) => (id === 1 && tMs >= 6000 ? { live: 0 } : { live: 3, ranges: 20 }));
    const { status, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.code], ['degraded', 'why.not-serving']);
    assert.equal(groups?.total, 40);
  });

  void test('one node of several isn’t a healthy cluster', () => {
    const { status } = play(() => ({ live: 3, ranges: 20 }), { members: 1 }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.sentence.code], ['unknown', 'verdict.unmonitored']);
  });
});
