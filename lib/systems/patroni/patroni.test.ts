import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import path from 'node:path';
import { describe, test } from 'node:test';

import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { ACTIVITY_CHARTS } from '../postgresql/charts.ts';
import { assertCharts } from '../testdata/charts.ts';
import { simulate } from '../testdata/simulate.ts';
import { patroni } from './patroni.ts';

/**
 * Recorded scenarios of three real members (Patroni 3.0 with PostgreSQL 15); times are relative to the fault. Each line is
 * a change of a member: the status of `/leader`, whether `/health` responds, or role, timeline and state of PostgreSQL.
 */
interface Scenario {
  readonly endMs: Ms;
  readonly changes: readonly string[];
}

const read = <T>(name: string): T =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${name}.json`), 'utf8')) as T;
const SCENARIOS = read<Readonly<Record<string, Scenario>>>('scenarios');
const BODIES = read<{
  readonly leader: readonly { readonly status: number; readonly body: JsonValue }[];
  readonly cluster: JsonValue;
}>('bodies');

const MEMBERS = ['pg1', 'pg2', 'pg3'];
const CONFIG = `clusters:
  - name: db
    system: patroni
    members:
${MEMBERS.map((node, i) => `      - { node: ${node}, address: "10.77.0.${i + 1}:8008" }`).join('\n')}
`;

const at = ({ changes }: Scenario, member: string, endpoint: string, tMs: Ms): readonly string[] => {
  const own = changes
    .map((line) => line.split(','))
    .filter((line) => line[1] === member && line[2] === endpoint);
  return (own.findLast(([time]) => Number(time) <= tMs) ?? own[0] ?? []).slice(3);
};

/** The member that holds the lock and runs as the primary. */
const primaryAt = (scenario: Scenario, tMs: Ms): string | null =>
  MEMBERS.find((member) => {
    const [role, , health] = at(scenario, member, 'patroni', tMs);
    return at(scenario, member, 'leader', tMs)[0] === '200' && role === 'leader' && health === 'up';
  }) ?? null;

const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const leadersIn = (moments: readonly Moment[], from: Ms, to?: Ms): (string | null)[] => [
  ...new Set(between(moments, from, to).map(leaderOf)),
];

/** The time until a change shows: a poll interval, a timeout and an evaluation. */
const BEHIND_MS = 2200;
const FIRST_EVALUATION_MS = -2000;

/** Replays a scenario, and checks that only the primary with the lock is ever shown as the leader. */
const play = (name: string): readonly Moment[] => {
  const scenario = SCENARIOS[name] ?? assert.fail();
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'http');
    const { hostname, pathname } = new URL(target.url);
    const member = MEMBERS[Number(hostname.at(-1)) - 1] ?? assert.fail();
    const [outcome = ''] = at(scenario, member, pathname === '/leader' ? 'leader' : 'health', tMs);
    if (outcome === 'timeout') return null;
    if (outcome === 'refused') return { afterMs: 1, outcome, body: null, status: null };
    if (pathname === '/liveness') return { afterMs: 2, outcome: 'ok', body: '', status: 200 };
    if (pathname === '/cluster')
      return { afterMs: 2, outcome: 'ok', body: JSON.stringify(BODIES.cluster), status: 200 };
    const [role, timeline = '', health] = at(scenario, member, 'patroni', tMs);
    const body = {
      role: role === 'leader' ? 'master' : 'replica',
      state: health === 'up' ? 'running' : 'stopping',
      ...(timeline === '' ? {} : { timeline: Number(timeline) }),
    };
    return { afterMs: 5, outcome: 'ok', body: JSON.stringify(body), status: Number(outcome) };
  };
  const moments = replayWatch({ config: CONFIG, endMs: scenario.endMs, respond });
  assert.ok(moments.length > 100);
  for (const moment of between(moments, FIRST_EVALUATION_MS)) {
    assert.notEqual(moment.cluster.status.leader?.state, 'contested');
    const shown = leaderOf(moment);
    const possible = [0, 500, 1000, 1500, BEHIND_MS].map((ms) => primaryAt(scenario, moment.tMs - ms));
    if (shown !== null)
      assert.ok(possible.includes(shown), `${name} ${moment.tMs} ms: ${shown}, not ${possible.join()}`);
  }
  return moments;
};

void describe('Patroni', () => {
  void test('the history shows where the current timeline began', () => {
    const value: JsonValue = [
      [1, 25_623_960, 'no recovery target specified', '2026-09-23T16:57:57+02:00', 'pg2'],
      [2, 25_624_344, 'no recovery target specified', '2026-09-24T09:22:33+02:00', 'pg1'],
    ];
    const rules = patroni.fields.history ?? assert.fail();
    assert.deepEqual(evaluateAll(rules, { kind: 'json', value }, 'pg1'), {
      endedTerm: 2,
      termStart: 25_624_344,
    });
    assert.equal(evaluateAll(rules, { kind: 'json', value: [] }, 'pg1').termStart, null);
  });

  void test('reads the lock, the role and the timeline from every recorded response', () => {
    const rules = patroni.fields.leader ?? assert.fail();
    const valuesOf = (httpStatus: number, value: JsonValue): Record<string, FieldValue> =>
      evaluateAll(rules, { kind: 'json', value }, 'a', { httpStatus });
    const seen = BODIES.leader.map(({ status, body }) => {
      const { nativeRole, role, standby } = valuesOf(status, body);
      return [status, nativeRole, role, standby].join(' ');
    });
    assert.deepEqual([...new Set(seen)].toSorted(), [
      '200 master leader unfit',
      '503 demoted follower unfit',
      '503 master follower unfit',
      '503 replica follower ready',
    ]);
    const replica = { role: 'replica', state: 'streaming', timeline: 4 };
    assert.deepEqual(valuesOf(200, replica).role, 'candidate', 'it is being promoted');
    assert.deepEqual(valuesOf(503, { ...replica, tags: { nofailover: true } }).standby, 'unfit');
    const paused = valuesOf(503, { ...replica, pause: true });
    assert.deepEqual([paused.standby, paused.alarms, paused.term], ['unfit', ['pause'], 4]);
    const { members } = evaluateAll(
      patroni.fields.cluster ?? assert.fail(),
      { kind: 'json', value: BODIES.cluster },
      'a',
    );
    assert.ok(Array.isArray(members));
    assert.deepEqual(
      members.map((member) =>
        typeof member === 'object' && 'urls' in member ? [member.id, member.urls[0]] : [],
      ),
      MEMBERS.map((name, i) => [name, `http://10.77.0.${i + 1}:8008/patroni`]),
    );
  });

  void test('healthy: the holder of the lock leads, and both replicas can take over', () => {
    const moments = play('healthy');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['pg1']);
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual([status.level, status.protocol, status.leader?.term?.text], ['healthy', 'lease', '1']);
    assert.deepEqual([status.quorum?.rule, status.quorum?.margin.pessimistic], ['standby', 2]);
  });

  void test('leader-kill: no primary until a replica takes the lock', () => {
    const moments = play('leader-kill');
    assert.deepEqual(leadersIn(moments, BEHIND_MS, 18_000), [null]);
    assert.deepEqual(leadersIn(moments, 18_526 + BEHIND_MS), ['pg2']);
    assert.equal(moments.at(-1)?.cluster.status.level, 'healthy');
  });

  void test('agent-kill: PostgreSQL that runs on without its agent doesn’t lead, nor when the agent returns', () => {
    const moments = play('agent-kill');
    assert.deepEqual(leadersIn(moments, 16_600 + BEHIND_MS), ['pg3']);
  });

  void test('leader-stop: the frozen primary takes the lock back, on an older timeline', () => {
    const moments = play('leader-stop');
    const sequence = between(moments, FIRST_EVALUATION_MS)
      .map(({ cluster }) => cluster.status.leader)
      .map((leader) => (leader?.node == null ? null : `${leader.node} ${leader.term?.text}`))
      .filter((leader, i, all) => leader !== null && leader !== all[i - 1]);
    assert.deepEqual([...new Set(sequence)], ['pg2 2', 'pg3 3']);
    assert.equal(sequence.at(-1), 'pg2 2');
  });

  void test('partition: an isolated member that still calls itself the primary isn’t shown as the leader', () => {
    const moments = play('partition');
    assert.deepEqual(leadersIn(moments, 5100 + BEHIND_MS, 18_800), [null]);
    assert.deepEqual(leadersIn(moments, 20_100 + BEHIND_MS, 41_000), ['pg2']);
  });

  void test('dcs-lost: all members are up, but nobody holds the lock', () => {
    const moments = play('dcs-lost');
    const lost = between(moments, 25_000, 31_000);
    assert.ok(lost.length > 0 && lost.every((moment) => leaderOf(moment) === null));
    const { level, sentence, why } = lost.at(-1)?.cluster.status ?? assert.fail();
    assert.deepEqual([level, sentence.code, sentence.params.silent], ['lost', 'verdict.no-leader', 0]);
    assert.equal(why?.code, 'why.no-lock');
  });

  void test('follower-stop: the leader stays, and one failure less is tolerated', () => {
    const moments = play('follower-stop');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['pg2']);
    assert.ok(
      between(moments, 12_000, 23_000).every(
        ({ cluster }) => cluster.status.quorum?.margin.pessimistic === 1,
      ),
    );
  });
});

void test('the charts of Patroni have values for a recorded primary', () => {
  const { body } = BODIES.leader.find(({ status }) => status === 200) ?? assert.fail();
  assertCharts(
    simulate(patroni, {
      port: 8008,
      members: 1,
      endMs: 5000,
      respond: () => ({ body: JSON.stringify(body) }),
    }),
    ACTIVITY_CHARTS.map(({ title }) => title), // they need a login
  );
});
