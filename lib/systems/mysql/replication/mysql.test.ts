import assert from 'node:assert/strict';
import { test } from 'node:test';

import { between, leadersIn, levelsIn, simulate } from '#lib/systems/testdata/simulate.ts';

import type { NamedRow } from '../channels.ts';
import { mysql } from './mysql.ts';
import { statusOf } from './status.ts';

interface Server {
  readonly readOnly?: boolean;
  readonly channels?: readonly NamedRow[];
  readonly settings?: NamedRow;
  readonly semiSync?: NamedRow;
}

const from = (member: number, more: NamedRow = {}): NamedRow => ({
  Source_Host: `10.77.0.${member}`,
  Source_Port: '3306',
  Replica_IO_Running: 'Yes',
  Replica_SQL_Running: 'Yes',
  Seconds_Behind_Source: '0',
  ...more,
});
const CONNECTING = { Replica_IO_Running: 'Connecting' };

const run = (serverOf: (member: string, tMs: number) => Server, killed = {}) =>
  simulate(mysql, {
    port: 3306,
    members: 2,
    endMs: 25_000,
    killed,
    settings: { read_check: false },
    respond: (member, _target, tMs) => {
      const { readOnly = false, channels = [], settings, semiSync = {} } = serverOf(member, tMs);
      const server = { read_only: readOnly ? '1' : '0', uuid: member, mode: 'OFF' };
      const status = statusOf({
        server,
        settings: { port: '3306', ...settings },
        semiSync,
        channels,
        replicas: [],
        lastHeardMs: null,
      });
      return { status: null, body: JSON.stringify(status) };
    },
  });
const lastOf = (moments: ReturnType<typeof run>) => moments.at(-1)?.cluster.status;

test('a replica that nobody made read-only doesn’t hide that its source is down', () => {
  const moments = run(
    (member, tMs) => (member === 'n1' ? {} : { channels: [from(1, tMs < 0 ? {} : CONNECTING)] }),
    { n1: 0 },
  );
  assert.deepEqual(leadersIn(moments), ['n1', null]);
  assert.equal(lastOf(moments)?.findings?.[0]?.kind, 'no-leader');
});

test('a replica that was promoted leads, although its stopped channel is left', () => {
  const stopped = from(1, { Replica_IO_Running: 'No', Replica_SQL_Running: 'No' });
  const moments = run(
    (member, tMs) =>
      member === 'n1' ? {} : tMs < 5000 ? { readOnly: true, channels: [from(1)] } : { channels: [stopped] },
    { n1: 0 },
  );
  assert.deepEqual([leadersIn(moments), lastOf(moments)?.level], [['n1', null, 'n2'], 'degraded']);
});

test('of two servers that replicate from each other, the writable one leads, also when the other fails', () => {
  const moments = run(
    (member, tMs) =>
      member === 'n1'
        ? { readOnly: true, channels: [from(2)] }
        : { channels: [from(1, tMs < 9000 ? {} : CONNECTING)] },
    { n1: 9000 },
  );
  assert.deepEqual(levelsIn(between(moments, 0, 8000)), ['healthy']);
  assert.deepEqual([leadersIn(moments), lastOf(moments)?.level], [['n2'], 'degraded']);
});

test('the error of one of several channels has its name', () => {
  const failed = {
    Channel_Name: 'eu',
    Replica_SQL_Running: 'No',
    Last_SQL_Errno: '1062',
    Last_SQL_Error: 'Duplicate entry',
  };
  const status = lastOf(
    run((member) => (member === 'n1' ? {} : { readOnly: true, channels: [from(1), from(9, failed)] })),
  );
  assert.equal(status?.why?.code, 'state.mysql.applier-failed');
  assert.deepEqual(status.members[1]?.words, [
    'Replica_SQL_Running: No, with an error',
    'channel eu: Duplicate entry',
  ]);
});

test('without GTIDs, Seconds_Behind_Source shows a replica that is behind', () => {
  const behind = (seconds: string) =>
    lastOf(
      run((member) =>
        member === 'n1' ? {} : { readOnly: true, channels: [from(1, { Seconds_Behind_Source: seconds })] },
      ),
    )?.why?.code;
  assert.deepEqual([behind('3'), behind('40')], [undefined, 'why.lagging']);
});

test('semi-synchronous replication limits the margin only if it doesn’t fall back in time', () => {
  const marginWith = (timeout: string) =>
    lastOf(
      run((member) =>
        member === 'n1'
          ? {
              settings: { rpl_semi_sync_source_enabled: 'ON', rpl_semi_sync_source_timeout: timeout },
              semiSync: { rpl_semi_sync_source_status: 'ON', rpl_semi_sync_source_clients: '1' },
            }
          : { readOnly: true, channels: [from(1)], semiSync: { rpl_semi_sync_replica_status: 'ON' } },
      ),
    )?.quorum?.margin.optimistic;
  assert.deepEqual([marginWith('10000'), marginWith('4294967295')], [1, 0]);
});

test('a source that is down is the cause, not the older fault of its replica, which still serves', () => {
  const failed = { Replica_SQL_Running: 'No', Last_SQL_Errno: '1062', Last_SQL_Error: 'Duplicate entry' };
  const moments = run((member) => (member === 'n1' ? {} : { readOnly: true, channels: [from(1, failed)] }), {
    n1: 10_000,
  });
  const before = lastOf(between(moments, 0, 9000));
  assert.equal(before?.why?.code, 'state.mysql.applier-failed');
  assert.ok(before.findings?.every(({ kind }) => kind !== 'stuck'));
  assert.deepEqual([lastOf(moments)?.level, lastOf(moments)?.why?.code], ['lost', 'why.down']);
});

test('servers of two clusters on one machine are told apart, even with the same server_id and port', () => {
  const at = (address: string) =>
    statusOf({
      server: {},
      settings: { server_id: '1', hostname: 'db', port: '3306', bind_address: address },
      ...{ semiSync: {}, channels: [], replicas: [], lastHeardMs: null },
    });
  assert.notDeepEqual(at('10.0.0.1'), at('10.0.0.2'));
});
