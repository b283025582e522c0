import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { postgresql } from '#lib/systems/postgresql/postgresql.ts';
import { between, simulate } from '#lib/systems/testdata/simulate.ts';

interface Fault {
  /** What the primary responds from 0 on; undefined: its status. */
  readonly primary: (tMs: number) => Partial<Reply> | undefined;
  /** How far its log has come. Absent: it stands still. */
  readonly position?: (tMs: number) => number;
  /** Whether the replicas go on hearing it. */
  readonly isHeard?: boolean;
  /** What a new client gets there meanwhile. Absent: nothing. */
  readonly read?: ClientResult;
  /** What each write check gets, also before 0. */
  readonly write?: ClientResult;
  readonly settings?: object;
  readonly isSlow?: boolean;
}

const BLOCKED = { afterMs: Infinity, accepted: false };
const FROZEN = { afterMs: Infinity, accepted: true };
const REFUSED = { outcome: 'refused', status: null } as const;
const NO_ANSWER = { outcome: 'unreachable', did: 'connect', error: 'no answer in time' } as const;
const STOPPING = 'the database system is shutting down';
const SHUTTING_DOWN = { status: null, body: JSON.stringify({ denial: STOPPING }), isClosed: true };

/** A primary n1 with two replicas, each on a host of its own. */
const play = ({
  primary,
  position = () => 100,
  isHeard = false,
  read = NO_ANSWER,
  write,
  settings = {},
  isSlow,
}: Fault): readonly Moment[] =>
  simulate(postgresql, {
    port: 5432,
    endMs: 35_000,
    settings,
    isSlow,
    serve: (target, tMs) => {
      if (target.write !== null) return write ?? assert.fail();
      const isAffected = target.host === '10.77.0.1' && tMs >= 0 && primary(tMs) !== undefined;
      return isAffected ? read : { outcome: 'ok', did: 'read' };
    },
    respond: (member, _target, tMs) => {
      const fault = member === 'n1' && tMs >= 0 ? primary(tMs) : undefined;
      if (fault !== undefined) return fault;
      const at = position(tMs);
      const source = {
        host: '10.77.0.1',
        port: 5432,
        isHeard: true,
        lastHeardMs: isHeard ? 0 : Math.max(0, tMs),
      };
      const own =
        member === 'n1'
          ? { role: 'primary', position: at, neighbors: { port: 5432, source: null, replicaHosts: [] } }
          : {
              ...{ role: 'standby', received: at, replayed: at, receiver: 1, readsFrom: 'stream' },
              neighbors: { port: 5432, source, replicaHosts: [] },
            };
      return {
        status: null,
        body: JSON.stringify({ systemId: '1', processId: member, timeline: 1, ...own }),
      };
    },
  });

const firstWith = (moments: readonly Moment[], ...kinds: string[]): Moment | undefined =>
  moments.find(({ cluster }) => cluster.status.findings?.some(({ kind }) => kinds.includes(kind)));

const isReportedBy = (moments: readonly Moment[], kind: string, tMs: number): boolean =>
  between(moments, tMs).every((each) => firstWith([each], kind) !== undefined);

/** When the outage of the last moment is said to have begun, relative to the fault. */
const outageFrom = (moments: readonly Moment[]): number => {
  const { status } = moments.at(-1)?.cluster ?? assert.fail();
  assert.equal(status.level, 'lost');
  const zero = Date.UTC(2026, 0, 1) + 30_000;
  return status.since - zero;
};

const busy = (tMs: number): number => 100_000 + Math.floor(tMs / 500);

test('a primary that only its replicas hear is reported, but not as an outage', () => {
  const moments = play({ primary: () => BLOCKED, isHeard: true });
  assert.ok(isReportedBy(moments, 'writer-unreachable', 12_000));
  assert.equal(moments.at(-1)?.cluster.status.level, 'unknown');
});

test('it is also reported by a monitor that is slow, but hears those replicas', () => {
  const moments = play({ primary: () => BLOCKED, isHeard: true, isSlow: true });
  assert.ok(isReportedBy(moments, 'writer-unreachable', 25_000));
});

