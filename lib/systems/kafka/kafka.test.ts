import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import { pollAt, quiet, replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';

/** A node's response to `member`, without what never changes. */
interface Said {
  readonly role: 'broker' | 'controller' | 'leader';
  readonly leaderId?: number;
  readonly leaderEpoch?: number;
  /** Id, last offset, and milliseconds since its last fetch. */
  readonly replicas?: readonly string[];
}

/**
 * A recorded scenario of real Kafka 4.1 with three controllers (1 to 3) and three brokers (4 to 6); times are relative
 * to the fault. Partitions are written as `name leader in-sync/replicas min.insync.replicas`.
 */
interface Recording {
  readonly leader: number;
  readonly partitions: readonly { readonly tMs: Ms; readonly partitions: readonly string[] }[];
  readonly polls: readonly (readonly [
    tMs: Ms,
    node: number,
    latencyMs: Ms,
    outcome: Reply['outcome'],
    said?: Said,
  ])[];
}

const recording = (scenario: string): Recording =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${scenario}.json`), 'utf8')) as Recording;

const CONTROLLERS = [1, 2, 3];
const NODES = [...CONTROLLERS, 4, 5, 6];
const addressOf = (id: number): string => `10.77.0.${id}:${id > 3 ? 9092 : 9093}`;
const CONFIG = `clusters:
  - name: events
    system: kafka
    members:
${NODES.map((id) => `      - { node: kafka-${id}, address: "${addressOf(id)}" }`).join('\n')}
`;

const bodyOf = ({ replicas, ...said }: Said): object => ({
  clusterId: 'c',
  ...said,
  ...(replicas === undefined
    ? {}
    : {
        voters: CONTROLLERS,
        replicas: replicas.map((text) => {
          const [replicaId, lastOffset, lastFetchMs] = text.split(' ').map(Number);
          return { replicaId, lastOffset, lastFetchMs, fetches: (lastFetchMs ?? 0) < 3000 };
        }),
      }),
});
const partitionsOf = (texts: readonly string[]): object => ({
  partitions: texts.map((text) => {
    const [id, leader, inSync, replicas, minInSync] = text.split(/[ /]/);
    return {
      id,
      leader: leader === '-' ? null : Number(leader),
      inSync: Number(inSync),
      replicas: Number(replicas),
      minInSync: Number(minInSync),
    };
  }),
});
const MEMBERS = {
  clusterId: 'c',
  members: NODES.map((id) => ({
    id: String(id),
    name: `kafka-${id}`,
    isVoter: id <= 3,
    urls: [`http://${addressOf(id)}`],
  })),
};

/** The leader that a majority of controllers names in the newest epoch, by their own recorded responses. */
const leadersBetween = ({ polls }: Recording, from: Ms, to: Ms): (string | null)[] => {
  const said = new Map<number, Said | undefined>();
  const leaders: { readonly at: Ms; readonly leader: string | null }[] = [];
  for (const [tMs, node, latencyMs, , each] of polls.filter(([, id]) => CONTROLLERS.includes(id))) {
    said.set(node, each);
    const named = [...said.values()].filter((one) => one?.leaderId !== undefined && one.leaderId >= 0);
    const epoch = Math.max(...[...said.values()].map((one) => one?.leaderEpoch ?? 0));
    const backed = named.find(
      ({ leaderId } = { role: 'controller' }) =>
        named.filter((one) => one?.leaderId === leaderId && one?.leaderEpoch === epoch).length >= 2,
    );
    leaders.push({ at: tMs + latencyMs, leader: backed === undefined ? null : `kafka-${backed.leaderId}` });
  }
  const before = leaders.findLast(({ at }) => at <= from);
  return [before ?? leaders[0], ...leaders.filter(({ at }) => at > from && at <= to)].map(
    (each) => each?.leader ?? null,
  );
};

const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const levelsIn = (moments: readonly Moment[], from: Ms, to?: Ms): string[] => [
  ...new Set(between(moments, from, to).map(({ cluster }) => cluster.status.level)),
];

/** The time until a change shows: a poll interval, a slow response and an evaluation. */
const BEHIND_MS = 2500;
/** A replayed poll gets the next recorded response. */
const AHEAD_MS = 800;

/** Replays a scenario, and checks every leader shown against the controllers' own responses. */
const play = (scenario: string, allowed = (said: Said): Said => said): readonly Moment[] => {
  const recorded = recording(scenario);
  const { polls, partitions } = recorded;
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'wire');
    const json = (value: object): Reply => ({
      afterMs: 5,
      outcome: 'ok',
      body: JSON.stringify(value),
      status: null,
    });
    if (target.request === 'members') return json(MEMBERS);
    const now = partitions.findLast((each) => each.tMs <= tMs) ?? partitions[0];
    if (target.request === 'partitions') return json(partitionsOf(now?.partitions ?? []));
    const own = polls.flatMap(([at, id, latencyMs, outcome, said]) =>
      id === Number(target.host.at(-1)) ? [{ tMs: at, latencyMs, outcome, said }] : [],
    );
    const poll = pollAt(own, quiet(tMs)) ?? assert.fail();
    if (poll.outcome === 'timeout') return null;
    return {
      afterMs: poll.latencyMs - Math.max(0, quiet(tMs) - poll.tMs),
      outcome: poll.outcome,
      body: poll.said === undefined ? null : JSON.stringify(bodyOf(allowed(poll.said))),
      status: null,
    };
  };
  const killed = NODES.flatMap((id) => {
    const first = polls.find(([, node, , outcome]) => node === id && ['refused', 'reset'].includes(outcome));
    return first === undefined ? [] : [{ host: `10.77.0.${id}`, at: first[0] }];
  });
  const endMs = Math.max(...polls.map(([tMs]) => tMs));
  const moments = replayWatch({ config: CONFIG, endMs, respond, killed });
  assert.ok(moments.length > 100);
  for (const moment of between(moments, 0)) {
    const leader = leaderOf(moment);
    const led = leadersBetween(recorded, moment.tMs - BEHIND_MS, moment.tMs + AHEAD_MS);
    assert.ok(
      leader === null || led.includes(leader),
      `${scenario} ${moment.tMs} ms: ${leader}, not ${led.join()}`,
    );
    assert.notEqual(moment.cluster.status.leader?.state, 'contested');
  }
  return moments;
};

