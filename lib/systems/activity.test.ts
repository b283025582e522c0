import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import type { Ms } from '#lib/model/time.ts';

import { mongodb } from './mongodb/mongodb.ts';
import { activityOf } from './mysql/activity.ts';
import { patroni } from './patroni/patroni.ts';
import { postgresql } from './postgresql/postgresql.ts';
import { trafficOf } from './postgresql/sessions.ts';
import { statusOf } from './postgresql/status.ts';
import { chartValues, lastSamples } from './testdata/charts.ts';
import { responding } from './testdata/responses.ts';
import { simulate } from './testdata/simulate.ts';

const activity = { active: 6, inTransaction: 1, idle: 20, lock: 5, disk: 0, replicas: 0, transaction: 22.5 };
const counters = (tMs: Ms) => ({ begun: 1, done: 1, committed: 1e6 + tMs, rolledBack: 0, toReadOnly: null });

/** The values of a chart, from the highest down. */
const drawn = (moments: readonly Moment[], title: string): number[] | undefined =>
  chartValues(moments)[title]?.toSorted((a, b) => b - a);

test('the charts of PostgreSQL come from its status', () => {
  const server = {
    version: '15.18',
    port: 5432,
    startedAt: 1,
    address: null,
    standby: null,
    senders: null,
    replay: null,
  };
  const primary = { wal: null, standbyNames: '', synchronousCommit: 'on', isReadOnly: false };
  const respond = responding((_i, _request, tMs) =>
    statusOf({ ...server, primary: { ...primary, counters: counters(tMs) }, sessions: { activity } }, {}),
  );
  const moments = simulate(postgresql, { port: 5432, members: 1, endMs: 5000, respond });
  assert.deepEqual(drawn(moments, 'chart.sessions'), [20, 6, 1]);
  assert.deepEqual(drawn(moments, 'chart.waits'), [5, 0, 0]);
  assert.deepEqual(drawn(moments, 'chart.oldest-transaction'), [22.5]);
  assert.deepEqual(drawn(moments, 'chart.transactions')?.map(Math.sign), [1, 0]);
});

test('those of Patroni come from the read check, and end when the primary steps down', () => {
  const locked = (endMs: Ms): number[] =>
    lastSamples(
      simulate(patroni, {
        port: 8008,
        members: 1,
        endMs,
        respond: () => ({
          body: JSON.stringify({
            role: 'master',
            state: 'running',
            members: [
              {
                name: 'n1',
                host: '10.77.0.1',
                port: 5432,
                api_url: 'http://10.77.0.1:8008/patroni',
                role: 'leader',
              },
            ],
          }),
        }),
        serve: (_target, tMs) => ({
          outcome: 'ok',
          did: 'read',
          ...(tMs < 10_000 && {
            traffic: trafficOf({ position: 1, sessions: { activity }, counters: null }),
          }),
        }),
      }),
    )('quorate_database_sessions_waiting_for_lock').map(({ value }) => value);
  assert.deepEqual([locked(9000), locked(35_000)], [[5], []]);
});

test('MongoDB’s waiting hello and our own request aren’t work', () => {
  const server = {
    connections: { current: 30, active: 12, awaitingTopologyChanges: 7 },
    globalLock: { currentQueue: { total: 3 } },
    transactions: { currentInactive: 2 },
  };
  const respond = responding(() => ({ ok: 1, isWritablePrimary: true, server }));
  const moments = simulate(mongodb, { port: 27_017, members: 1, endMs: 35_000, respond });
  assert.deepEqual(drawn(moments, 'chart.sessions'), [26, 4, 2]);
  assert.deepEqual(drawn(moments, 'chart.waits'), [3]);
});

test('MySQL counts only clients, and claims no age of transactions that it hasn’t read', () => {
  const listed = [
    { id: '1', user: 'quorate', command: 'Query', time: '0', info: 'SHOW PROCESSLIST' },
    { id: '2', user: 'copier', command: 'Binlog Dump GTID', time: '9000' },
    { id: '3', user: 'system user', command: 'Query', time: '9000' },
    { id: '4', user: 'app', command: 'Sleep', time: '60' },
    { id: '5', user: 'app', command: 'Query', time: '8', state: 'Waiting for table metadata lock' },
    { id: '6', user: 'app', command: 'Query', time: '3', state: 'updating', info: 'UPDATE orders' },
    { id: '7', user: 'app', command: 'Query', time: '0', info: 'COMMIT' },
  ];
  const seen = { active: 3, idle: 1, commit: 1, statement: 8 };
  assert.deepEqual(activityOf(listed, null), { ...seen, lock: 1, transaction: undefined });
  const transactions = [
    { id: '4', age: '61', trxState: 'RUNNING' },
    { id: '6', age: '3', trxState: 'LOCK WAIT' },
  ];
  assert.deepEqual(activityOf(listed, transactions), { ...seen, lock: 2, transaction: 61 });
});
