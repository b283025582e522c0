import type { DatabaseSync } from 'node:sqlite';
import { zstdCompressSync, zstdDecompressSync } from 'node:zlib';

import { sql } from 'kysely';
import type { Generated, Kysely, Transaction } from 'kysely';

import { NewerFormat } from '../sqlite/migration.ts';
import type { RowChecks } from '../sqlite/salvage.ts';
import { connect } from './connection.ts';
import { VERSION_TABLES } from './state-store.ts';
import type { Records, VersionTableName } from './state-store.ts';

/** All versions of the objects of one kind. */
interface VersionTable {
  id: string;
  version: number;
  change: string;
  draft: string;
  at: number;
  actor: string | null;
}

/**
 * The tables of `state.db`. JSON is text or a zstd-compressed blob. Timestamps are milliseconds since the epoch.
 */
export interface Schema extends Record<VersionTableName, VersionTable> {
  event: {
    id: Generated<number>;
    key: string;
    at: number;
    kind: string;
    severity: string;
    monitor: string;
    actor: string | null;
    cluster: string | null;
    node: string | null;
    title: string;
    detail: string;
  };
  checkpoint: { event_id: number; at: number; projection: Uint8Array };
  pool: { name: string; state: string };
  alert: { id: string; rule_id: string; alert: string };
  notification_group: { id: string; receiver: string; memory: string };
  ping: { id: string; record: string };
  outbox: {
    key: string;
    receiver: string;
    webhook: number;
    group_id: string;
    payload: Uint8Array;
    alerts: string;
    state: string;
    attempts: number;
    next_at: number;
    created_at: number;
    settled_at: number | null;
    last_error: string | null;
  };
  schema_version: { version: number };
}

/** Runs work in one transaction. */
export type Transact = <T>(work: (db: Transaction<Schema>) => Promise<T>) => Promise<T>;

const createVersionTable = (db: Kysely<Schema>, table: string): Promise<void> =>
  db.schema
    .createTable(table)
    .ifNotExists()
    .addColumn('id', 'text', (column) => column.notNull())
    .addColumn('version', 'integer', (column) => column.notNull())
    .addColumn('change', 'text', (column) => column.notNull())
    .addColumn('draft', 'text', (column) => column.notNull())
    .addColumn('at', 'integer', (column) => column.notNull())
    .addColumn('actor', 'text')
    .addPrimaryKeyConstraint(`${table}_key`, ['id', 'version'])
    .execute();

const renameKeys = (json: string, keys: Readonly<Record<string, string>>): string =>
  Object.entries(keys).reduce((text, [from, to]) => text.replaceAll(`"${from}":`, `"${to}":`), json);

/** The fields of clusters in stored JSON: their names up to schema 4, and their current names. */
const CLUSTER_KEYS = { words: 'status', cuts: 'brokenLinks', needs: 'quorumSize' } as const;

const renameStoredKeys = async (db: Kysely<Schema>): Promise<void> => {
  await sql`alter table checkpoint rename column world to projection`.execute(db);
  for (const { event_id, projection } of await db.selectFrom('checkpoint').selectAll().execute()) {
    const { clusters, ...others } = JSON.parse(
      zstdDecompressSync(projection).toString(),
    ) as Records['projection']; // written by putCheckpoint
    const renamed = renameKeys(JSON.stringify(clusters), CLUSTER_KEYS);
    const json = `{"clusters":${renamed},${JSON.stringify(others).slice(1)}`;
    await db
      .updateTable('checkpoint')
      .set({ projection: zstdCompressSync(json) })
      .where('event_id', '=', event_id)
      .execute();
  }
  // Alerts are left out: their labels may have any name, and they contain no cluster fields.
  for (const [from, to] of Object.entries(CLUSTER_KEYS))
    await sql`update event set title = replace(title, ${`"${from}":`}, ${`"${to}":`}), detail = replace(detail, ${`"${from}":`}, ${`"${to}":`})
      where kind not like 'alert.%' and (detail like ${`%"${from}":%`} or title like ${`%"${from}":%`})`.execute(
      db,
    );
  await sql`update event set kind = 'receiver.changed', title = replace(title, '"code":"channel.', '"code":"receiver.')
    where kind = 'channel.changed'`.execute(db);
  await sql`alter table channel_version rename to receiver_version`.execute(db);
  const groups = await db.selectFrom('notification_group').selectAll().execute();
  for (const { id, memory } of groups)
    await db
      .updateTable('notification_group')
      .set({ memory: renameKeys(memory, { told: 'lastDelivery', underway: 'inFlight' }) })
      .where('id', '=', id)
      .execute();
};

