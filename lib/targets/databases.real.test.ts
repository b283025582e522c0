import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { makeCertificates } from '#bench/harness/etcd.ts';
import { administer } from '#bench/harness/mysql.ts';
import { NO_PGBOUNCER, startPgBouncer } from '#bench/harness/pgbouncer.ts';
import { freePort } from '#bench/harness/ports.ts';
import { NO_POSTGRES, PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import { skipWithout, startProgram } from '#bench/harness/program.ts';
import { awaitServer, commandOf, MARIADB, MYSQL } from '#bench/harness/replicated-mysql.ts';
import type { Flavor } from '#bench/harness/replicated-mysql.ts';
import { formOf } from '#lib/systems/registry.ts';

import type { Credentials } from './credentials.ts';
import { outcomeOf, paste } from './testdata/paste.ts';

const LOGIN = { username: 'quorate', password: PASSWORD };
const NO_MYSQL = process.env.MYSQLD === undefined && `it needs ${MYSQL.needs}`;

const expectOutcome = async (text: string, credentials: Credentials, expected: RegExp): Promise<void> =>
  assert.match(outcomeOf(await paste(text, credentials)), expected);

/** What the dialog tells the user to run. */
const statementsOf = (system: string, product?: string): string[] =>
  (formOf(system)?.logins?.find((each) => each.product === product) ?? assert.fail()).statement
    .replace("'PASSWORD'", `'${PASSWORD}'`)
    .split('\n');

const startMysql = async (t: TestContext, flavor: Flavor, ...options: string[]) => {
  const member = { address: '127.0.0.1', folder: mkdtempSync(path.join(tmpdir(), 'quorate-mysql-')) };
  const port = await freePort();
  const program = startProgram([...(await commandOf(flavor, member, 1)), `--port=${port}`, ...options]);
  t.after(() => program.stop().then(() => rmSync(member.folder, { recursive: true })));
  await awaitServer(member);
  await administer(member, ["CREATE USER weak IDENTIFIED BY 'w'"]);
  return { member, address: `127.0.0.1:${port}` };
};

test(
  'PostgreSQL says what it lacks, and logs one line for a bare address',
  { skip: NO_POSTGRES },
  async (t) => {
    const server = await startPostgres();
    t.after(server.remove);
    const address = `127.0.0.1:${server.port}`;
    const url = `postgres://quorate:${PASSWORD}@${address}`;
    const folder = String((await server.query('SHOW data_directory'))[0]?.data_directory);
    const log = (): string => readFileSync(`${folder}/server.log`, 'utf8');
    const before = log();
    await expectOutcome(url, {}, /^postgresql, privilege missing: .*GRANT pg_monitor TO quorate/);
    await server.query(`DROP ROLE quorate; ${statementsOf('postgresql').join('')}`);
    await expectOutcome(url, {}, /^postgresql$/);
    assert.equal(log(), before);
    await expectOutcome(address, {}, /^postgresql, login missing/);
    await expectOutcome(address, LOGIN, /^postgresql$/);
    assert.match(log().slice(before.length), /^.*invalid length of startup packet\n$/);
    await expectOutcome(url, { password: 'old' }, /^postgresql, login missing: .*authentication failed/);
    await expectOutcome(`${url}/shop`, {}, /^postgresql, database missing: .*"shop" does not exist/);
    await expectOutcome(`${url}?sslmode=require`, {}, /^postgresql, nothing missing: .*not support SSL/);

    const files = await makeCertificates(folder);
    server.put('server.crt', readFileSync(files.cert, 'utf8'));
    server.put('server.key', readFileSync(files.key, 'utf8'));
    await server.query('ALTER SYSTEM SET ssl = on');
    await server.restart();
    const ca = readFileSync(files.ca, 'utf8');
    assert.partialDeepStrictEqual(await paste(`${url}?sslmode=require`), { error: null, isUnverified: true });
    await expectOutcome(`${url}?sslmode=verify-full`, {}, /^postgresql, ca missing/);
    await expectOutcome(`${url}?sslmode=verify-full`, { ca }, /^postgresql$/);
    await expectOutcome(`${url}?sslmode=require`, { ca, serverName: 'other' }, /^postgresql, tls missing/);
  },
);

test(
  'PgBouncer is taken for PostgreSQL, and its errors are quoted',
  { skip: NO_POSTGRES || NO_PGBOUNCER },
  async (t) => {
    const server = await startPostgres();
    t.after(server.remove);
    await server.query('GRANT pg_monitor TO quorate');
    const bouncer = await startPgBouncer(server);
    t.after(() => bouncer.stop());
    const address = `127.0.0.1:${bouncer.port}`;
    await expectOutcome(
      address,
      { ...LOGIN, password: 'old' },
      /^postgresql, login missing: .*PgBouncer says/,
    );
    await expectOutcome(address, LOGIN, /^postgresql$/);
  },
);

test('MariaDB says what it lacks', { skip: skipWithout(MARIADB.server) }, async (t) => {
  const { member, address } = await startMysql(t, MARIADB);
  await administer(member, statementsOf('mysql', 'MariaDB'));
  await expectOutcome(address, {}, /^mysql, login missing/);
  await expectOutcome(`mariadb://weak:w@${address}`, {}, /^mysql, privilege missing: .*SLAVE MONITOR/);
  await expectOutcome(`tls://${address}`, LOGIN, /^mysql, nothing missing: .*not support secure/);
  assert.partialDeepStrictEqual(await paste(`mariadb://${address}`, LOGIN), { scheme: 'http', error: null });
});

test(
  'a group with MySQL’s own certificates says why TLS or its status fails',
  { skip: NO_MYSQL },
  async (t) => {
    const { member, address } = await startMysql(
      t,
      MYSQL,
      '--plugin-load-add=group_replication.so',
      '--report-host=127.0.0.1',
      '--loose-group-replication-group-name=aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa',
      `--loose-group-replication-local-address=127.0.0.1:${await freePort()}`,
      '--loose-group-replication-communication-stack=XCOM',
      '--loose-group-replication-start-on-boot=OFF',
    );
    await administer(member, [
      ...statementsOf('mysql-group-replication'),
      'SET GLOBAL group_replication_bootstrap_group = ON',
      'START GROUP_REPLICATION',
    ]);
    const ca = readFileSync(`${member.folder}/data/ca.pem`, 'utf8');
    await expectOutcome(address, {}, /^mysql, login missing/);
    await expectOutcome(address, LOGIN, /^mysql, ca missing/);
    const mismatch = await paste(address, { ...LOGIN, ca });
    assert.match(outcomeOf(mismatch), /^mysql, tls missing/);
    const serverName = /MySQL_Server\S+/.exec(mismatch.error ?? '')?.[0];
    await expectOutcome(address, { ...LOGIN, ca, serverName }, /^mysql-group-replication$/);
    await expectOutcome(address, { ...LOGIN, insecureSkipVerify: true }, /^mysql-group-replication$/);
    assert.partialDeepStrictEqual(await paste(`mysql://${address}`, LOGIN), {
      error: null,
      isUnverified: true,
    });
    await expectOutcome(
      `mysql://weak:w@${address}`,
      {},
      /^mysql-group-replication, privilege missing: SELECT command denied/,
    );
  },
);
