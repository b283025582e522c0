import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import { pollAt, quiet, replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { isMembers, isPeers } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { nats } from './nats.ts';

/** The parts of `/varz` that concern the meta group. */
interface Varz {
  readonly server_id: string;
  readonly server_name: string;
  readonly start: string;
  readonly jetstream: {
    readonly meta?: {
      readonly leader?: string;
      readonly replicas?: readonly { readonly name: string; readonly active: number }[];
    };
  };
}

/**
 * A recorded scenario of three NATS 2.9 servers; times are relative to the fault. `polls` are the responses about the
 * meta group: time, server, status, error, latency, leader. `bodies` are some of the whole responses.
 */
interface Recording {
  readonly polls: readonly string[];
  readonly bodies: readonly { readonly tMs: Ms; readonly member: string; readonly body: Varz }[];
  readonly routes?: readonly { readonly member: string; readonly body: object }[];
}

const recording = (scenario: string): Recording =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${scenario}.json`), 'utf8')) as Recording;

const SCENARIOS = ['healthy', 'leader-kill', 'leader-stop', 'follower-stop', 'partition', 'quorum-lost'];
const MEMBERS = ['nats1', 'nats2', 'nats3'];
const CONFIG = `clusters:
  - name: events
    system: nats
    members:
${MEMBERS.map((node, i) => `      - { node: ${node}, address: "10.77.0.${i + 1}:8222" }`).join('\n')}
`;

const read = (endpoint: 'varz' | 'meta' | 'raftz' | 'routez', body: object) => {
  const rules = nats.fields[endpoint] ?? assert.fail();
  return evaluateAll(rules, bodyOf('json', Buffer.from(JSON.stringify(body)), rules) ?? assert.fail(), 'a');
};

/** Servers that the others didn't hear, and when. */
type Silences = Readonly<Record<string, readonly [from: Ms, to: Ms]>>;

/** The response of a server that names this leader. Leaders hear their peers every second. */
const varzOf = (member: string, leader: string, silentMs: (peer: string) => Ms): object => ({
  server_name: member,
  jetstream: {
    meta: {
      ...(leader === '' ? {} : { leader }),
      ...(leader === member
        ? {
            replicas: MEMBERS.filter((peer) => peer !== member).map((name) => ({
              name,
              current: silentMs(name) < 10_000,
              active: Math.max(500, silentMs(name)) * 1e6,
            })),
          }
        : {}),
      cluster_size: 3,
    },
  },
});

const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const levelOf = ({ cluster }: Moment): string => cluster.status.level;
const leadersIn = (moments: readonly Moment[], from: Ms, to?: Ms): (string | null)[] => [
  ...new Set(between(moments, from, to).map(leaderOf)),
];

/** The time until a change shows: a poll interval, a slow response and an evaluation. */
const BEHIND_MS = 800;
const FIRST_EVALUATION_MS = -2000;

const play = (scenario: string, silences: Silences = {}): readonly Moment[] => {
  const silentAt = (node: string, tMs: Ms): Ms => {
    const [from, to] = silences[node] ?? [0, 0];
    return tMs >= from && tMs < to ? tMs - from : 0;
  };
  const all = recording(scenario).polls.map((line) => {
    const [tMs, member = '', status, error = '', latencyMs, leader = ''] = line.split(',');
    return { tMs: Number(tMs), member, isOk: status === '200', error, latencyMs: Number(latencyMs), leader };
  });
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'http');
    const { hostname, pathname } = new URL(target.url);
    const member = MEMBERS[Number(hostname.at(-1)) - 1] ?? assert.fail();
    const poll = pollAt(
      all.filter((each) => each.member === member),
      quiet(tMs),
    );
    if (poll === undefined || poll.error === 'timeout') return null;
    const afterMs = poll.latencyMs - Math.max(0, quiet(tMs) - poll.tMs);
    if (!poll.isOk)
      return { afterMs, outcome: poll.error === 'refused' ? 'refused' : 'reset', body: null, status: null };
    // This version has no such endpoint.
    if (pathname === '/raftz') return { afterMs, outcome: 'http-status', body: null, status: 404 };
    const body =
      pathname === '/varz'
        ? varzOf(member, poll.leader, (peer) => Math.max(silentAt(peer, tMs), silentAt(member, tMs)))
        : pathname === '/healthz'
          ? { status: 'ok' }
          : {};
    return { afterMs, outcome: 'ok', body: JSON.stringify(body), status: 200 };
  };
  const killed = MEMBERS.flatMap((member, i) => {
    const at = all.find((each) => each.member === member && ['refused', 'reset'].includes(each.error))?.tMs;
    return at === undefined ? [] : [{ host: `10.77.0.${i + 1}`, at }];
  });
  const endMs = Math.max(...all.map(({ tMs }) => tMs));
  const moments = replayWatch({ config: CONFIG, endMs, respond, killed });
  assert.ok(moments.length > 100);
  assert.ok(moments.every(({ cluster }) => cluster.status.leader?.state !== 'contested'));
  return moments;
};

void describe('NATS', () => {
  void test('reads leader, role and silent peers from every recorded response', () => {
    const roles = new Set<unknown>();
    for (const scenario of SCENARIOS)
      for (const { member, body } of recording(scenario).bodies) {
        const { leader, replicas = [] } = body.jetstream.meta ?? {};
        const fields = read('meta', body);
        const own = read('varz', body);
        roles.add(fields.role);
        assert.deepEqual([fields.memberId, own.memberId, own.otherId], [member, member, body.server_id]);
        assert.equal(fields.leader, leader ?? null);
        assert.equal(
          fields.role,
          leader === undefined ? 'candidate' : leader === member ? 'leader' : 'follower',
        );
        assert.equal(own.startedAt, Date.parse(body.start));
        assert.deepEqual(
          isPeers(fields.peers) ? fields.peers.map(({ id, up }) => [id, up]) : [],
          replicas.map(({ name, active }) => [name, active === 0 ? null : active < 4e9]),
        );
      }
    assert.deepEqual([...roles].toSorted(), ['candidate', 'follower', 'leader']);
  });

  void test('nothing is known of a peer that the leader never heard, unless it is offline', () => {
    const replicas = [
      { name: 'b', current: false, offline: true, active: 0, peer: 'B' },
      { name: 'c', current: false, active: 0, peer: 'C' },
    ];
    const { peers } = read('meta', { server_name: 'a', jetstream: { meta: { leader: 'a', replicas } } });
    assert.ok(isPeers(peers));
    assert.deepEqual(
      peers.map(({ up, lastHeardMs }) => [up, lastHeardMs]),
      [
        [false, null],
        [null, null],
      ],
    );
  });

  void test('reads the round trip to each peer, by its server id', () => {
    const { routes = [], bodies } = recording('healthy');
    const ids = new Set(bodies.map(({ body }) => body.server_id));
    for (const { body } of routes) {
      const { peers } = read('routez', body);
      assert.ok(isPeers(peers) && peers.length === 2);
      assert.ok(peers.every(({ id, rttMs }) => ids.has(id) && rttMs !== null && rttMs > 0 && rttMs < 50));
    }
  });

  void test('a server without a meta group says so', () => {
    const { denial, role } = read('meta', { server_id: 'NB', server_name: 'a', jetstream: {} });
    assert.deepEqual([denial, role], ['it has no JetStream meta group', null]);
  });

  void test('2.11 also reports terms and log positions, and each server lists all others', () => {
    const bodies = JSON.parse(
      readFileSync(path.join(import.meta.dirname, 'testdata/newer.json'), 'utf8'),
    ) as Readonly<Record<string, { readonly raftz: object }>>;
    const ids = new Map<unknown, string>();
    const all = Object.entries(bodies).map(([name, { raftz }]) => {
      const rules = nats.fields.raftz ?? assert.fail();
      const body = bodyOf('json', Buffer.from(JSON.stringify(raftz)), rules) ?? assert.fail();
      const fields = evaluateAll(rules, body, 'a', { name });
      ids.set(fields.memberId, name);
      return { name, fields };
    });
    const found = all.map(({ name, fields: { members, peers, ...fields } }) => [
      name,
      fields.role,
      ids.get(fields.leader),
      [fields.term, fields.commitIndex, fields.appliedIndex],
      isMembers(members) ? members.map((member) => member.name).toSorted() : members,
      isPeers(peers) ? peers.map(({ id, up }) => [ids.get(id), up]) : peers,
    ]);
    const names = ['n1', 'n2', 'n3'];
    assert.deepEqual(found, [
      ['n1', 'follower', 'n3', [2, 5, 5], names, null],
      ['n2', 'follower', 'n3', [2, 5, 5], names, null],
      [
        'n3',
        'leader',
        'n3',
        [2, 5, 5],
        names,
        [
          ['n2', true],
          ['n1', true],
        ],
      ],
    ]);
  });

  void test('healthy: one leader, which all servers name, without a term', () => {
    const moments = play('healthy');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['nats3']);
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.protocol, status.leader?.term], ['healthy', 'raft', null]);
    assert.ok(status.members.every((member) => member.agrees === true));
    assert.deepEqual([status.quorum?.voters, status.quorum?.margin.pessimistic], [3, 1]);
  });

  void test('leader-kill: the leader is down, and the next one shows as soon as a majority names it', () => {
    const moments = play('leader-kill', { nats3: [0, 15_898] });
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 0), ['nats3']);
    assert.deepEqual(leadersIn(moments, BEHIND_MS, 5700), [null]);
    assert.deepEqual(leadersIn(moments, 5847 + BEHIND_MS), ['nats1']);
    const dead = between(moments, BEHIND_MS, 15_800);
    assert.ok(dead.every(({ nodes }) => nodes.get('nats3')?.status.state === 'down'));
    assert.ok(dead.every((moment) => levelOf(moment) === 'at-risk'));
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('leader-stop: a frozen leader is replaced, and doesn’t lead again when it thaws', () => {
    const moments = play('leader-stop', { nats1: [0, 13_010] });
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 4700), ['nats1']);
    assert.deepEqual(leadersIn(moments, 4725 + BEHIND_MS), ['nats2']);
    assert.ok(
      moments.every(({ nodes }) => !nodes.get('nats1')?.status.flags.includes('withheld')),
      'followers name a frozen leader for seconds, which doesn’t prove that it is alive',
    );
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('follower-stop: a thawed follower deposes the leader, and meanwhile none is shown', () => {
    const moments = play('follower-stop', { nats3: [0, 15_067] });
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 15_000), ['nats1']);
    const electing = between(moments, 15_078 + 2 * BEHIND_MS, 20_300);
    assert.deepEqual(new Set(electing.map(({ cluster }) => cluster.status.leader?.state)), new Set(['none']));
    assert.ok(electing.every(({ cluster }) => cluster.status.sentence.code === 'verdict.electing'));
    assert.deepEqual(leadersIn(moments, 20_345 + BEHIND_MS), ['nats1']);
  });

  void test('partition: the isolated server claims to lead for 8 seconds more, but isn’t shown as leader', () => {
    const moments = play('partition', { nats2: [0, 12_020] });
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 5100), ['nats2']);
    assert.deepEqual(leadersIn(moments, 5227 + BEHIND_MS, 18_000), ['nats3']);
    const cut = between(moments, 6000, 12_000);
    assert.ok(cut.every(({ cluster }) => cluster.status.members[1]?.role === 'leader'));
    assert.ok(cut.every((moment) => levelOf(moment) === 'at-risk'));
    assert.ok(moments.every((moment) => levelOf(moment) !== 'lost'));
  });

  void test('quorum-lost: a server without a quorum names itself, but the cluster has no leader', () => {
    const moments = play('quorum-lost', { nats1: [0, 18_305], nats3: [0, 20_320] });
    const lost = between(moments, BEHIND_MS, 18_300);
    assert.ok(lost.every((moment) => levelOf(moment) === 'lost' && leaderOf(moment) === null));
    assert.ok(lost.slice(-100).every(({ cluster }) => cluster.status.members[1]?.role === 'leader'));
    assert.deepEqual(leadersIn(moments, 19_066 + BEHIND_MS), ['nats2']);
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });
});
