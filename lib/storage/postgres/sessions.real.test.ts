import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import type { Socket } from 'node:net';
import { after, before, describe, test } from 'node:test';
import type { TestContext } from 'node:test';

import { Client } from 'pg';

import { NO_PGBOUNCER, startPgBouncer } from '#bench/harness/pgbouncer.ts';
import { freePort } from '#bench/harness/ports.ts';
import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';

import { openLease } from './lease.ts';
import type { Lease } from './lease.ts';
import type { PostgresSettings } from './settings.ts';

const ATTEMPTS = 8;

const works = (lease: Lease): Promise<unknown> =>
  eventually('a write', () =>
    lease.announce().then(
      () => true,
      () => false,
    ),
  );

const open = async (t: TestContext, settings: PostgresSettings, port: number): Promise<Lease> => {
  const hosts = [{ host: '127.0.0.1', port }];
  const lease = openLease({ ...settings, hosts }, { id: 'a', name: 'a', url: null, version: '1' }, 400);
  t.after(lease.close);
  await works(lease);
  return lease;
};

const keepsFailing = async (lease: Lease): Promise<void> => {
  for (let i = 0; i < ATTEMPTS; i++) await assert.rejects(lease.announce());
};

void describe('sessions on the server stay few', { skip: NO_POSTGRES }, () => {
  let server: PostgresServer;
  before(async () => {
    server = await startPostgres();
  });
  after(() => server.remove());

  const sessions = async ({ database }: PostgresSettings): Promise<number[]> => {
    const rows = await server.query(
      `select pid from pg_stat_activity where datname = '${database}' and usename = 'quorate'`,
    );
    return rows.map(({ pid }) => Number(pid));
  };
  const requireStandby = async (name: string): Promise<void> => {
    await server.query(`alter system set synchronous_standby_names = '${name}'`);
    await server.query('select pg_reload_conf()');
  };
  /** @returns a function that releases the lock */
  const lockTable = async (
    { database }: PostgresSettings,
    table: string,
  ): Promise<() => Promise<unknown>> => {
    const holder = `from pg_stat_activity where wait_event = 'PgSleep'`;
    server.query(`begin; lock ${table}; select pg_sleep(600)`, database).catch(() => undefined);
    await eventually('the lock', async () => (await server.query(`select 1 ${holder}`)).length > 0);
    return () => server.query(`select pg_terminate_backend(pid) ${holder}`);
  };

  for (const isPooled of [false, true])
    void test(
      `while commits wait${isPooled ? ' behind PgBouncer' : ''}`,
      { skip: isPooled && NO_PGBOUNCER },
      async (t) => {
        const { settings } = await server.createDatabase();
        const pooler = isPooled ? await startPgBouncer(server) : null;
        t.after(() => pooler?.stop());
        const lease = await open(t, settings, (pooler ?? server).port);
        t.after(() => requireStandby(''));
        await requireStandby('absent');
        await eventually('a commit that waits', () =>
          lease.announce().then(
            () => false,
            () => true,
          ),
        );
        await keepsFailing(lease);
        assert.ok((await sessions(settings)).length <= 2);
        await requireStandby('');
        await works(lease);
      },
    );

  for (const table of ['quorate.replica', 'pg_class'])
    void test(`while ${table} is locked`, async (t) => {
      const { settings } = await server.createDatabase();
      const lease = await open(t, settings, server.port);
      const unlock = await lockTable(settings, table);
      t.after(unlock);
      for (const pid of await sessions(settings)) await server.query(`select pg_terminate_backend(${pid})`);
      await keepsFailing(lease);
      // A backend that waits during its login isn't in pg_stat_activity yet.
      assert.ok((await server.query('select 1 from pg_locks where not granted')).length <= 3);
      await unlock();
      await works(lease);
    });

  void test('when the network forgets one connection after the other', async (t) => {
    const { settings } = await server.createDatabase();
    const sockets: Socket[] = [];
    const port = await freePort();
    const proxy = createServer((near) => {
      const far = connect(server.port, '127.0.0.1');
      sockets.push(...[near, far].map((socket) => socket.on('error', () => undefined)));
      near.pipe(far).pipe(near);
    }).listen(port, '127.0.0.1');
    await once(proxy, 'listening');
    t.after(() => {
      proxy.close();
      for (const socket of sockets) socket.destroy();
    });
    const lease = await open(t, settings, port);
    for (let i = 0; i < ATTEMPTS; i++) {
      for (const socket of sockets) socket.unpipe();
      await works(lease);
    }
    assert.ok((await sessions(settings)).length <= 2);
  });

  void test('when backends can’t be terminated', async (t) => {
    const { settings } = await server.createDatabase();
    const lease = await open(t, settings, server.port);
    const frozen = new Set<number>();
    try {
      while (frozen.size < 5) {
        await works(lease);
        for (const pid of await sessions(settings)) if (process.kill(pid, 'SIGSTOP')) frozen.add(pid);
      }
      await assert.rejects(lease.announce());
      await assert.rejects(lease.announce(), /earlier sessions don’t end/);
    } finally {
      for (const pid of frozen) process.kill(pid, 'SIGCONT');
    }
    await works(lease);
  });

  void test('when the process that left a session has ended', async (t) => {
    const { settings, url } = await server.createDatabase();
    const statements = ['/* quorate ff 1 */ select pg_sleep(600)', 'select pg_sleep(600)'];
    const [left] = await Promise.all(
      statements.map(async (statement) => {
        const client = new Client(url).on('error', () => undefined);
        await client.connect();
        const query = { isOver: false };
        client.query(statement).catch(() => (query.isOver = true));
        return query;
      }),
    );
    await eventually('its end', async () => {
      await (await open(t, settings, server.port)).close();
      return left?.isOver;
    });
    assert.deepEqual(await server.query(`select query from pg_stat_activity where wait_event = 'PgSleep'`), [
      { query: statements[1] },
    ]);
  });
});
