import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { after, before, describe, test } from 'node:test';

import { NO_POSTGRES, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';

import { event } from '../state/testdata/contract.ts';
import { openPostgres } from './connection.ts';
import { openLease } from './lease.ts';
import { openPostgresAudit, openPostgresObjects } from './objects.ts';
import type { PostgresSettings } from './settings.ts';
import { openPostgresReader, openPostgresWriter } from './state.ts';

const leaseOf = (settings: PostgresSettings, id: string) =>
  openLease(settings, { id, name: id, url: null, version: '1' }, 20_000);
const change = { events: [event(1, 1)] };
const FENCED = { code: 'fenced' };
const AWAY = { code: 'unavailable', message: /^PostgreSQL at / };

void describe('PostgreSQL', { skip: NO_POSTGRES }, () => {
  let server: PostgresServer;
  before(async () => {
    server = await startPostgres();
  });
  after(() => server.remove());

  void test('elects one of several first starts, and refuses a newer schema', async () => {
    const { settings } = await server.createDatabase();
    const fences = await Promise.all(['a', 'b', 'c'].map((id) => leaseOf(settings, id).acquire(60_000)));
    assert.equal(fences.filter(Boolean).length, 1);
    await server.query('update quorate.schema_version set version = 99', settings.database);
    await assert.rejects(openPostgresObjects(settings).load(), /newer Quorate/);
  });

  void test('takes over from a writer that is stuck in a transaction, and fences all its stores', async () => {
    const { settings } = await server.createDatabase();
    const fence = await leaseOf(settings, 'a').acquire(0);
    await assert.rejects(
      openPostgres(settings, { timeoutMs: 60_000 }).write('state', fence, async (db) => {
        await db.insertInto('pool').values({ name: 'stale', state: '' }).execute();
        await leaseOf(settings, 'b').acquire(0);
      }),
    );
    assert.deepEqual(await openPostgresReader(settings).pools(), {});
    await assert.rejects(openPostgresWriter(settings, () => fence).commit(change), FENCED);
    await assert.rejects(
      openPostgresObjects(settings, () => fence).commit([{ kind: 'a', id: '', value: '1' }]),
      FENCED,
    );
    const row = { at: 1, actor: '', by: '', action: '', kind: '', subject: '', before: null, after: null };
    await assert.rejects(openPostgresAudit(settings, () => fence).append([row], 1), FENCED);
  });

  void test('takes no stopped, read-only or frozen server for a refusal', async () => {
    const { settings } = await server.createDatabase();
    const writer = openPostgresWriter(settings);
    await writer.commit({});
    await server.query(`alter database ${settings.database} set default_transaction_read_only = on`);
    await server.stop();
    await assert.rejects(writer.commit(change), AWAY);
    await server.start();
    await assert.rejects(writer.commit(change), { ...AWAY, message: /read-only/ });
    await server.query(`alter database ${settings.database} reset all`);
    await writer.commit({});
    const [backend] = await server.query(
      `select pid from pg_stat_activity where usename = 'quorate' order by backend_start desc`,
    );
    process.kill(Number(backend?.pid), 'SIGSTOP');
    await assert
      .rejects(writer.commit(change), AWAY)
      .finally(() => process.kill(Number(backend?.pid), 'SIGCONT'));
    assert.equal((await writer.commit(change)).length, 1);
  });

  void test('works on a server that refuses WAL functions', async () => {
    const { settings } = await server.createDatabase();
    await server.query(
      'revoke execute on function pg_current_wal_lsn, pg_walfile_name from public',
      settings.database,
    );
    for (const hosts of [settings.hosts, [...settings.hosts, ...settings.hosts]]) {
      const fence = await leaseOf({ ...settings, hosts }, 'a').acquire(0);
      assert.notEqual(fence, null);
      assert.equal((await openPostgresWriter({ ...settings, hosts }, () => fence).commit(change)).length, 1);
    }
  });

  void test('verifies TLS as sslmode says', async () => {
    const { settings } = await server.createDatabase();
    const load = (more: Partial<PostgresSettings>) => openPostgresObjects({ ...settings, ...more }).load();
    await assert.rejects(load({ sslMode: 'require' }), /does not support SSL/);
    const ca = String(
      execFileSync('openssl', 'req -x509 -newkey rsa:2048 -nodes -keyout - -subj /CN=db'.split(' '), {
        stdio: 'pipe',
      }),
    );
    for (const name of ['server.crt', 'server.key']) server.put(name, ca);
    await server.query('alter system set ssl = on');
    await server.restart();
    const tls = {
      ca,
      cert: null,
      key: null,
      serverName: null,
      insecure: false,
      minVersion: null,
      maxVersion: null,
    };
    await assert.rejects(load({ sslMode: 'verify-ca' }), /self-signed/);
    await assert.rejects(load({ sslMode: 'verify-full', tls }), /does not match/);
    assert.deepEqual(await load({ sslMode: 'verify-full', tls: { ...tls, serverName: 'db' } }), []);

    const bound = { sslMode: 'require', channelBinding: 'require' } as const;
    for (const method of ['trust', 'password', 'scram-sha-256']) {
      server.put(
        'pg_hba.conf',
        `local all all trust\nhost replication postgres 127.0.0.1/32 trust\nhost all all all ${method}\n`,
      );
      await server.restart();
      if (method === 'scram-sha-256') assert.deepEqual(await load(bound), []);
      // The server would complain of the wrong password if it got it.
      else await assert.rejects(load({ ...bound, password: 'wrong' }), /channel binding/);
    }
  });

  void test('finds a promoted standby, where earlier fences have ended', async (t) => {
    const { settings } = await server.createDatabase();
    const fence = await leaseOf(settings, 'a').acquire(60_000);
    const standby = await startPostgres({ standbyOf: server });
    t.after(() => standby.remove());
    const both = { ...settings, hosts: [{ host: '127.0.0.1', port: standby.port }, ...settings.hosts] };
    await openPostgresWriter(both, () => fence).commit(change);
    await server.stop();
    await standby.promote();
    await assert.rejects(openPostgresWriter(both, () => fence).commit(change), FENCED);
    const next = await leaseOf(both, 'a').acquire(60_000);
    assert.ok(next !== null && next.timeline !== fence?.timeline);
  });
});