test('a write check that has never connected, as after a restart, doesn’t keep it from being reported', () => {
  const moments = play({
    primary: () => BLOCKED,
    isHeard: true,
    write: { outcome: 'unreachable', did: 'write', error: 'no connection in time' },
    settings: { write_check: {}, basic_auth: { username: 'quorate', password: 'secret' } },
  });
  assert.ok(isReportedBy(moments, 'write-check-broken', 0));
  assert.ok(isReportedBy(moments, 'writer-unreachable', 12_000));
});

test('a frozen primary is an outage, from its first unanswered request on', () => {
  const moments = play({ primary: () => FROZEN });
  assert.ok(between(moments, 12_000).every(({ cluster }) => cluster.status.isOutage));
  assert.ok(outageFrom(moments) <= 2000);
});

test('a pause of a few seconds, or one that is tolerated, is neither', () => {
  for (const [pauseMs, settings] of [
    [7000, {}],
    [15_000, { detection: { tolerate: '20s' } }],
  ] as const) {
    const moments = play({ primary: (tMs) => (tMs < pauseMs ? FROZEN : undefined), settings });
    assert.equal(firstWith(moments, 'writer-unreachable', 'requests-fail')?.tMs, undefined);
  }
});

test('a status that hangs pages nobody at once while new clients are served', () => {
  const moments = play({ primary: () => FROZEN, read: { outcome: 'ok', did: 'read' } });
  assert.equal(firstWith(between(moments, 0, 25_000), 'writer-unreachable', 'requests-fail')?.tMs, undefined);
});

test('while the replicas get new writes, only Quorate is cut off', () => {
  const moments = play({ primary: () => BLOCKED, position: busy });
  const levels = new Set(between(moments, 0).map(({ cluster }) => cluster.status.level));
  assert.ok(!levels.has('unknown') && !levels.has('lost'), [...levels].join());
  assert.equal(firstWith(moments, 'down')?.tMs, undefined);
});

test('it is reported once those writes end, and an entry every ten seconds shows no clients', () => {
  const ending = play({
    primary: () => BLOCKED,
    isHeard: true,
    position: (tMs) => busy(Math.min(tMs, 15_000)),
  });
  assert.ok((firstWith(ending, 'writer-unreachable')?.tMs ?? 0) > 15_000);
  assert.ok(isReportedBy(ending, 'writer-unreachable', 25_000));
  const idle = play({
    primary: () => BLOCKED,
    isHeard: true,
    position: (tMs) => 9 + Math.floor(tMs / 10_000),
  });
  assert.ok(isReportedBy(idle, 'writer-unreachable', 12_000));
});

test('a primary that has said that it is shutting down is down when its port closes', () => {
  const moments = play({ primary: (tMs) => (tMs < 2000 ? SHUTTING_DOWN : REFUSED) });
  assert.ok(isReportedBy(moments, 'down', 4000));
  assert.ok(between(moments, 14_000).every(({ cluster }) => cluster.status.isOutage));
  assert.ok(outageFrom(moments) <= 3500);
});

test('a shutdown that takes long is an outage from the first client that was turned away', () => {
  const moments = play({
    primary: () => SHUTTING_DOWN,
    read: { outcome: 'unreachable', did: 'connect', isTurnedAway: true, error: STOPPING },
  });
  assert.ok(isReportedBy(moments, 'requests-fail', 12_000));
  assert.ok(outageFrom(moments) <= (firstWith(moments, 'requests-fail')?.tMs ?? 0) - 5000);
});

test('an outage doesn’t begin while the replicas still hear the primary', () => {
  const moments = play({
    primary: (tMs) => (tMs < 15_000 ? BLOCKED : tMs < 16_000 ? { outcome: 'reset', status: null } : REFUSED),
    position: (tMs) => busy(Math.min(tMs, 15_000)),
  });
  assert.ok(outageFrom(moments) >= 15_000);
});
