import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { pollAt, quiet, replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import { renderText } from '#lib/messages/render.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { isPeers } from '#lib/model/clusters/reading.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { ACTIVITY_CHARTS } from '../mysql/activity.ts';
import { assertCharts } from '../testdata/charts.ts';
import { galera } from './galera.ts';
import { createStatusReader } from './status.ts';

/**
 * A recorded scenario of three servers (MariaDB 10.11 with Galera 26.4); times are relative to the fault. Each poll is
 * what a server reported: time, server, error, latency, view of the primary component, size of the component, position.
 * `bodies` are some of the whole responses.
 */
interface Recording {
  readonly polls: readonly string[];
  readonly bodies: readonly {
    readonly tMs: Ms;
    readonly member: string;
    readonly status: Readonly<Record<string, string>>;
  }[];
}

const recording = (scenario: string): Recording =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${scenario}.json`), 'utf8')) as Recording;

const SCENARIOS = ['healthy', 'member-kill', 'member-stop', 'partition', 'quorum-lost'];
const MEMBERS = ['galera1', 'galera2', 'galera3'];
const addressOf = (member: string): string => `10.77.0.${member.at(-1)}:3306`;
const CONFIG = `clusters:
  - name: db
    system: galera
    members:
${MEMBERS.map((node) => `      - { node: ${node}, address: "${addressOf(node)}" }`).join('\n')}
`;

const statusOf = (variables: Readonly<Record<string, string>>) =>
  createStatusReader()(new Map(Object.entries(variables)), 0);
const read = (variables: Readonly<Record<string, string>>) =>
  evaluateAll(
    galera.fields.status ?? assert.fail(),
    { kind: 'json', value: JSON.parse(JSON.stringify(statusOf(variables))) as JsonValue },
    'a',
  );

const START_MS = -2000;
/** The time until a change shows: a poll interval, a timeout and an evaluation. */
const BEHIND_MS = 2200;

const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const levelsIn = (moments: readonly Moment[], from: Ms, to?: Ms): string[] => [
  ...new Set(between(moments, from, to).map(({ cluster }) => cluster.status.level)),
];
const outsideIn = ({ cluster }: Moment): string[] =>
  cluster.status.members.flatMap(({ node, agrees }) => (agrees === false ? node : []));

/** Replays a scenario. As long as a majority is in a primary component, the cluster must not be called lost. */
const play = (scenario: string): readonly Moment[] => {
  const all = recording(scenario).polls.map((line) => {
    const [tMs, member = '', error = '', latencyMs, view = '', size, position = ''] = line.split(',');
    return {
      tMs: Number(tMs),
      member,
      error,
      latencyMs: Number(latencyMs),
      view,
      size: Number(size),
      position,
    };
  });
  const at = (member: string, tMs: Ms) =>
    pollAt(
      all.filter((each) => each.member === member),
      quiet(tMs),
    ) ?? assert.fail();
  /** The component of a server: all that ever report its view, if it is smaller than the cluster. */
  const listOf = ({ member, view, size }: (typeof all)[number]): readonly string[] => {
    if (size === MEMBERS.length) return MEMBERS;
    const others = MEMBERS.filter(
      (other) => other !== member && all.some((each) => each.member === other && each.view === view),
    );
    return MEMBERS.filter((each) => each === member || others.slice(0, size - 1).includes(each));
  };
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'wire' && target.port === 3306);
    const member = MEMBERS[Number(target.host.at(-1)) - 1] ?? assert.fail();
    const poll = at(member, tMs);
    if (poll.error === 'timeout') return null;
    const afterMs = poll.latencyMs - Math.max(0, quiet(tMs) - poll.tMs);
    if (poll.error !== '') return { afterMs, outcome: 'refused', body: null, status: null };
    const isPrimary = poll.view !== '';
    const list = listOf(poll);
    const body = JSON.stringify(
      statusOf({
        wsrep_provider_name: 'Galera',
        wsrep_cluster_status: isPrimary ? 'Primary' : 'non-Primary',
        wsrep_cluster_size: String(poll.size),
        wsrep_cluster_conf_id: isPrimary ? poll.view : '18446744073709551615',
        wsrep_cluster_state_uuid: 'd6f7f65f-e6ef-11f1-865f-072836077eec',
        wsrep_local_state_comment: isPrimary ? 'Synced' : 'Initialized',
        wsrep_local_index: String(list.indexOf(member)),
        wsrep_ready: isPrimary ? 'ON' : 'OFF',
        wsrep_incoming_addresses: list.map(addressOf).join(),
        wsrep_last_committed: poll.position,
      }),
    );
    return { afterMs, outcome: 'ok', body, status: null };
  };
  const killed = MEMBERS.flatMap((member, i) => {
    const first = all.find((each) => each.member === member && each.error === 'refused')?.tMs;
    return first === undefined ? [] : [{ host: `10.77.0.${i + 1}`, at: first }];
  });
  const endMs = Math.max(...all.map(({ tMs }) => tMs));
  const moments = replayWatch({ config: CONFIG, endMs, respond, killed });
  for (const { tMs, cluster } of between(moments, START_MS)) {
    assert.equal(cluster.status.leader, null, 'all members are equal');
    const serving = MEMBERS.filter((member) => {
      const polls = [0, BEHIND_MS].map((ms) => at(member, tMs - ms));
      return polls.every(({ error, view }) => error === '' && view !== '');
    });
    if (serving.length >= 2) assert.notEqual(cluster.status.level, 'lost', `${scenario} ${tMs} ms`);
  }
  if (process.env.SHOW) {
    let last = '';
    for (const m of moments) {
      const { status } = m.cluster;
      const line = [
        status.level,
        renderText(status.sentence, 'en'),
        status.why === null ? '' : renderText(status.why, 'en'),
        JSON.stringify(status.quorum?.margin),
        status.quorum?.quorumSize,
        [...m.nodes.values()].map((n) => n.status.state).join(),
      ].join(' | ');
      if (line !== last) console.log(scenario, m.tMs, line);
      last = line;
    }
  }
  return moments;
};

void describe('Galera', () => {
  void test('reads component, view and position from every recorded response', () => {
    for (const { status } of SCENARIOS.flatMap((scenario) => recording(scenario).bodies)) {
      const { memberId, role, term, componentSize, peers, appliedIndex } = read(status);
      const isPrimary = status.wsrep_cluster_status === 'Primary';
      const listed = status.wsrep_incoming_addresses?.split(',') ?? [];
      assert.equal(memberId, listed[Number(status.wsrep_local_index)]);
      assert.deepEqual(
        [role, term],
        isPrimary ? ['peer', status.wsrep_cluster_conf_id] : ['candidate', null],
      );
      assert.deepEqual([componentSize, appliedIndex], [listed.length, status.wsrep_last_committed]);
      assert.deepEqual(isPeers(peers) ? peers.map(({ id }) => id) : [], listed);
    }
  });

  void test('a server that isn’t in a Galera cluster is reported as such', () => {
    assert.throws(
      () => statusOf({ wsrep_provider_name: '', wsrep_cluster_status: 'Disconnected' }),
      /Galera/,
    );
    assert.throws(() => statusOf({}), /Galera/);
  });

  void test('addresses may be missing: arbitrators have none, and some servers don’t know theirs', () => {
    const [{ status } = assert.fail()] = recording('healthy').bodies;
    const withArbitrator = { ...status, wsrep_incoming_addresses: ',10.77.0.2:3306,10.77.0.3:3306' };
    assert.deepEqual(statusOf(withArbitrator).members, ['10.77.0.2:3306', '10.77.0.3:3306']);
    const { address, members, size } = statusOf({ ...status, wsrep_incoming_addresses: 'AUTO,AUTO,AUTO' });
    assert.deepEqual([address, members, size], [null, null, 3]);
  });

  void test('flow control is reported only while it stops replication most of the time', () => {
    const [{ status } = assert.fail()] = recording('healthy').bodies;
    const statusAt = createStatusReader();
    const alarmsAt = (at: Ms, pausedMs: Ms): readonly string[] =>
      statusAt(
        new Map(Object.entries({ ...status, wsrep_flow_control_paused_ns: String(pausedMs * 1e6) })),
        at,
      ).alarms;
    assert.deepEqual(alarmsAt(0, 60_000), [], 'the counter began long before');
    assert.deepEqual(alarmsAt(5000, 61_000), []);
    assert.deepEqual(alarmsAt(10_000, 65_000), ['flow control']);
    assert.deepEqual(alarmsAt(15_000, 65_000), []);
  });

  void test('healthy: all servers are in the primary component, and one failure is tolerated', () => {
    const moments = play('healthy');
    assertStoppable(moments);
    assertCharts(
      moments,
      ACTIVITY_CHARTS.map(({ title }) => title),
    );
    assert.deepEqual(levelsIn(moments, START_MS), ['healthy']);
    const { quorum, protocol } = moments.at(-1)?.cluster.status ?? assert.fail();
    assert.deepEqual(
      [protocol, quorum?.rule, quorum?.margin.pessimistic],
      ['virtual-synchrony', 'component', 1],
    );
  });

  void test('member-kill: two servers go on, but can’t lose another one', () => {
    const moments = play('member-kill');
    assert.deepEqual(levelsIn(moments, BEHIND_MS, 16_000), ['at-risk']);
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('member-stop: a server that was frozen isn’t in the component yet, although it says so', () => {
    const moments = play('member-stop');
    const back = between(moments, 24_450 + BEHIND_MS, 30_000);
    assert.ok(back.length > 0 && back.every((moment) => outsideIn(moment).join() === 'galera2'));
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('partition: both sides are shown, and only the majority counts', () => {
    const cut = between(play('partition'), 6426 + 2 * BEHIND_MS, 18_400);
    for (const moment of cut) {
      const { level, quorum, brokenLinks } = moment.cluster.status;
      assert.deepEqual([level, quorum?.margin.pessimistic, outsideIn(moment)], ['at-risk', 0, ['galera1']]);
      assert.deepEqual(
        brokenLinks.map(({ from, to }) => `${from} ${to}`),
        ['galera1 galera2', 'galera1 galera3', 'galera2 galera1', 'galera3 galera1'],
      );
    }
  });

  void test('quorum-lost: one of three servers can’t go on alone', () => {
    const moments = play('quorum-lost');
    assert.deepEqual(levelsIn(moments, BEHIND_MS, 11_000), ['lost']);
    const { sentence } = between(moments, 10_000)[0]?.cluster.status ?? assert.fail();
    assert.equal(renderText(sentence, 'en'), 'db has no primary component, so it accepts no queries.');
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });
});
