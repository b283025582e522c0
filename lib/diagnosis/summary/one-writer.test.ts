import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createFormerRoles } from '#lib/consensus/view/members/former-roles.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { mysql } from '#lib/systems/mysql/replication/mysql.ts';
import { statusOf as mysqlStatus } from '#lib/systems/mysql/replication/status.ts';
import { postgresql } from '#lib/systems/postgresql/postgresql.ts';
import { statusOf as postgresqlStatus } from '#lib/systems/postgresql/status.ts';
import { redis } from '#lib/systems/redis/redis.ts';
import type { System } from '#lib/systems/system.ts';

import { explained } from './testdata/explained.ts';

/** A server, by the number of its source; without one, it is a primary. */
interface Server {
  readonly source?: number;
  readonly isLinked?: boolean;
  readonly isPromoted?: boolean;
  readonly isReadOnly?: boolean;
  readonly gtids?: string;
}

const ofMysql = (
  id: number,
  { source, isLinked = true, isReadOnly = source !== undefined, gtids = '0-1-9' }: Server,
) => {
  const channel = {
    Master_Host: `10.77.0.${source}`,
    Master_Port: '1',
    Slave_IO_Running: isLinked ? 'Yes' : 'Connecting',
    Slave_SQL_Running: 'Yes',
  };
  return JSON.stringify(
    mysqlStatus({
      server: { read_only: isReadOnly ? '1' : '0', logged: gtids, replicated: id === 1 ? '' : '0-1-9' },
      settings: { server_id: String(id), port: '1', gtid_domain_id: '0', log_bin: 'ON' },
      semiSync: {},
      channels: source === undefined ? [] : [channel],
      replicas: [],
      lastHeardMs: null,
    }),
  );
};

const ofPostgresql = (id: number, { source, isLinked = true, isPromoted = false }: Server) => {
  const host = `10.77.0.${source}`;
  const primary = {
    wal: { position: 256, walFile: `0000000${isPromoted ? 2 : 1}${'0'.repeat(16)}` },
    ...{ standbyNames: '', synchronousCommit: 'on', isReadOnly: false, waiting: null },
  };
  const standby = {
    ...{ isPaused: false, delay: '0', wait: null },
    ...{ hasSource: true, hasArchive: false, host, port: '1', name: 'walreceiver' },
    receiver: isLinked ? { pid: 1, status: 'streaming', timeline: 1, host, port: 1, silentMs: null } : null,
  };
  const row = {
    startedAt: id,
    replay: { received: id === 1 ? null : 256, replayed: isPromoted ? 255 : 256 },
    version: '18',
    address: null,
    port: 1,
    senders: null,
    primary: null,
    standby: null,
  };
  const files = { systemId: '7', timeline: 1, wal: null };
  return JSON.stringify(
    postgresqlStatus({ ...row, ...(source === undefined ? { primary } : { standby }) }, files),
  );
};

const ofRedis = (_id: number, { source, isLinked = true }: Server) =>
  (source === undefined
    ? ['role:master']
    : [
        'role:slave',
        `master_host:10.77.0.${source}`,
        'master_port:1',
        `master_link_status:${isLinked ? 'up' : 'down'}`,
      ]
  )
    .concat('master_repl_offset:9', 'aof_enabled:1', '')
    .join('\r\n');

const BODIES = new Map([
  [mysql, ofMysql],
  [postgresql, ofPostgresql],
  [redis, ofRedis],
]);

/** @param serverOf null: its port is closed */
const run = (
  system: System,
  members: number,
  serverOf: (id: number, tMs: number) => Server | null,
  killed = {},
  endMs = 30_000,
) =>
  explained(
    {
      members,
      killed,
      endMs,
      settings: { read_check: false },
      respond: (member, _target, tMs) => {
        const id = Number(member.slice(1));
        const server = serverOf(id, tMs);
        return {
          status: null,
          ...(server === null ? { outcome: 'refused' } : { body: BODIES.get(system)?.(id, server) ?? '' }),
        };
      },
    },
    system,
    1,
  );
const said = (...given: Parameters<typeof run>): string => run(...given).last;

