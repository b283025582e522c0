import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { replay } from './testdata/etcd-replay.ts';
import type { Moment } from './testdata/replay.ts';

/** A poll interval, its timeout and an evaluation: we may still show what members reported this long ago. */
const BEHIND_MS = 1600;
/** The replay responds with the next recorded poll, which may be this far ahead. */
const AHEAD_MS = 100;
const FIRST_EVALUATION_MS = -2000;

const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const levelOf = ({ cluster }: Moment): string => cluster.status.level;
const stateOf = (moment: Moment, node: string): string | undefined => moment.nodes.get(node)?.status.state;
const between = (moments: readonly Moment[], from: number, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);

/** Replays a scenario and checks what must always hold: a majority of members named the leader that we show. */
const play = (scenario: string): readonly Moment[] => {
  const { recorded, moments } = replay(scenario);
  assert.ok(moments.length > 400);
  for (const moment of between(moments, FIRST_EVALUATION_MS)) {
    const named = leaderOf(moment);
    assert.notEqual(moment.cluster.status.leader?.state, 'contested', `${scenario} ${moment.tMs} ms`);
    if (named === null) continue;
    const truths = [];
    for (let at = moment.tMs + AHEAD_MS; at >= moment.tMs - BEHIND_MS; at -= 50)
      truths.push(recorded.majorityAt(at));
    const early = moment.tMs < FIRST_EVALUATION_MS + BEHIND_MS;
    assert.ok(
      early || truths.includes(named),
      `${scenario} ${moment.tMs} ms names ${named}, members ${truths.join()}`,
    );
    const valid = moment.cluster.status.leader?.claims.filter((claim) => claim.valid) ?? [];
    assert.deepEqual(
      valid.map((claim) => claim.node),
      [named],
    );
  }
  return moments;
};

void describe('watch with recorded etcd scenarios', () => {
  void test('healthy: one leader, all members agree, and indexes, peers and fsync latency are reported', () => {
    const moments = play('healthy');
    assert.ok(between(moments, FIRST_EVALUATION_MS).every((moment) => levelOf(moment) === 'healthy'));
    const { cluster } = moments.at(-1) ?? assert.fail();
    assert.equal(cluster.status.leader?.node, 'etcd3');
    assert.equal(cluster.status.quorum?.voters, 3);
    assert.deepEqual(
      cluster.members.map((member) => member.aliases.length),
      [2, 2, 2],
    );
    assert.ok(cluster.members.every((member) => Number(member.commitIndex) > 100 && (member.lag ?? 99) < 20));
    assert.ok(cluster.members.every((member) => (member.performance?.fsyncP99Ms ?? 0) > 0));
    assert.ok(cluster.members.every((member) => member.performance?.health === 'up'));
    assert.equal(cluster.peers.length, 6);
    assert.ok(cluster.peers.every((peer) => peer.up === true && peer.rttMs !== null && peer.rttMs < 100));
    assert.equal(cluster.headings?.performance.sentence.code, 'heading.fsync');
  });

  void test('leader-kill: the leader is down, etcd2 takes over, and the cluster recovers after the restart', () => {
    const moments = play('leader-kill');
    assert.ok(between(moments, 500, 1200).every((moment) => leaderOf(moment) === null));
    assert.ok(between(moments, 500, 11_000).every((moment) => stateOf(moment, 'etcd3') === 'down'));
    assert.ok(between(moments, 1214 + 600).every((moment) => leaderOf(moment) === 'etcd2'));
    assert.ok(between(moments, 1900, 11_000).every((moment) => levelOf(moment) === 'at-risk'));
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
    assert.ok(moments.at(-1)?.nodes.get('etcd3')?.status.flags.includes('restarted'));
  });

  void test('leader-stop: the frozen leader is suspect, and its successor still leads once it has thawed', () => {
    const moments = play('leader-stop');
    assert.ok(between(moments, 1496 + 600).every((moment) => leaderOf(moment) === 'etcd1'));
    assert.ok(between(moments, 4000, 9000).every((moment) => stateOf(moment, 'etcd2') === 'suspect'));
    assert.ok(
      between(moments, 4000, 14_000).every(
        (moment) => !(moment.nodes.get('etcd2')?.status.flags.includes('withheld') ?? false),
      ),
      'what peers said before they could notice is no proof that they hear it',
    );
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('partition: no leader until the majority elects one; the isolated member names none', () => {
    const moments = play('partition');
    assert.ok(between(moments, 2500, 5400).every((moment) => leaderOf(moment) === null));
    const after = between(moments, 5473 + 600, 12_000);
    assert.ok(after.every((moment) => leaderOf(moment) === 'etcd3'));
    assert.ok(after.every(({ cluster }) => cluster.status.members.some((member) => member.agrees === false)));
    assert.ok(moments.every((moment) => stateOf(moment, 'etcd1') !== 'down'));
    assert.equal(leaderOf(moments.at(-1) ?? assert.fail()), 'etcd3');
  });

  void test('monitor-partition: the leader stays, and the broken link from this monitor is reported', () => {
    const moments = play('monitor-partition');
    assert.ok(between(moments, FIRST_EVALUATION_MS).every((moment) => leaderOf(moment) === 'etcd2'));
    const cut = between(moments, 4000, 14_000);
    assert.ok(cut.every((moment) => moment.cluster.status.why?.code === 'why.withheld'));
    assert.ok(
      cut.every(({ cluster }) =>
        cluster.status.brokenLinks.some((each) => each.from === 'etcd2' && each.by === 'monitor'),
      ),
    );
    assert.ok(cut.every((moment) => stateOf(moment, 'etcd2') === 'suspect'));
    assert.ok(
      cut.every(({ cluster }) => cluster.status.leader?.claims[0]?.why.code === 'claim.named'),
      'named by the others, not by itself',
    );
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('quorum-lost: lost from the second failure until two members agree again', () => {
    const moments = play('quorum-lost');
    const lost = between(moments, 600, 19_000);
    assert.ok(lost.every((moment) => moment.cluster.status.sentence.code === 'verdict.quorum-lost'));
    assert.ok(lost.every((moment) => leaderOf(moment) === null));
    const back = between(moments, 20_223 + 600);
    assert.ok(back.every((moment) => leaderOf(moment) === 'etcd1' && levelOf(moment) !== 'lost'));
  });

  void test('packet-loss: no node is down, the quorum is kept, the leader stays', () => {
    const moments = between(play('packet-loss'), FIRST_EVALUATION_MS);
    assert.ok(moments.every((moment) => leaderOf(moment) === 'etcd3'));
    assert.ok(moments.every((moment) => levelOf(moment) !== 'lost'));
    assert.ok(
      moments.every(({ nodes }) => [...nodes.values()].every((node) => node.status.state !== 'down')),
    );
  });

  void test('oneway-partition: the member that hears no peer disagrees, and the leader stays', () => {
    const moments = play('oneway-partition');
    const cut = between(moments, 4000, 14_000);
    assert.ok(cut.every((moment) => leaderOf(moment) === 'etcd2'));
    assert.ok(cut.every(({ cluster }) => cluster.status.why?.code === 'why.disagrees'));
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('when all members fall silent at once, the problem is our own: no node is suspect or down', () => {
    const { moments } = replay('healthy', { from: 2000, to: 3300 });
    const mute = between(moments, 2000, 9000);
    assert.ok(mute.every(({ nodes }) => [...nodes.values()].every((node) => node.status.state === 'up')));
    assert.ok(mute.every((moment) => levelOf(moment) !== 'lost'));
  });
});
