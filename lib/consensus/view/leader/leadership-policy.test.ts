import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { NodeState, Role } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { LeadershipPolicy } from '#lib/consensus/readings/adapter.ts';
import { createJudgedView } from '#lib/consensus/testdata/judged-view.ts';

const NODES = ['a', 'b', 'c'];

/** A group of a policy whose members don't name their leader themselves. */
const start = (nodes = NODES, leadership: LeadershipPolicy = 'newest-term') => {
  const view = createJudgedView({
    id: 'locks',
    name: 'locks',
    system: 'zookeeper',
    protocol: 'zab',
    termKind: 'epoch',
    leadership,
    electionTimeoutMs: 1000,
    staleMs: { srvr: 2000 },
    peerSilenceMs: 12_000,
    members: nodes.map((node) => ({ node, zone: null, address: null, names: [] })),
    restored: null,
  });
  const say = (
    at: Ms,
    roles: Readonly<Record<string, readonly [role: Role, epoch?: number | null, leader?: string]>>,
  ): void => {
    for (const [node, [role, epoch = null, leader = null]] of Object.entries(roles))
      view.read({
        node,
        endpoint: 'srvr',
        sentAt: at,
        observedAt: at,
        error: null,
        isDenied: false,
        fields: { role, leader, term: epoch === null ? null : String(epoch) },
      });
  };
  const statusAt = (at: Ms, states: Readonly<Record<string, NodeState>> = {}) =>
    view.evaluate(at, (node) => ({ state: states[node] ?? 'up', withheld: false })).status;
  return { view, say, statusAt, leaderAt: (at: Ms) => statusAt(at).leader?.node ?? null };
};

test('followers follow the leader of the newest epoch, even if their last write is older', () => {
  const { say, statusAt } = start();
  say(0, { a: ['leader', 4], b: ['follower', 3], c: ['follower', 4] });
  const { leader, members } = statusAt(0);
  assert.deepEqual([leader?.node, leader?.term?.text], ['a', '4']);
  assert.ok(members.every((member) => member.agrees === true && member.term?.text === '4'));
  say(1000, { a: ['leader', 4], b: ['leader', 5], c: ['follower', 4] });
  assert.deepEqual(
    statusAt(1000).leader?.claims.map(({ node, valid }) => [node, valid]),
    [
      ['a', false],
      ['b', true],
    ],
  );
});

test('a leader that wakes up doesn’t lead its old epoch again if its successor dies, unlike that of a rebuilt cluster', () => {
  const { say, statusAt, leaderAt } = start();
  const bIsDown = (at: Ms) => statusAt(at, { b: 'down' }).leader?.node ?? null;
  say(0, { a: ['leader', 4], b: ['follower', 4], c: ['follower', 4] });
  assert.equal(leaderAt(0), 'a');
  say(11_000, { b: ['leader', 5], c: ['follower', 4] });
  assert.equal(statusAt(11_000, { a: 'down' }).leader?.node, 'b');
  say(15_000, { a: ['leader', 4], c: ['follower', 4] });
  assert.equal(bIsDown(15_000), null);
  say(20_000, { a: ['candidate'], c: ['candidate'] });
  say(21_000, { a: ['leader', 1], c: ['follower', 1] });
  assert.equal(bIsDown(21_000), 'a');
});

test('a member that has just begun to follow doesn’t back a leader that may be replaced', () => {
  const { say, leaderAt } = start();
  say(0, { a: ['leader', 4], b: ['candidate'], c: ['candidate'] });
  assert.equal(leaderAt(0), null);
  say(500, { c: ['follower', 4] });
  assert.equal(leaderAt(500), null, 'c may follow b, which was a candidate when we last heard from it');
  say(600, { a: ['leader', 4], b: ['leader', 5] });
  assert.equal(leaderAt(600), 'b');
});

test('a leader that only this monitor can’t reach still leads, and is alive', () => {
  const { view, say, leaderAt, statusAt } = start();
  say(0, { a: ['leader', 4], b: ['follower', 4], c: ['follower', 4] });
  assert.equal(leaderAt(0), 'a');
  const followers = { b: ['follower', 4], c: ['follower', 4] } as const;
  say(9000, followers);
  assert.equal(leaderAt(9000), 'a');
  assert.equal(view.peersHear('a', 9000, 9000), false, 'followers wait for ten seconds');
  say(13_000, followers);
  assert.equal(view.peersHear('a', 13_000, 13_000), true);
  assert.equal(statusAt(13_000, { a: 'down' }).leader?.node, null);
});

