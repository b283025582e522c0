import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { renderText } from '#lib/messages/render.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { between, leadersIn, levelsIn, simulate } from '../testdata/simulate.ts';

import { scylladb } from './scylladb.ts';

const [FOLLOWER, CANDIDATE, LEADER] = [0, 1, 2];

/** What a node knows: its state and last term in Raft group 0, and how many others it hears by gossip. */
interface Said {
  readonly state: number;
  readonly term?: number;
  readonly live?: number;
  readonly status?: number;
}

const UUID = '8d1a0e6c-0000-4000-8000-00000000000';
const gauge = (name: string, labels: string, value: number): string =>
  `# HELP scylla_${name} …\n# TYPE scylla_${name} gauge\nscylla_${name}{${labels}shard="0"} ${value}.000000\n`;
/** Metrics as the source code writes them. */
const bodyOf = (path: string, id: number, { state, term = 5, live = 2, status = 1 }: Said): string => {
  const own = `id="${UUID}${id}",`;
  switch (path) {
    case '/metrics?__name__=gossip_heart_beat':
      return '# HELP scylla_gossip_heart_beat Heartbeat of the current Node.\n# TYPE scylla_gossip_heart_beat counter\nscylla_gossip_heart_beat{shard="0"} 4711\n';
    case '/metrics?__name__=gossip_*':
      return gauge('gossip_live', '', live) + gauge('gossip_unreachable', '', 2 - Math.min(2, live));
    case '/metrics?__name__=raft_*':
      return [
        gauge('raft_apply_index', own, 900),
        gauge('raft_commit_index', own, 900),
        gauge('raft_group0_status', '', status),
        gauge('raft_log_last_index', own, 900),
        gauge('raft_log_last_term', own, term),
        gauge('raft_snapshot_last_index', own, 850),
        gauge('raft_snapshot_last_term', own, 4),
        gauge('raft_state', own, state),
      ].join('');
    default:
      return assert.fail(path);
  }
};
const play = (
  said: (id: number, tMs: Ms) => Said,
  { killed = {}, members = 3 }: { killed?: Readonly<Record<string, Ms>>; members?: number } = {},
) =>
  simulate(scylladb, {
    port: 9180,
    members,
    endMs: 20_000,
    killed,
    respond: (member, target, tMs) => {
      assert.ok(target.kind === 'http');
      const { pathname, search } = new URL(target.url);
      const id = Number(member.slice(1));
      return { body: bodyOf(`${pathname}${search}`, id, said(id, tMs)) };
    },
  });
const follow = (leader: number, id: number): Said => ({ state: id === leader ? LEADER : FOLLOWER });

void test('a node whose metrics have neither gossip nor Raft hasn’t started, and the cluster isn’t healthy', () => {
  const moments = simulate(scylladb, {
    port: 9180,
    endMs: 0,
    respond: (member, target) => {
      const { pathname, search } = new URL(target.kind === 'http' ? target.url : '');
      const id = Number(member.slice(1));
      return { body: id === 3 ? '' : bodyOf(`${pathname}${search}`, id, { ...follow(1, id), live: 1 }) };
    },
  });
  const { level, why } = moments.at(-1)?.cluster.status ?? assert.fail();
  assert.equal(level, 'degraded');
  assert.match(renderText(why ?? assert.fail(), 'en'), /n3.*hasn’t finished starting/);
});

const ELECTING_AT = 1500;
const ELECTED_AT = 2500;
const BEHIND_MS = 1500;
/** Node 1 leads, until the others have lost it and elect node 2. */
const succeeding = (id: number, tMs: Ms): Said => {
  if (tMs < ELECTING_AT) return follow(1, id);
  return tMs < ELECTED_AT ? { state: CANDIDATE } : { ...follow(2, id), term: 6, live: 1 };
};