/** The first server dies, and the second is promoted after 5 s. */
const failover = (id: number, tMs: number): Server | null => {
  if (id === 1) return tMs < 0 ? {} : null;
  return id === 2 && tMs > 5000 ? { isPromoted: true } : { source: 1, isLinked: tMs < 0 };
};

for (const [system, remedy] of [
  [postgresql, /pg_rewind -R/],
  [mysql, /read_only = ON in the option file/],
  [redis, /add replicaof/],
] as const) {
  void test(`${system.name}: a primary that was replaced returns as a replica`, () => {
    const step = said(system, 2, failover, { n1: 0 });
    assert.match(step, /don’t let n1 return as before: n2 has taken over/);
    assert.match(step, remedy);
  });

  void test(`${system.name}: a replica that still follows it isn’t hidden`, () => {
    assert.match(
      said(system, 3, failover),
      /^n3 still points at .* point n3 at n2 with .* Don’t let n1 return/,
    );
  });

  void test(`${system.name}: if its successor dies too, only that is started`, () => {
    const step = said(system, 2, failover, { n1: 0, n2: 10_000 });
    assert.match(step, /Next: bring back n2\. But don’t let n1/);
  });

  void test(`${system.name}: a replica, and a primary that nobody replaced, are restarted`, () => {
    assert.match(
      said(system, 2, (id, tMs) => failover(id, Math.min(tMs, 1)), { n1: 0 }),
      /Next: restart n1, unless a replica/,
    );
    assert.match(
      said(system, 2, (id, tMs) => (id === 1 ? {} : tMs < 0 ? { source: 1 } : null), { n2: 0 }),
      /Next: restart n2/,
    );
  });

  void test(`${system.name}: a server that was never seen may be a former primary`, () => {
    assert.match(
      said(system, 2, (id) => (id === 1 ? null : {})),
      /don’t let n1 return unchecked/,
    );
  });
}

test('a restart of Quorate forgets neither a primary that is down nor that it was replaced', () => {
  const afterRestart = (before: ClusterStatus, after: ClusterStatus) => {
    const members = after.members.map(({ formerRole: _forgotten, ...member }) => member);
    return createFormerRoles(before)({ ...after, members }, members, false).members[0]?.formerRole;
  };
  const statusAt = (endMs: number) =>
    run(mysql, 2, failover, { n1: 0 }, endMs).moments.at(-1)?.cluster.status ?? assert.fail();
  const [down, replaced] = [statusAt(4000), statusAt(9000)];
  assert.deepEqual(
    [afterRestart(down, down), afterRestart(down, replaced), afterRestart(replaced, down)],
    ['primary', 'replaced', 'replaced'],
  );
});

test('a replica that knows the former source by another address isn’t hidden either', () => {
  const step = said(mysql, 3, (id, tMs) => (id === 3 ? { source: 9, isLinked: tMs < 0 } : failover(id, tMs)));
  assert.match(step, /point n3 at n2/);
});

test('a former source that has returned read-only stays so', () => {
  assert.match(
    said(mysql, 2, (id, tMs) => failover(id, tMs) ?? (tMs > 9000 ? { isReadOnly: true } : null)),
    /Next: keep n1 read-only/,
  );
});

test('after a split, the step says which server has which writes', () => {
  const split = (system: System, first: Server, second: Server) =>
    said(system, 2, (id, tMs) => (id === 1 ? first : tMs < 0 ? { source: 1 } : second));
  assert.match(
    split(postgresql, {}, { isPromoted: true }),
    /Only n2 has the writes since its promotion at 0\/FF, on timeline 2\. Only n1 .* timeline 1/,
  );
  assert.match(split(postgresql, {}, {}), /can’t tell which writes/);
  assert.match(split(mysql, { gtids: '0-1-12' }, { gtids: '0-2-10' }), /n1 \(0-1-10…\); n2 \(0-2-…\)/);
  assert.match(split(mysql, {}, { gtids: '0-2-10' }), /read_only on at n1, .* only n2 has .* \(0-2-…\)/);
  assert.match(split(mysql, {}, { gtids: '' }), /the same transactions/);
  assert.match(split(redis, {}, {}), /can’t tell which writes/);
});