/** Parts of indexes. SQLite uses an index only for a query that repeats them literally. */
export const ALERT_ID = sql`detail ->> '$.alert.id'`;
export const IS_FIRING = sql`kind = 'alert.firing'`;
export const IS_RESOLUTION = sql`kind = 'alert.resolved' and detail ->> '$.alert.firedAt' is not null`;

/** Forward-only migrations. Each runs once, in order. */
const MIGRATIONS: readonly ((db: Kysely<Schema>) => Promise<void>)[] = [
  async (db) => {
    await db.schema
      .createTable('event')
      .addColumn('id', 'integer', (column) => column.primaryKey().autoIncrement())
      .addColumn('key', 'text', (column) => column.notNull().unique())
      .addColumn('at', 'integer', (column) => column.notNull())
      .addColumn('kind', 'text', (column) => column.notNull())
      .addColumn('severity', 'text', (column) => column.notNull())
      .addColumn('monitor', 'text', (column) => column.notNull())
      .addColumn('actor', 'text')
      .addColumn('cluster', 'text')
      .addColumn('node', 'text')
      .addColumn('title', 'text', (column) => column.notNull())
      .addColumn('detail', 'text', (column) => column.notNull())
      .execute();
    await db.schema.createIndex('event_at').on('event').columns(['at']).execute();
    await db.schema.createIndex('event_cluster').on('event').columns(['cluster', 'id']).execute();
    await db.schema.createIndex('event_node').on('event').columns(['node', 'id']).execute();
    await db.schema
      .createTable('checkpoint')
      .addColumn('event_id', 'integer', (column) => column.primaryKey())
      .addColumn('at', 'integer', (column) => column.notNull())
      .addColumn('world', 'blob', (column) => column.notNull())
      .execute();
    await db.schema
      .createTable('setting')
      .addColumn('key', 'text', (column) => column.primaryKey())
      .addColumn('value', 'text', (column) => column.notNull())
      .execute();
    await db.schema
      .createTable('pool')
      .addColumn('name', 'text', (column) => column.primaryKey())
      .addColumn('state', 'text', (column) => column.notNull())
      .execute();
  },
  async (db) => {
    for (const table of ['rule_version', 'channel_version']) await createVersionTable(db, table);
    await db.schema
      .createTable('alert')
      .addColumn('id', 'text', (column) => column.primaryKey())
      .addColumn('rule_id', 'text', (column) => column.notNull())
      .addColumn('alert', 'text', (column) => column.notNull())
      .execute();
    await db.schema
      .createTable('notification_group')
      .addColumn('id', 'text', (column) => column.primaryKey())
      .addColumn('receiver', 'text', (column) => column.notNull())
      .addColumn('memory', 'text', (column) => column.notNull())
      .execute();
    await db.schema
      .createTable('outbox')
      .addColumn('key', 'text', (column) => column.primaryKey())
      .addColumn('receiver', 'text', (column) => column.notNull())
      .addColumn('webhook', 'integer', (column) => column.notNull())
      .addColumn('group_id', 'text', (column) => column.notNull())
      .addColumn('payload', 'text', (column) => column.notNull())
      .addColumn('alerts', 'text', (column) => column.notNull())
      .addColumn('state', 'text', (column) => column.notNull())
      .addColumn('attempts', 'integer', (column) => column.notNull())
      .addColumn('next_at', 'integer', (column) => column.notNull())
      .addColumn('created_at', 'integer', (column) => column.notNull())
      .addColumn('settled_at', 'integer')
      .addColumn('last_error', 'text')
      .execute();
    await db.schema.createIndex('outbox_state').on('outbox').columns(['state', 'next_at']).execute();
    await db.schema.createIndex('outbox_created').on('outbox').columns(['created_at']).execute();
  },
  async (db) => {
    for (const table of ['rule_group_version', 'rule_file_version']) await createVersionTable(db, table);
  },
  async (db) => {
    await db.schema.createIndex('event_kind').on('event').columns(['kind', 'id']).execute();
    await db.schema.dropTable('setting').execute(); // it was never used
  },
  async (db) => {
    await renameStoredKeys(db);
    await db
      .updateTable('outbox')
      .set({ payload: new Uint8Array() })
      .where('state', '!=', 'waiting')
      .execute();
    for (const { key, payload } of await db
      .selectFrom('outbox')
      .select(['key', 'payload'])
      .where('state', '=', 'waiting')
      .execute())
      await db
        .updateTable('outbox')
        .set({ payload: zstdCompressSync(payload) })
        .where('key', '=', key)
        .execute();
  },
  async (db) => {
    await sql`create index event_firing on event (${ALERT_ID}, at) where ${IS_FIRING}`.execute(db);
    await sql`create index event_resolved on event (at) where ${IS_RESOLUTION}`.execute(db);
  },
  (db) =>
    db.schema
      .createTable('ping')
      .addColumn('id', 'text', (column) => column.primaryKey())
      .addColumn('record', 'text', (column) => column.notNull())
      .execute(),
  // Releases that don't read `folder.json` must refuse format 2, too: they would start without its accounts.
  (db) => db.schema.createIndex('format_2').on('schema_version').column('version').execute(),
];