test('if not all members are configured, an unknown leader isn’t a missing one', () => {
  const { say, statusAt } = start(['b']);
  for (const at of [0, 1000, 5000]) {
    say(at, { b: ['follower', 4] });
    assert.deepEqual([statusAt(at).leader?.state, statusAt(at).level], ['unknown', 'degraded']);
  }
});

test('members that only observe have no vote, until they follow', () => {
  const { say, statusAt } = start(['a', 'b', 'c', 'd']);
  say(0, { a: ['leader', 4], b: ['follower', 4], c: ['follower', 4], d: ['observer', 4] });
  const { quorum, members } = statusAt(0);
  assert.equal(quorum?.voters, 3);
  assert.deepEqual([members.at(-1)?.node, members.at(-1)?.membership], ['d', 'learner']);
  assert.equal(statusAt(5000).quorum?.voters, 3, 'it is still an observer while it is silent');
  say(6000, { d: ['follower', 4] });
  assert.equal(statusAt(6000).quorum?.voters, 4);
});

/** Three sentinels and three servers. */
const APPOINTED = ['s1', 's2', 's3', 'a', 'b', 'c'];
const named = (leader: string, epoch: number) => ['sentinel', epoch, leader] as const;
const of = (leader: string) => ['follower', null, leader] as const;

test('the server that a majority of sentinels appointed leads, whatever another one claims', () => {
  const { say, statusAt } = start(APPOINTED, 'appointed');
  say(0, { s1: named('a', 1), s2: named('a', 1), s3: named('a', 1), a: ['leader'], b: of('a'), c: of('a') });
  const { leader, members, quorum } = statusAt(0);
  assert.deepEqual([leader?.node, leader?.term?.text], ['a', '1']);
  assert.ok(members.every((member) => member.agrees === true));
  assert.deepEqual([quorum?.rule, quorum?.voters, quorum?.quorumSize], ['sentinels', 3, 2]);
  // a is cut off together with s1, and goes on.
  say(1000, {
    s1: named('a', 1),
    s2: named('b', 2),
    s3: named('b', 2),
    a: ['leader'],
    b: ['leader'],
    c: of('b'),
  });
  assert.deepEqual(
    statusAt(1000).leader?.claims.map(({ node, valid }) => [node, valid]),
    [
      ['a', false],
      ['b', true],
    ],
  );
});

test('without a majority of sentinels the master still leads, but can’t be replaced', () => {
  const { say, statusAt } = start(APPOINTED, 'appointed');
  say(0, { s1: named('a', 1), s2: named('a', 1), s3: named('a', 1), a: ['leader'], b: of('a'), c: of('a') });
  statusAt(0);
  say(9000, { s1: named('a', 1), a: ['leader'], b: of('a'), c: of('a') });
  const hidden = statusAt(9000);
  assert.equal(hidden.leader?.state, 'unknown', 's2 and s3 may have appointed another one');
  const gone = statusAt(9000, { s2: 'down', s3: 'down' });
  assert.deepEqual([gone.leader?.node, gone.level, gone.quorum?.margin.optimistic], ['a', 'at-risk', 0]);
  assert.deepEqual([gone.sentence.code, gone.sentence.params.lack], ['verdict.at-risk', 'sentinels']);
  say(12_000, { s1: named('a', 1), b: of('a'), c: of('a') });
  const lost = statusAt(12_000, { s2: 'down', s3: 'down', a: 'down' });
  assert.deepEqual([lost.leader?.state, lost.level], ['none', 'lost']);
});

test('a single sentinel knows the newest appointment, but not one that it has missed', () => {
  const { say, statusAt } = start(APPOINTED, 'appointed');
  say(0, {
    s1: named('a', 1),
    s2: named('b', 2),
    s3: named('b', 2),
    a: ['leader'],
    b: ['leader'],
    c: of('b'),
  });
  assert.equal(statusAt(0).leader?.node, 'b');
  say(9000, { s1: named('a', 1), a: ['leader'], b: ['leader'], c: of('b') });
  assert.equal(
    statusAt(9000, { s2: 'down', s3: 'down' }).leader?.node,
    'b',
    's1 was cut off during the failover',
  );
});