void describe('ScyllaDB', () => {
  void test('healthy: a leader, but no margin, since nobody tells which nodes vote', () => {
    const moments = play((id) => follow(1, id));
    assertStoppable(moments);
    assertCharts(moments);
    assert.deepEqual([leadersIn(moments), levelsIn(moments)], [['n1'], ['healthy']]);
    const { status, headings } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.quorum, headings, status.sentence.code], [null, null, 'verdict.nodes-up']);
    assert.equal(status.leader?.term?.text, '5');
    assert.ok(status.members.every(({ agrees, readError }) => agrees === true && readError === null));
  });

  void test('a killed leader is down, and the next one is shown', () => {
    const moments = play(succeeding, { killed: { n1: 0 } });
    assert.deepEqual(leadersIn(moments), ['n1', null, 'n2']);
    const after = between(moments, ELECTED_AT + BEHIND_MS);
    assert.deepEqual([leadersIn(after), levelsIn(after)], [['n2'], ['degraded']]);
    assert.ok(after.every(({ nodes }) => nodes.get('n1')?.status.state === 'down'));
  });

  void test('a leader that is cut off may claim to lead until it steps down, but the newest term counts', () => {
    const moments = play((id, tMs) => (id === 1 && tMs < 6000 ? { state: LEADER } : succeeding(id, tMs)));
    const rivals = between(moments, ELECTED_AT + BEHIND_MS, 6000);
    assert.deepEqual([leadersIn(rivals), levelsIn(rivals)], [['n2'], ['degraded']]);
    assert.equal(rivals.at(-1)?.cluster.status.why?.code, 'why.disagrees');
  });

  void test('without a quorum nobody leads, and data is unavailable', () => {
    const moments = play((id, tMs) => (tMs < ELECTING_AT ? follow(1, id) : { state: CANDIDATE, live: 0 }), {
      killed: { n1: 0, n2: 0 },
    });
    const lost = between(moments, 10_000);
    assert.deepEqual([leadersIn(lost), levelsIn(lost)], [[null], ['lost']]);
    const { sentence, why } = lost.at(-1)?.cluster.status ?? assert.fail();
    assert.equal(
      renderText(sentence, 'en'),
      '2 of 3 nodes in simulated are down, so part of its data may be unavailable.',
    );
    assert.deepEqual(why?.params, { nodes: 'n1, n2' });
  });

  void test('most nodes may be down without the quorum being lost: others have got the votes', () => {
    const { status } =
      play((id) => follow(1, id), { killed: { n4: 0, n5: 0, n6: 0, n7: 0 }, members: 7 }).at(-1)?.cluster ??
      assert.fail();
    assert.deepEqual([status.leader?.node, status.level], ['n1', 'at-risk']);
    assert.equal(
      renderText(status.sentence, 'en'),
      '4 of 7 nodes in simulated are down, so part of its data may be unavailable.',
    );
  });

  void test('nodes that have all lost each other can’t be managed', () => {
    const moments = play((id, tMs) => (tMs < ELECTING_AT ? follow(1, id) : { state: CANDIDATE, live: 0 }));
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.equal(status.level, 'at-risk');
    assert.equal(renderText(status.sentence, 'en'), 'simulated has no leader, so it can’t be managed.');
  });

  void test('a leader that only this monitor can’t reach may still lead', () => {
    const moments = play((id) => follow(1, id), { killed: { n1: 0 } });
    assert.equal(moments.at(-1)?.cluster.status.leader?.state, 'unknown');
    assert.deepEqual(levelsIn(between(moments, 2000)), ['degraded']);
  });

  void test('a node without a vote that is cut off follows nobody, although it calls itself a follower', () => {
    const moments = play((id, tMs) => ({ ...follow(1, id), live: id === 3 && tMs > 3000 ? 0 : 2 }));
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.params.nodes], ['degraded', 'n3']);
  });

  void test('a stopped group 0 is an alarm', () => {
    const { status } =
      play((id) => ({ ...follow(1, id), status: id === 2 ? 2 : 1 })).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.why?.code], ['degraded', 'why.alarm']);
  });

  void test('one node of several isn’t a healthy cluster', () => {
    const { status } = play((id) => follow(1, id), { members: 1 }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.sentence.code], ['unknown', 'verdict.unmonitored']);
  });
});
