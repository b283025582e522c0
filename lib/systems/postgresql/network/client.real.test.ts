import assert from 'node:assert/strict';
import { once } from 'node:events';
import { chownSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo, Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { after, before, describe, test } from 'node:test';

import { makeCertificates } from '#bench/harness/etcd.ts';
import { NO_POSTGRES, PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';
import { mountSmallDisk } from '#bench/harness/small-disk.ts';
import { eventually } from '#bench/harness/wait.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

const login = (password: string): Access => ({
  authorization: `Basic ${btoa(`quorate:${password}`)}`,
  tls: null,
});

const TLS = {
  ca: null,
  cert: null,
  key: null,
  serverName: null,
  insecure: false,
  minVersion: null,
  maxVersion: null,
};

void describe('PostgreSQL as its clients use it', { skip: NO_POSTGRES }, () => {
  let server: PostgresServer;
  before(async () => {
    server = await startPostgres();
    await server.query('CREATE SCHEMA quorate AUTHORIZATION quorate');
  });
  after(() => server.remove());
  const read = (more: Partial<ClientTarget> = {}) =>
    checkOnce({ system: 'patroni', port: server.port, access: login(PASSWORD), ...more });
  const write = (more: Partial<ClientTarget> = {}) => read({ write: WRITE, ...more });
  const writeAt = (seconds: number, database: string) =>
    checkOnce(
      { system: 'patroni', port: server.port, access: login(PASSWORD), write: WRITE, database },
      { wall: Date.now, mono: () => seconds * 1000 },
    );

  void test('a login tells a primary from a standby, which refuses the write', async (t) => {
    const { port, remove } = await startPostgres({ standbyOf: server });
    t.after(remove);
    assert.partialDeepStrictEqual(await read(), { outcome: 'ok', did: 'read', isWritable: true });
    assert.equal((await read({ port })).isWritable, false);
    assert.equal((await write({ port })).outcome, 'failed');
  });

  void test('a missing or wrong password, database, permission or TLS is no outage', async (t) => {
    process.env.PGPASSWORD = PASSWORD;
    t.after(() => delete process.env.PGPASSWORD);
    for (const wrong of [
      { access: login('') },
      { access: login('wrong') },
      { database: 'none' },
      { access: { ...login(PASSWORD), tls: TLS } },
    ]) {
      assert.partialDeepStrictEqual(await read(wrong), { outcome: 'ok', did: 'connect' });
      assert.equal((await write(wrong)).outcome, 'denied');
    }
    assert.equal((await write({ write: { ...WRITE, name: 'pg_catalog.other' } })).outcome, 'denied');
  });

  void test('TLS is used where the server offers it, and verified if it is configured', async (t) => {
    const folder = mkdtempSync(`${tmpdir()}/quorate-tls-`);
    t.after(() => rmSync(folder, { recursive: true }));
    const { ca, cert, key } = await makeCertificates(folder);
    const secure = await startPostgres();
    t.after(secure.remove);
    secure.put('server.crt', readFileSync(cert, 'utf8'));
    secure.put('server.key', readFileSync(key, 'utf8'));
    secure.put('pg_hba.conf', 'local all all trust\nhostssl all all all scram-sha-256\n');
    await secure.query('ALTER SYSTEM SET ssl = on');
    await secure.restart();
    const did = async (tls: Access['tls']) => {
      const result = await read({ port: secure.port, access: { ...login(PASSWORD), tls } });
      return result.outcome === 'ok' && result.did;
    };
    const trusted = { ...TLS, ca: readFileSync(ca, 'utf8') };
    assert.deepEqual(await Promise.all([null, trusted, TLS, { ...trusted, serverName: 'other' }].map(did)), [
      'read',
      'read',
      'connect',
      'connect',
    ]);

    const logOf = async () =>
      String((await secure.query("SELECT pg_read_file('server.log') AS log"))[0]?.['log']);
    const before = await logOf();
    assert.equal((await read({ port: secure.port, access: login('') })).did, 'connect');
    await secure.restart(); // waits for all backends
    assert.doesNotMatch((await logOf()).slice(before.length), /could not receive data|SSL error/);
  });

  void test('a wrong password is reported as a refused login, also during the pause; a missing database isn’t', async () => {
    const [clock, connector] = [{ wall: Date.now, mono: () => 0 }, createConnector()];
    const wrong = { system: 'patroni', port: server.port, access: login('wrong') };
    for (let i = 0; i < 2; i += 1)
      assert.equal((await checkOnce(wrong, clock, connector)).isLoginRefused, true);
    assert.equal((await read({ database: 'none' })).isLoginRefused, undefined);
  });

  void test('the next read after the renewal of an expired certificate succeeds', async (t) => {
    const secrets = createSecrets();
    t.after(() => rmSync(secrets.folder, { recursive: true }));
    const secure = await startPostgres();
    t.after(secure.remove);
    secure.put('server.key', readFileSync(secrets.key, 'utf8'));
    await secure.query('ALTER SYSTEM SET ssl = on');
    const access = { ...login(PASSWORD), tls: { ...TLS, ca: readFileSync(secrets.ca, 'utf8') } };
    const [clock, connector] = [{ wall: Date.now, mono: () => 0 }, createConnector()];
    const readWithCertificate = async (validMs: number) => {
      secrets.issue([], validMs);
      secure.put('server.crt', readFileSync(secrets.cert, 'utf8'));
      await secure.restart();
      return checkOnce({ system: 'patroni', port: secure.port, access }, clock, connector);
    };
    assert.equal((await readWithCertificate(-60_000)).error, 'certificate has expired');
    assert.partialDeepStrictEqual(await readWithCertificate(3_600_000), { outcome: 'ok', did: 'read' });
  });

  void test('the write keeps one row, and doesn’t touch a table of another shape', async () => {
    for (let i = 0; i < 3; i += 1) assert.equal((await write()).outcome, 'ok');
    assert.equal((await server.query('TABLE quorate.quorate_write_check')).length, 1);
    await server.query('CREATE TABLE orders (id int PRIMARY KEY); GRANT ALL ON orders TO quorate');
    assert.equal((await write({ write: { ...WRITE, name: 'orders' } })).outcome, 'denied');
  });

  void test('no connections left is an outage, unless the limit is that of our own role', async () => {
    await server.query('ALTER DATABASE postgres CONNECTION LIMIT 0');
    assert.partialDeepStrictEqual(await read(), { outcome: 'unreachable', isTurnedAway: true });
    assert.equal((await write()).outcome, 'failed');
    await server.query('ALTER DATABASE postgres CONNECTION LIMIT -1; ALTER ROLE quorate CONNECTION LIMIT 0');
    assert.equal((await write()).outcome, 'denied');
    await server.query('ALTER ROLE quorate CONNECTION LIMIT -1');
  });

  void test('the write fails on a full disk, where an update alone would succeed', async (t) => {
    const disk = mountSmallDisk();
    if (disk === null) return t.skip('needs the right to mount');
    t.after(disk.remove);
    const { uid, gid } = statSync(String((await server.query('SHOW data_directory'))[0]?.data_directory));
    mkdirSync(`${disk.folder}/data`);
    chownSync(`${disk.folder}/data`, uid, gid);
    await server.query(`CREATE TABLESPACE small LOCATION '${disk.folder}/data'`);
    const { database } = (await server.createDatabase('TABLESPACE small')).settings;
    assert.equal((await writeAt(0, database)).outcome, 'ok');
    await disk.fill();
    for (const at of [60, 65])
      assert.match((await writeAt(at, database)).error ?? '', /No space left on device/);
    disk.repair();
    assert.equal((await writeAt(70, database)).outcome, 'ok');
    await server.query(`DROP DATABASE ${database}`);
  });

  void test('a temporary file is made once a minute, and by every write after one has failed', async () => {
    const { database } = (await server.createDatabase()).settings;
    const limitFiles = (size: number) =>
      server.query(`ALTER DATABASE ${database} SET temp_file_limit = ${size}`);
    const makesFileAt = async (seconds: number): Promise<boolean> =>
      (await writeAt(seconds, database)).error?.includes('temp_file_limit') === true;
    assert.equal((await writeAt(0, database)).outcome, 'ok');
    await limitFiles(0);
    for (const at of [5, 55]) assert.equal((await writeAt(at, database)).outcome, 'ok');
    for (const at of [60, 65]) assert.ok(await makesFileAt(at));
    await limitFiles(-1);
    assert.equal((await writeAt(70, database)).outcome, 'ok');
    await limitFiles(0);
    assert.equal((await writeAt(75, database)).outcome, 'ok');
    await server.query('ALTER ROLE quorate CONNECTION LIMIT 0');
    await writeAt(80, database);
    await server.query('ALTER ROLE quorate CONNECTION LIMIT -1');
    assert.ok(await makesFileAt(85));
  });

  void test('commits that wait for a standby fail, and leave one backend behind', async () => {
    const waitFor = async (standby: string): Promise<void> => {
      await server.query(`ALTER SYSTEM SET synchronous_standby_names = '${standby}'`);
      await server.query('SELECT pg_reload_conf()');
    };
    const waits = async (): Promise<string> =>
      (await server.query(`SELECT wait_event FROM pg_stat_activity WHERE usename = 'quorate'`))
        .map((row) => row.wait_event)
        .join();
    const fails = async (): Promise<boolean> =>
      (await write({ write: { ...WRITE, timeoutMs: 1000 } })).outcome === 'failed';
    await waitFor('absent');
    await eventually('a commit waits', async () => (await fails()) && (await waits()).includes('SyncRep'));
    for (let i = 0; i < 2; i += 1) await eventually('another write fails', fails);
    await eventually('only the first one waits', async () => (await waits()) === 'SyncRep');
    await waitFor('');
    assert.equal((await write()).outcome, 'ok');
  });
});

test('a server that never answers gets a second try of a write, and no third', async (t) => {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => {
    for (const socket of sockets) socket.destroy();
    server.close();
  });
  const { port } = server.address() as AddressInfo; // it is TCP
  const connector = createConnector();
  const write = () =>
    checkOnce({ system: 'patroni', port, write: { ...WRITE, timeoutMs: 500 } }, systemClock, connector);
  while (sockets.length === 0) await write();
  for (let i = 0; i < 4; i += 1) assert.equal((await write()).outcome, 'unreachable');
  assert.equal(sockets.length, 2);
});

test('a blocked address gets no connection', async () => {
  for (const system of ['patroni', 'kafka'])
    assert.match((await checkOnce({ system, host: '0.0.0.0', port: 1 })).error ?? '', /blocked address/);
});