test('the holder of a lock leads, although its term is older than that of another member', () => {
  const { say, statusAt } = start(NODES, 'lock');
  say(0, { a: ['leader', 3], b: ['follower', 3], c: ['follower', 2] });
  const { leader, members, quorum } = statusAt(0);
  assert.deepEqual([leader?.node, leader?.term?.text], ['a', '3']);
  assert.deepEqual(
    members.map(({ agrees }) => agrees),
    [true, true, false],
  );
  assert.deepEqual([quorum?.rule, quorum?.margin], ['standby', { optimistic: 2, pessimistic: 1 }]);
  say(1000, { a: ['follower', 3], b: ['leader', 2], c: ['follower', 2] });
  assert.deepEqual([statusAt(1000).leader?.node, statusAt(1000).leader?.term?.text], ['b', '2']);
});

test('a lock has one holder: the last one that took it, unless two keep claiming it', () => {
  const { say, statusAt } = start(NODES, 'lock');
  say(0, { a: ['leader', 3], b: ['follower', 3], c: ['follower', 3] });
  say(900, { b: ['leader', 4] });
  assert.equal(statusAt(900).leader?.node, 'b');
  say(1000, { a: ['leader', 3] });
  assert.equal(statusAt(1000).leader?.state, 'contested');
});

test('if nobody holds the lock, there is no leader although all members are up', () => {
  const { say, statusAt } = start(NODES, 'lock');
  const all = { a: ['follower', 3], b: ['follower', 3], c: ['follower', 3] } as const;
  say(0, { ...all, a: ['leader', 3] });
  statusAt(0);
  say(1000, all);
  assert.deepEqual([statusAt(1000).leader?.state, statusAt(1000).level], ['none', 'degraded']);
  say(4000, all);
  const { level, sentence } = statusAt(4000);
  assert.deepEqual(
    [level, sentence.code, sentence.params],
    ['lost', 'verdict.no-leader', { rule: 'standby', name: 'locks', silent: 0 }],
  );
  say(8000, { a: ['follower', 3], b: ['follower', 3] });
  assert.equal(statusAt(8000).leader?.state, 'unknown', 'c may hold it');
  assert.equal(statusAt(8000, { c: 'down' }).leader?.state, 'none');
});

test('a master that only this monitor can’t reach still leads, one that the sentinels don’t hear either doesn’t', () => {
  const { view, say, statusAt } = start(APPOINTED, 'appointed');
  const sayHeard = (up: boolean, observedAt: Ms): void => {
    for (const node of ['s1', 's2', 's3'])
      view.read({
        node,
        endpoint: 'srvr',
        sentAt: observedAt,
        observedAt,
        error: null,
        isDenied: false,
        fields: {
          role: 'sentinel',
          term: '1',
          leader: 'a',
          peers: [{ id: 'a', up, lastHeardMs: null, rttMs: null, rtts: null }],
        },
      });
  };
  say(0, { a: ['leader'], b: of('a'), c: of('a') });
  sayHeard(true, 0);
  assert.equal(statusAt(0).leader?.node, 'a');
  sayHeard(true, 9000);
  const { leader } = statusAt(9000);
  assert.deepEqual([leader?.node, leader?.claims[0]?.why.code], ['a', 'claim.named']);
  sayHeard(false, 10_000);
  assert.equal(statusAt(10_000).leader?.state, 'none');
});

test('members may name a leader for ever after it has stopped, so that this doesn’t prove that it is alive', () => {
  const { view, say, statusAt } = start(NODES, 'remembered');
  say(0, { a: ['leader', 4, 'a'], b: ['follower', null, 'a'], c: ['follower', null, 'a'] });
  const { leader, members } = statusAt(0);
  assert.deepEqual([leader?.node, leader?.term?.text], ['a', '4']);
  assert.ok(
    members.every((member) => member.agrees === true),
    'they don’t know its term',
  );
  const standbys = { b: ['follower', null, 'a'], c: ['follower', null, 'a'] } as const;
  say(60_000, standbys);
  assert.equal(view.peersHear('a', 60_000, 60_000), false);
  assert.equal(statusAt(60_000, { a: 'down' }).leader?.state, 'none');
});

test('a frozen holder doesn’t get its lease back, although it goes on claiming it', () => {
  const { say, statusAt } = start(NODES, 'lease');
  const leads = ['leader'] as const;
  const waits = ['follower'] as const;
  say(0, { a: leads, b: waits, c: waits });
  assert.equal(statusAt(0).leader?.node, 'a');
  say(20_000, { b: leads, c: waits });
  say(25_000, { a: leads, b: leads, c: waits });
  say(26_000, { a: leads, b: leads, c: waits });
  const { leader } = statusAt(26_000);
  assert.deepEqual(
    leader?.claims.map(({ node, valid, why }) => [node, valid, why.code]),
    [
      ['a', false, 'claim.lock-passed'],
      ['b', true, 'claim.lock'],
    ],
  );
});
