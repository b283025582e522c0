import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import type { Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { between, leadersIn, levelsIn, simulate } from '../testdata/simulate.ts';

import { clickhouseKeeper } from './clickhouse-keeper.ts';

/** What the server says about itself, and the term of its last log entry. */
type Said = readonly [mode: 'leader' | 'follower' | 'standalone' | 'electing', term: number];

/** Replies as version 25.10 writes them. `first_log_term` is the index again. */
const lgif = (term: number, index: number): string =>
  `first_log_idx\t1\nfirst_log_term\t1\nlast_log_idx\t${index}\nlast_log_term\t${term}\nlast_committed_log_idx\t${index}
leader_committed_log_idx\t${index}\ntarget_committed_log_idx\t${index}\nlast_snapshot_idx\t50\nlatest_logs_cache_entries\t101
latest_logs_cache_size\t20301\ncommit_logs_cache_entries\t0\ncommit_logs_cache_size\t0\n`;
const mntr = (mode: Said[0]): string =>
  mode === 'electing'
    ? 'This instance is not currently serving requests'
    : `zk_version\tv25.10.7.1-stable-853dbd2ee0ca46dc3f0a67e14af2ce580c6c4b6e\nzk_avg_latency\t0\nzk_max_latency\t4
zk_min_latency\t0\nzk_packets_received\t68\nzk_packets_sent\t68\nzk_num_alive_connections\t1\nzk_outstanding_requests\t0
zk_server_state\t${mode}\nzk_znode_count\t4\nzk_watch_count\t1\nzk_ephemerals_count\t0\nzk_approximate_data_size\t723
zk_key_arena_size\t0\nzk_latest_snapshot_size\t0\nzk_open_file_descriptor_count\t310\nzk_max_file_descriptor_count\t10240
${mode === 'leader' ? 'zk_followers\t2\nzk_synced_followers\t2\n' : ''}`;

const INDEX_PER_MS = 5;
const replyOf = (target: ProbeTarget, [mode, term]: Said, member: string, tMs: Ms): Partial<Reply> => {
  assert.ok(target.kind === 'tcp' && target.port === 9181);
  if (target.send === 'ruok') return { body: 'imok' };
  if (target.send === 'conf')
    return { body: `server_id=${member.slice(1)}\nenable_ipv6=true\ntcp_port=9181\n` };
  assert.deepEqual([target.first, target.send], ['lgif', 'mntr']);
  return { body: `${lgif(term, Math.round((tMs + 40_000) * INDEX_PER_MS))}${mntr(mode)}` };
};
const play = (
  said: (member: string, tMs: Ms) => Said,
  {
    killed = {},
    members = 3,
  }: { readonly killed?: Readonly<Record<string, Ms>>; readonly members?: number } = {},
) =>
  simulate(clickhouseKeeper, {
    port: 9181,
    members,
    endMs: 12_000,
    killed,
    respond: (member, target, tMs) => replyOf(target, said(member, tMs), member, tMs),
  });

/** The second server takes over after the first one has been silent for an election timeout. */
const ELECTING_AT = 1500;
const ELECTED_AT = 1700;
const succeeding = (member: string, tMs: Ms): Said => {
  if (tMs < ELECTING_AT) return [member === 'n1' ? 'leader' : 'follower', 3];
  if (tMs < ELECTED_AT) return ['electing', 3];
  return [member === 'n2' ? 'leader' : 'follower', 4];
};
/** A poll, and an evaluation. */
const BEHIND_MS = 1200;

void describe('ClickHouse Keeper', () => {
  void test('healthy: all members follow the leader in its term, and none lags', () => {
    const moments = play((member) => [member === 'n1' ? 'leader' : 'follower', 3]);
    assertStoppable(moments);
    assertCharts(moments);
    assert.deepEqual([leadersIn(moments), levelsIn(moments)], [['n1'], ['healthy']]);
    const { status, members } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.leader?.term?.text, status.quorum?.margin.pessimistic], ['3', 1]);
    assert.ok(status.members.every(({ agrees, readError }) => agrees === true && readError === null));
    assert.ok(members.every(({ isLagging }) => isLagging === false));
  });

  void test('a killed leader is down, and the next one is shown in its own term', () => {
    const moments = play(succeeding, { killed: { n1: 0 } });
    assert.deepEqual(leadersIn(moments), ['n1', null, 'n2']);
    const after = between(moments, ELECTED_AT + BEHIND_MS);
    assert.deepEqual([leadersIn(after), levelsIn(after)], [['n2'], ['at-risk']]);
    assert.ok(after.every(({ nodes }) => nodes.get('n1')?.status.state === 'down'));
    const terms = moments.flatMap(({ cluster: { status } }) =>
      status.leader?.node === 'n2' ? status.leader.term?.text : [],
    );
    assert.deepEqual(new Set(terms), new Set(['4']));
  });

  void test('a leader that is cut off and goes on claiming to lead is overruled by the newer term', () => {
    const moments = play((member, tMs) => (member === 'n1' ? ['leader', 3] : succeeding(member, tMs)));
    assert.deepEqual(leadersIn(between(moments, ELECTED_AT + BEHIND_MS)), ['n2']);
    assert.equal(leadersIn(moments).lastIndexOf('n1'), 0, 'it never leads again');
    const { status, members } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.code], ['at-risk', 'why.disagrees']);
    assert.ok(members.every(({ isLagging }) => isLagging !== true));
  });

  void test('without a majority, the last member follows nobody, and the cluster has lost its quorum', () => {
    const moments = play(
      (member, tMs) => [tMs < ELECTING_AT ? (member === 'n1' ? 'leader' : 'follower') : 'electing', 3],
      {
        killed: { n1: 0, n2: 0 },
      },
    );
    const lost = between(moments, 1500);
    assert.deepEqual([leadersIn(lost), levelsIn(lost)], [[null], ['lost']]);
    assert.ok(lost.every(({ cluster }) => cluster.status.sentence.code === 'verdict.quorum-lost'));
  });

  void test('an observer calls itself standalone, but neither leads nor votes', () => {
    const moments = play(
      (member) => [member === 'n1' ? 'standalone' : member === 'n2' ? 'leader' : 'follower', 3],
      {
        members: 4,
      },
    );
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.leader?.node, status.quorum?.voters], ['healthy', 'n2', 3]);
    assert.equal(status.members.find(({ node }) => node === 'n1')?.role, 'observer');
  });

  void test('a leader with followers that aren’t monitored doesn’t look like a whole cluster', () => {
    const { status } = play(() => ['leader', 3], { members: 1 }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.sentence.code], ['unknown', 'verdict.unmonitored']);
  });

  void test('if a server doesn’t allow lgif, it is up, but who leads is unknown', () => {
    const moments = simulate(clickhouseKeeper, {
      port: 9181,
      endMs: 5000,
      respond: (member, target, tMs) =>
        target.kind === 'tcp' && target.first === 'lgif'
          ? { outcome: 'reset', status: null }
          : replyOf(target, ['leader', 3], member, tMs),
    });
    const { cluster, nodes } = moments.at(-1) ?? assert.fail();
    assert.deepEqual([cluster.status.level, cluster.status.leader?.node], ['unknown', null]);
    assert.ok([...nodes.values()].every(({ status }) => status.state === 'up'));
  });
});