export const STATE_SCHEMA = MIGRATIONS.length;

export const STATE_CHECKS: RowChecks = {
  event: 'json_valid(title) AND json_valid(detail)',
  checkpoint: 'json_valid(CAST(unzstd(projection) AS TEXT))',
  alert: 'json_valid(alert)',
  notification_group: 'json_valid(memory)',
  ping: 'json_valid(record)',
  pool: 'instr(CAST(state AS BLOB), zeroblob(8)) = 0',
  outbox: `json_valid(alerts) AND (state != 'waiting' OR json_valid(CAST(coalesce(unzstd(payload), payload) AS TEXT)))`,
  ...Object.fromEntries(Object.values(VERSION_TABLES).map((table) => [table, 'json_valid(draft)'])),
};

/** What each migration creates, by which a salvaged database that has lost its number is recognized. */
const LANDMARKS = [
  'event',
  'outbox',
  'rule_group_version',
  'event_kind',
  'receiver_version',
  'event_firing',
  'ping',
  'format_2',
];

/** The schema of a `state.db`; 0: it is new. */
export const stateSchemaOf = (db: DatabaseSync): number => {
  const has = (name: string): boolean =>
    db.prepare('SELECT 1 FROM sqlite_schema WHERE name = ?').get(name) !== undefined;
  const stored = has('schema_version') ? db.prepare('SELECT version FROM schema_version').get() : undefined;
  return Number(stored?.version ?? LANDMARKS.findLastIndex(has) + 1);
};

/**
 * Migrates a database to the latest schema, as a whole or not at all.
 * @param last the schema to stop at
 * @throws NewerFormat
 */
export const migrate = async (file: DatabaseSync, last = STATE_SCHEMA): Promise<void> => {
  const version = stateSchemaOf(file);
  if (version > STATE_SCHEMA) throw new NewerFormat('schema', version, STATE_SCHEMA);
  await connect(file)
    .transaction()
    .execute(async (db) => {
      await db.schema
        .createTable('schema_version')
        .ifNotExists()
        .addColumn('version', 'integer', (column) => column.notNull())
        .execute();
      for (const migration of MIGRATIONS.slice(version, last)) await migration(db);
      await db.deleteFrom('schema_version').execute();
      await db.insertInto('schema_version').values({ version: last }).execute();
      if (last === STATE_SCHEMA)
        for (const table of Object.values(VERSION_TABLES)) await createVersionTable(db, table);
    });
};
