import assert from 'node:assert/strict';
import { after, before, describe, test } from 'node:test';

import { Client } from 'pg';

import { NO_POSTGRES, PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import type { PostgresServer } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';

import { checkOnce, WRITE } from '#lib/systems/testdata/client-check.ts';

const COLUMNS = '(quorate_id int PRIMARY KEY, written_at timestamptz)';
const TABLE = 'quorate.quorate_write_check';

/** A database in which the role has only the documented permissions. */
interface Database {
  readonly name: string;
  readonly sql: (text: string) => Promise<Record<string, unknown>[]>;
  readonly write: (table?: string) => Promise<ClientResult>;
  readonly has: (table: string) => Promise<boolean>;
}

const assertDeclined = ({ outcome, error = '' }: ClientResult, reason: RegExp): void => {
  assert.equal(outcome, 'denied');
  assert.match(error, reason);
};

void describe('PostgreSQL’s write check beside logical replication', { skip: NO_POSTGRES }, () => {
  let server: PostgresServer;
  let version = 0;
  let databases = 0;
  before(async () => {
    server = await startPostgres();
    await server.query('ALTER SYSTEM SET wal_level = logical');
    await server.query(`ALTER SYSTEM SET wal_retrieve_retry_interval = '100ms'`);
    await server.restart();
    version = Number((await server.query('SHOW server_version_num'))[0]?.server_version_num) / 10_000;
  });
  after(() => server.remove());

  const createDatabase = async (setup: string): Promise<Database> => {
    const name = `logical${(databases += 1)}`;
    await server.query(`CREATE DATABASE ${name}`);
    const sql: Database['sql'] = (text) => server.query(text, name);
    await sql(
      `CREATE SCHEMA quorate AUTHORIZATION quorate; CREATE TABLE orders (id int PRIMARY KEY); ${setup}`,
    );
    const access = { authorization: `Basic ${btoa(`quorate:${PASSWORD}`)}`, tls: null };
    const target = { system: 'patroni', port: server.port, access, database: name };
    return {
      name,
      sql,
      write: (table) => checkOnce({ ...target, write: { ...WRITE, name: table ?? null } }),
      has: async (table) => (await sql(`SELECT to_regclass('${table}') AS id`))[0]?.id !== null,
    };
  };

  /** Subscribes to the publication `everything`. Within one server, the slot must be made first. */
  const subscribe = async (publisher: Database): Promise<Database> => {
    const subscriber = await createDatabase('DROP SCHEMA quorate');
    const { name } = subscriber;
    const [{ unix_socket_directories: folder } = {}] = await server.query('SHOW unix_socket_directories');
    await publisher.sql(`SELECT pg_create_logical_replication_slot('${name}', 'pgoutput')`);
    await subscriber.sql(`CREATE SUBSCRIPTION ${name}
      CONNECTION 'host=${String(folder)} port=${server.port} user=postgres dbname=${publisher.name}'
      PUBLICATION everything WITH (create_slot = false, copy_data = false)`);
    return subscriber;
  };
  const arrives = (subscriber: Database, id: number): Promise<unknown> =>
    eventually(
      `row ${id} has arrived`,
      async () => (await subscriber.sql(`SELECT FROM orders WHERE id = ${id}`)).length === 1,
      30_000,
    );

  void test('a subscriber gets the write, unless its subscription fills that table', async () => {
    const publisher = await createDatabase('CREATE PUBLICATION everything FOR ALL TABLES');
    const subscriber = await subscribe(publisher);
    await subscriber.sql('CREATE SCHEMA quorate AUTHORIZATION quorate');
    assert.equal((await subscriber.write()).outcome, 'ok');
    await publisher.sql(`CREATE TABLE ${TABLE} ${COLUMNS}`);
    await subscriber.sql(
      `ALTER SUBSCRIPTION ${subscriber.name} REFRESH PUBLICATION WITH (copy_data = false)`,
    );
    assertDeclined(await subscriber.write(), /a subscription fills it/);
    await subscriber.sql(`DROP SUBSCRIPTION ${subscriber.name}`);
  });

  void test('a subscriber to all tables keeps receiving rows, and the table isn’t created', async () => {
    const db = await createDatabase('CREATE PUBLICATION everything FOR ALL TABLES');
    const subscriber = await subscribe(db);
    const result = await db.write();
    await db.sql('INSERT INTO orders VALUES (1)');
    await arrives(subscriber, 1);
    assertDeclined(result, /publication "everything".*subscriber.*set postgresql\.database [^,]*$/);
    assert.equal(await db.has(TABLE), false);
  });

  void test('other tables and other databases may be published', async () => {
    await createDatabase('CREATE PUBLICATION everything FOR ALL TABLES');
    const db = await createDatabase('CREATE PUBLICATION some_tables FOR TABLE orders');
    await db.sql(`SELECT pg_create_logical_replication_slot('of_publications', 'pgoutput')`);
    for (let i = 0; i < 2; i += 1) assert.equal((await db.write()).outcome, 'ok');
  });

  void test('a later publication ends the writes, and the reason names the table that is left', async () => {
    const db = await createDatabase('');
    assert.equal((await db.write()).outcome, 'ok');
    const row = await db.sql(`TABLE ${TABLE}`);
    for (const tables of ['ALL TABLES', `TABLE ${TABLE}`]) {
      await db.sql(`CREATE PUBLICATION "it's late" FOR ${tables}`);
      assertDeclined(await db.write(), /quorate_write_check.*"it's late".*drop the old table$/);
      await db.sql(`DROP PUBLICATION "it's late"`);
    }
    assert.deepEqual(await db.sql(`TABLE ${TABLE}`), row);
    assert.equal((await db.write()).outcome, 'ok');
  });

  void test('a publication that appears while the write waits rolls it back', async (t) => {
    const db = await createDatabase('');
    const holder = new Client(`postgres://quorate:${PASSWORD}@127.0.0.1:${server.port}/${db.name}`);
    await holder.connect();
    t.after(() => holder.end());
    await holder.query(`SELECT pg_advisory_lock(x'71756f72617465'::bigint)`);
    const result = db.write();
    await eventually(
      'the write waits',
      async () => (await db.sql('SELECT FROM pg_locks WHERE NOT granted')).length > 0,
    );
    await db.sql('CREATE PUBLICATION everything FOR ALL TABLES');
    await holder.query('SELECT pg_advisory_unlock_all()');
    assertDeclined(await result, /publication "everything"/);
    assert.equal(await db.has(TABLE), false);
  });

  void test('a published schema counts if the table is there, or would be created there', async (t) => {
    if (version < 15) return t.skip('needs PostgreSQL 15');
    const db = await createDatabase(
      'CREATE SCHEMA "Shop" AUTHORIZATION quorate; CREATE PUBLICATION shop FOR TABLES IN SCHEMA "Shop"',
    );
    const searchIn = (path: string): Promise<unknown> =>
      db.sql(`ALTER ROLE quorate IN DATABASE ${db.name} SET search_path = ${path}`);
    const reason = /publication "shop".*write_check\.name to a table in a schema/;
    for (const name of ['Shop.beat', `${db.name}.Shop.beat`]) assertDeclined(await db.write(name), reason);
    assert.equal((await db.write()).outcome, 'ok');
    await searchIn('absent, "Shop", quorate');
    assert.equal((await db.write()).outcome, 'ok', 'the table is found further on');
    assertDeclined(await db.write('beat'), reason);
    assert.equal((await db.write('quorate.other')).outcome, 'ok');
    await searchIn('quorate, "Shop"');
    await db.sql(`ALTER TABLE ${TABLE} SET SCHEMA "Shop"`);
    assertDeclined(await db.write(), reason);
  });

  void test('a row is also published through the root of its partition, and through its partition', async (t) => {
    if (version < 13) return t.skip('needs PostgreSQL 13');
    const db = await createDatabase(`CREATE TABLE root ${COLUMNS} PARTITION BY LIST (quorate_id);
      CREATE TABLE quorate.middle PARTITION OF root DEFAULT PARTITION BY LIST (quorate_id);
      CREATE TABLE quorate.leaf PARTITION OF quorate.middle DEFAULT;
      GRANT ALL ON root, quorate.leaf TO quorate`);
    const cases = [
      ['leaf', 'TABLE root'],
      ['root', 'TABLE quorate.leaf'],
      ...(version < 15 ? [] : [['leaf', 'TABLES IN SCHEMA public']]),
    ];
    for (const [table, published] of cases) {
      assert.equal((await db.write(table)).outcome, 'ok');
      await db.sql(`CREATE PUBLICATION parts FOR ${published}`);
      assertDeclined(await db.write(table), /publication "parts"/);
      await db.sql('DROP PUBLICATION parts');
    }
  });

  void test('a slot with another plugin gets every table of its own database', async () => {
    const [db, other] = [await createDatabase(''), await createDatabase('')];
    await db.sql(`SELECT pg_create_logical_replication_slot('changes', 'test_decoding')`);
    assertDeclined(await db.write(), /replication slot "changes".*set postgresql\.database/);
    assert.equal((await other.write()).outcome, 'ok');
    const changes = await db.sql(`SELECT data FROM pg_logical_slot_get_changes('changes', NULL, NULL)`);
    assert.doesNotMatch(JSON.stringify(changes), /quorate/);
  });

  for (const isDropped of [false, true])
    void test(`the upgrade notes repair a subscription, with the table ${isDropped ? 'dropped' : 'still there'}`, async () => {
      const db = await createDatabase('CREATE PUBLICATION everything FOR ALL TABLES');
      const subscriber = await subscribe(db);
      await db.sql(`CREATE TABLE ${TABLE} ${COLUMNS}; INSERT INTO ${TABLE} VALUES (1, now())`);
      await db.sql(`UPDATE ${TABLE} SET written_at = now()`);
      await db.sql('INSERT INTO orders VALUES (1)');
      if (isDropped) await db.sql(`DROP TABLE ${TABLE}`);
      await eventually('the subscription has stopped', async () => {
        const [{ log } = {}] = await server.query(`SELECT pg_read_file('server.log') AS log`);
        return String(log).split(`subscription "${subscriber.name}" has started`).length > 3;
      });
      assert.deepEqual(await subscriber.sql('TABLE orders'), []);
      if (!isDropped)
        await assert.rejects(
          subscriber.sql(`ALTER SUBSCRIPTION ${subscriber.name} REFRESH PUBLICATION`),
          /quorate.* does not exist/,
        );

      await subscriber.sql(`CREATE SCHEMA IF NOT EXISTS quorate; CREATE TABLE ${TABLE} ${COLUMNS}`);
      await arrives(subscriber, 1);
      await db.sql(`DROP TABLE IF EXISTS ${TABLE}`);
      await db.sql('INSERT INTO orders VALUES (2)');
      await arrives(subscriber, 2);
      await subscriber.sql(`DROP TABLE ${TABLE}`);
      await subscriber.sql(`ALTER SUBSCRIPTION ${subscriber.name} REFRESH PUBLICATION`);
      await db.sql('INSERT INTO orders VALUES (3)');
      await arrives(subscriber, 3);
    });
});