void describe('Kafka', () => {
  void test('healthy: the controllers agree on their leader, and brokers follow without a vote', () => {
    const moments = play('healthy');
    assertCharts(moments, ['chart.consumer-lag']);
    const leader = `kafka-${recording('healthy').leader}`;
    const { status, members, groups } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual(
      [status.level, status.leader?.node, status.leader?.term?.kind],
      ['healthy', leader, 'epoch'],
    );
    assert.deepEqual([status.quorum?.voters, status.quorum?.margin.pessimistic], [3, 1]);
    assert.deepEqual(
      status.members.map(({ node, role, agrees }) => [node, role, agrees]),
      NODES.map((id) =>
        id > 3
          ? [`kafka-${id}`, 'observer', null]
          : [`kafka-${id}`, leader === `kafka-${id}` ? 'leader' : 'follower', true],
      ),
    );
    assert.ok(members.every(({ lag, appliedIndex }) => appliedIndex !== null || lag === null));
    assert.ok(members.every(({ lag }) => (lag ?? 0) < 10));
    assert.deepEqual([groups?.unit, groups?.withoutLeader, groups?.underReplicated], ['partition', 0, 0]);
  });

  void test('leader-kill: another controller leads within seconds', () => {
    const moments = play('leader-kill');
    const killed = `kafka-${recording('leader-kill').leader}`;
    assert.deepEqual([...new Set(between(moments, -2000, 0).map(leaderOf))], [killed]);
    const after = between(moments, 6000).map(leaderOf);
    assert.ok(after.every((leader) => leader !== null && leader !== killed));
    assert.deepEqual(levelsIn(moments, 1500, 10_000), ['at-risk']);
  });

  void test('without the permission for epochs, the controllers still agree on their leader', () => {
    const moments = play('leader-kill', (said) =>
      said.role === 'controller' ? { role: said.role, leaderId: said.leaderId ?? -1 } : said,
    );
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.equal(status.leader?.state, 'one');
    assert.equal(status.members.filter(({ agrees }) => agrees === true).length, 2); // the third is starting
    assert.ok(status.members.every(({ agrees }) => agrees !== false));
  });

  void test('if followers may not name their leader, its own list of those that fetch shows it', () => {
    const moments = play('leader-kill', (said) => (said.role === 'controller' ? { role: said.role } : said));
    const killed = `kafka-${recording('leader-kill').leader}`;
    assert.deepEqual(levelsIn(moments, -2000, -500), ['healthy']);
    assert.ok(between(moments, 7000).every((moment) => ![null, killed].includes(leaderOf(moment))));
  });

  void test('leader-stop: a frozen controller is replaced, and doesn’t lead again when it thaws', () => {
    const moments = play('leader-stop');
    const frozen = `kafka-${recording('leader-stop').leader}`;
    const after = between(moments, 8000).map(leaderOf);
    assert.ok(after.every((leader) => leader !== null && leader !== frozen));
    assert.deepEqual(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('quorum-lost: the last controller names its old leader, which isn’t shown as alive', () => {
    const moments = play('quorum-lost');
    const lost = between(moments, 1500, 11_000);
    assert.ok(lost.every((moment) => leaderOf(moment) === null));
    // Brokers keep serving, so the cluster isn't unavailable.
    assert.deepEqual(levelsIn(lost, 0), ['at-risk']);
    assert.ok(lost.every(({ cluster }) => cluster.status.sentence.code === 'verdict.quorum-lost'));
    assert.ok(
      lost.every(({ nodes }) =>
        NODES.slice(3).every((id) => nodes.get(`kafka-${id}`)?.status.state === 'up'),
      ),
    );
  });

  void test('broker-kill: its partitions have no leader or too few replicas until it is back', () => {
    const moments = play('broker-kill');
    const worst = between(moments, 12_000, 24_000).map(({ cluster }) => cluster.groups);
    assert.ok(worst.some((groups) => (groups?.withoutLeader ?? 0) > 0 && (groups?.underReplicated ?? 0) > 0));
    assert.ok(worst.some((groups) => groups?.worst[0]?.state === 'no-leader'));
    const { leader } = recording('broker-kill');
    assert.ok(between(moments, 0).every((moment) => [null, `kafka-${leader}`].includes(leaderOf(moment))));
  });
});
