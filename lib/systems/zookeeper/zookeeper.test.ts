import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import { pollAt, quiet, replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { zookeeper } from './zookeeper.ts';

/** Recorded numbers of the leader, by command and metrics provider, and one member's list of the voters. */
const RECORDED = JSON.parse(
  readFileSync(path.join(import.meta.dirname, 'testdata/numbers.json'), 'utf8'),
) as Readonly<Record<string, string>>;

/**
 * A recorded scenario of a real ZooKeeper 3.8 ensemble with three members; times are relative to the fault. `polls` are
 * the responses to `srvr`: time, member, status, error, latency, mode, zxid. `leaders` is whom each member named at its
 * own admin server, which Quorate doesn't read.
 */
interface Recording {
  readonly polls: readonly string[];
  readonly bodies: readonly { readonly tMs: Ms; readonly member: string; readonly body: string }[];
  readonly leaders: readonly { readonly tMs: Ms; readonly member: string; readonly leader: string | null }[];
}

const recording = (scenario: string): Recording =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${scenario}.json`), 'utf8')) as Recording;

const MEMBERS = ['zookeeper1', 'zookeeper2', 'zookeeper3'];
const CONFIG = `clusters:
  - name: locks
    system: zookeeper
    members:
${MEMBERS.map((node, i) => `      - { node: ${node}, address: "10.77.0.${i + 1}:2181" }`).join('\n')}
`;

const srvrText = (mode: string, zxid: string): string =>
  mode === 'electing'
    ? 'This ZooKeeper instance is not currently serving requests\n'
    : `Zookeeper version: 3.8.0\nLatency min/avg/max: 0/0.0/0\nOutstanding: 0\nZxid: ${zxid}\nMode: ${mode}\nNode count: 56\n`;

const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const levelOf = ({ cluster }: Moment): string => cluster.status.level;
const leadersIn = (moments: readonly Moment[], from: Ms, to?: Ms): (string | null)[] => [
  ...new Set(between(moments, from, to).map(leaderOf)),
];

/** The time until a change shows: a poll interval, a slow response and an evaluation. */
const BEHIND_MS = 1300;
const FIRST_EVALUATION_MS = -2000;

/** Replays a scenario, and checks the leader against the one that a majority of members names itself. */
const play = (scenario: string): readonly Moment[] => {
  const { polls, leaders } = recording(scenario);
  const all = polls.map((line) => {
    const [tMs, member = '', status, error = '', latencyMs, mode = '', zxid = ''] = line.split(',');
    return {
      tMs: Number(tMs),
      member,
      isOk: status === '200',
      error,
      latencyMs: Number(latencyMs),
      mode,
      zxid,
    };
  });
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    // Everything else is optional.
    if (target.kind !== 'tcp' || target.send !== 'srvr')
      return { afterMs: 1, outcome: 'refused', body: null, status: null };
    assert.equal(target.port, 2181);
    const member = MEMBERS[Number(target.host.at(-1)) - 1];
    const poll = pollAt(
      all.filter((each) => each.member === member),
      quiet(tMs),
    );
    if (poll === undefined || poll.error === 'timeout') return null;
    const afterMs = poll.latencyMs - Math.max(0, quiet(tMs) - poll.tMs);
    if (poll.isOk) return { afterMs, outcome: 'ok', body: srvrText(poll.mode, poll.zxid), status: null };
    return { afterMs, outcome: poll.error === 'refused' ? 'refused' : 'reset', body: null, status: null };
  };
  const killed = MEMBERS.flatMap((member, i) => {
    const at = all.find((each) => each.member === member && ['refused', 'reset'].includes(each.error))?.tMs;
    return at === undefined ? [] : [{ host: `10.77.0.${i + 1}`, at }];
  });
  const endMs = Math.max(...all.map(({ tMs }) => tMs));
  const moments = replayWatch({ config: CONFIG, endMs, respond, killed });
  assert.ok(moments.length > 100);
  assert.ok(moments.every(({ cluster }) => cluster.status.leader?.state !== 'contested'));
  for (const { tMs, leader } of leaders) {
    const named = leaders.filter((each) => Math.abs(each.tMs - tMs) < 500 && each.leader === leader).length;
    if (leader === null || named < 2) continue;
    const shown = leadersIn(moments, tMs, tMs + BEHIND_MS);
    if (shown.length > 0)
      assert.ok(shown.includes(leader), `${scenario} ${tMs} ms: ${leader}, not ${shown.join()}`);
  }
  return moments;
};

void describe('ZooKeeper', () => {
  void test('reads mode and epoch from every recorded response', () => {
    const rules = zookeeper.fields.srvr ?? assert.fail();
    const read = (text: string) => {
      const { role, nativeRole, term } = evaluateAll(
        rules,
        bodyOf('text', Buffer.from(text), rules) ?? assert.fail(),
        'a',
      );
      return [role, nativeRole, term];
    };
    const roles = new Set<unknown>();
    for (const scenario of [
      'healthy',
      'leader-kill',
      'follower-stop',
      'leader-stop',
      'partition',
      'quorum-lost',
    ])
      for (const { body } of recording(scenario).bodies) {
        const [role, nativeRole, term] = read(body);
        roles.add(role);
        if (role === 'candidate') assert.deepEqual([nativeRole, term], ['electing', null]);
        else
          assert.match(body, new RegExp(`^Zxid: 0x${String(term)}[0-9a-f]{8}\nMode: ${String(role)}$`, 'm'));
      }
    assert.deepEqual([...roles].toSorted(), ['candidate', 'follower', 'leader']);
    assert.deepEqual(read('Zxid: 0x1f00000000\nMode: observer\n'), ['observer', 'observer', '31']);
    assert.deepEqual(read('Zxid: 0x0\nMode: standalone\n'), ['leader', 'standalone', '0']);
  });

  void test('reads how long the log takes to sync from either command, with either metrics provider', () => {
    const read = (endpoint: string, name: string) => {
      const rules = zookeeper.fields[endpoint] ?? assert.fail();
      const { fsyncP99Ms, startedAt } = evaluateAll(
        rules,
        bodyOf('text', Buffer.from(RECORDED[name] ?? assert.fail()), rules) ?? assert.fail(),
        'a',
      );
      return [fsyncP99Ms, startedAt === null ? null : new Date(Number(startedAt)).toISOString().slice(0, 16)];
    };
    assert.deepEqual(read('monitor', 'monitor'), [63, null]);
    assert.deepEqual(read('mntr', 'mntr'), [63, null]);
    assert.deepEqual(read('monitor', 'monitorWithPrometheus'), [38, '2026-11-23T03:09']);
    assert.deepEqual(read('mntr', 'mntrWithPrometheus'), [23, '2026-11-23T03:09']);
  });

  void test('finds the members from one of them, also if it knows only its own client address', () => {
    const readFrom = (endpoint: string, text: string) => {
      const rules = zookeeper.fields[endpoint] ?? assert.fail();
      const body = bodyOf(zookeeper.endpoints[endpoint]?.parse ?? 'none', Buffer.from(text), rules);
      const { members } = evaluateAll(rules, body ?? assert.fail(), 'a');
      return isMembers(members)
        ? members.map(({ id, urls, isLearner }) => `${id} ${urls.join()}${isLearner ? ' observer' : ''}`)
        : members;
    };
    const read = (text: string) => readFrom('votingView', text);
    const recorded = RECORDED.votingView ?? assert.fail();
    const found = [1, 2, 3].map((id) => `${id} http://10.77.0.${id}:2181`);
    assert.deepEqual(read(recorded), found);
    assert.deepEqual(read(recorded.replace('"10.77.0.1:2181"', '"0.0.0.0:2181"')), found);
    assert.deepEqual(read('{ "current_config": {}, "error": null }'), null, 'a single server');

    const listed = [
      'server.1=10.77.0.1:2888:3888:participant;0.0.0.0:2181',
      'server.2=10.77.0.2:2888:3888:participant',
      'server.3=[2001:db8::3]:2888:3888:observer;[2001:db8::3]:2182',
    ];
    assert.deepEqual(
      readFrom('membership', `clientPort=2181\nmembership: \n${listed.join('\n')}\nversion=0`),
      [...found.slice(0, 2), '3 http://[2001:db8::3]:2182 observer'],
    );
    const refusal = 'conf is not executed because it is not in the whitelist.\n';
    assert.equal(readFrom('membership', refusal), null);
  });

  void test('healthy: one leader, which all members follow', () => {
    const moments = play('healthy');
    assertStoppable(moments);
    assertCharts(moments, ['chart.files']);
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['zookeeper2']);
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.protocol, status.leader?.term?.text], ['healthy', 'zab', '1']);
    assert.ok(status.members.every((member) => member.agrees === true));
    assert.deepEqual([status.quorum?.voters, status.quorum?.margin.pessimistic], [3, 1]);
    // Its 0x10000004e and later ids are the first hundred writes of epoch 1.
    const { commit, members } = moments.at(-1)?.cluster ?? assert.fail();
    assert.ok(Number(commit?.index) > 78 && Number(commit?.index) < 1000);
    assert.ok(members.every(({ lag }) => lag !== null && lag < 20));
  });

  void test('leader-kill: the leader is down, and zookeeper3 leads in the next epoch', () => {
    const moments = play('leader-kill');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 0), ['zookeeper2']);
    assert.deepEqual(leadersIn(moments, 700, 900), [null]);
    const after = between(moments, 918 + BEHIND_MS);
    assert.ok(after.every((moment) => leaderOf(moment) === 'zookeeper3'));
    assert.ok(after.every(({ cluster }) => cluster.status.leader?.term?.text === '2'));
    assert.ok(
      moments.every(({ cluster }) => cluster.members.every(({ lag }) => (lag ?? 0) < 100)),
      'a new epoch counts its writes from zero, which doesn’t put anyone behind',
    );
    assert.ok(
      between(moments, 700, 11_000).every(({ nodes }) => nodes.get('zookeeper2')?.status.state === 'down'),
    );
    assert.ok(between(moments, 2000, 11_000).every((moment) => levelOf(moment) === 'at-risk'));
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('leader-stop: a frozen leader is replaced, and doesn’t lead again when it thaws', () => {
    const moments = play('leader-stop');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 9000), ['zookeeper3']);
    assert.deepEqual(leadersIn(moments, 10_518 + BEHIND_MS), ['zookeeper2']);
    assert.ok(
      between(moments, 0, 17_000).every(
        ({ nodes }) => !nodes.get('zookeeper3')?.status.flags.includes('withheld'),
      ),
      'followers follow a frozen leader for ten seconds, which doesn’t prove that it is alive',
    );
    assert.equal(levelOf(moments.at(-1) ?? assert.fail()), 'healthy');
  });

  void test('partition: the isolated leader isn’t shown as leader once the majority has elected another', () => {
    const moments = play('partition');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 9000), ['zookeeper2']);
    assert.deepEqual(leadersIn(moments, 13_053 + BEHIND_MS), ['zookeeper3']);
    const sequence = moments
      .map(leaderOf)
      .filter((leader, i, all) => leader !== null && leader !== all[i - 1]);
    assert.equal(sequence.lastIndexOf('zookeeper2') < sequence.indexOf('zookeeper3'), true);
  });

  void test('quorum-lost: no leader until two members agree again', () => {
    const moments = play('quorum-lost');
    const lost = between(moments, 1500, 18_000);
    assert.ok(lost.every((moment) => levelOf(moment) === 'lost' && leaderOf(moment) === null));
    assert.deepEqual(leadersIn(moments, 24_087 + BEHIND_MS), ['zookeeper2']);
  });

  void test('with groups of voters, two groups of three are enough, although most voters are down', () => {
    const ids = [1, 2, 3, 4, 5];
    const membership = [
      ...ids.map((id) => `server.${id}=10.77.0.${id}:2888:3888:participant;10.77.0.${id}:2181`),
      ...['group.1=1:2:3', 'group.2=4', 'group.3=5'],
      ...ids.map((id) => `weight.${id}=1`),
    ];
    const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
      if (target.kind !== 'tcp') return null;
      const id = Number(target.host.at(-1));
      if (id <= 3 && tMs >= -10_000) return { afterMs: 1, outcome: 'refused', body: null, status: null };
      const body =
        target.send === 'conf'
          ? `clientPort=2181\nserverId=${id}\nmembership: \n${membership.join('\n')}\nversion=0`
          : srvrText(id === 4 ? 'leader' : 'follower', '0x100000007');
      return { afterMs: 1, outcome: 'ok', body, status: null };
    };
    const members = ids.map((id) => `{ node: z${id}, address: "10.77.0.${id}:2181" }`);
    const config = `clusters: [{ name: locks, system: zookeeper, members: [${members.join()}] }]`;
    const killed = [1, 2, 3].map((id) => ({ host: `10.77.0.${id}`, at: -10_000 }));
    const { status } = replayWatch({ config, endMs: 0, respond, killed }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual(
      [status.level, status.leader?.node, status.quorum?.rule, status.quorum?.margin.optimistic],
      ['at-risk', 'z4', 'hierarchical', 0],
    );
  });

  void test('another service at the admin port changes nothing', () => {
    const respond = (target: ProbeTarget): Reply => {
      if (target.kind === 'http') return { afterMs: 1, outcome: 'http-status', body: null, status: 401 };
      const isLeader = target.kind === 'tcp' && target.host === '10.77.0.1';
      const body = srvrText(isLeader ? 'leader' : 'follower', '0x100000000');
      return { afterMs: 1, outcome: 'ok', body, status: null };
    };
    const { status } = replayWatch({ config: CONFIG, endMs: 0, respond }).at(-1)?.cluster ?? assert.fail();
    assert.deepEqual(
      [status.level, status.members.map(({ readError }) => readError)],
      ['healthy', [null, null, null]],
    );
  });

  void test('a member that doesn’t allow the command is alive, and its row shows its response', () => {
    const refusal = 'srvr is not executed because it is not in the whitelist';
    const bodies: Readonly<Record<string, string>> = {
      '10.77.0.1': srvrText('leader', '0x100000000'),
      '10.77.0.2': srvrText('follower', '0x100000000'),
      '10.77.0.3': `${refusal}.\n`,
    };
    const respond = (target: ProbeTarget): Reply | null => {
      if (target.kind !== 'tcp') return null;
      return { afterMs: 1, outcome: 'ok', body: bodies[target.host] ?? assert.fail(), status: null };
    };
    const { cluster, nodes } = replayWatch({ config: CONFIG, endMs: 0, respond }).at(-1) ?? assert.fail();
    assert.equal(nodes.get('zookeeper3')?.status.state, 'up');
    assert.deepEqual(
      cluster.status.members.map(({ readError }) => readError),
      [null, null, refusal],
    );
    assert.equal(cluster.status.leader?.node, 'zookeeper1');
  });

  void test('ClickHouse Keeper has a system of its own, and says so', () => {
    const respond = (target: ProbeTarget): Reply | null =>
      target.kind === 'tcp' && target.send === 'srvr'
        ? {
            afterMs: 1,
            outcome: 'ok',
            body: 'ClickHouse Keeper version: v25.10.7.1-stable\nZxid: 0x22\nMode: leader\n',
            status: null,
          }
        : null;
    const { status } = replayWatch({ config: CONFIG, endMs: 0, respond }).at(-1)?.cluster ?? assert.fail();
    assert.equal(status.leader?.node, null);
    assert.equal(status.members[0]?.readError, 'it is ClickHouse Keeper: set `system: clickhouse-keeper`');
  });

  void test('follower-stop: the leader stays', () => {
    assert.deepEqual(leadersIn(play('follower-stop'), FIRST_EVALUATION_MS), ['zookeeper3']);
  });
});
