import { randomUUID } from 'node:crypto';
import { mkdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { sql } from 'kysely';
import type { Kysely } from 'kysely';
import { z } from 'zod';

import { writeFailed } from '#lib/runtime/troubles.ts';
import { isBehind, readPosition } from '#lib/storage/postgres/position.ts';
import type { Position } from '#lib/storage/postgres/position.ts';
import { openForReading } from '#lib/storage/sqlite/reading.ts';
import { findDamage, salvage } from '#lib/storage/sqlite/salvage.ts';
import { connect } from '#lib/storage/state/connection.ts';
import { migrate, STATE_CHECKS } from '#lib/storage/state/schema.ts';
import type { Schema } from '#lib/storage/state/schema.ts';
import { VERSION_TABLES } from '#lib/storage/state/state-store.ts';

import { LAST_READ } from './last-read.ts';

const INSERT_ROWS = 500;

type Tables = readonly (readonly [table: keyof Schema, rows: readonly object[]])[];

const fileIn = (folder: string): string => path.join(folder, LAST_READ, 'state.db');

const storedPosition = z.object({ counter: z.number(), expiresAt: z.number(), tableOid: z.number() });
type StoredPosition = z.output<typeof storedPosition>;

/** Where the database was when it was copied; null: unknown. */
const positionIn = (mirror: Kysely<Schema>): Promise<StoredPosition | null> =>
  sql`select * from source_position`
    .execute(mirror)
    .then(({ rows }) => storedPosition.parse(rows[0]))
    .catch(() => null);

const putPosition = async (
  mirror: Kysely<Schema>,
  { counter, expiresAt, tableOid }: Position,
): Promise<void> => {
  await sql`create table if not exists source_position (id integer primary key, counter, expiresAt, tableOid)`.execute(
    mirror,
  );
  await sql`replace into source_position values (1, ${counter}, ${expiresAt}, ${tableOid})`.execute(mirror);
};

/** Reads the mirror from any thread. @returns null if there is none that can be read */
export const readMirror = async <T>(
  folder: string,
  read: (mirror: Kysely<Schema>, position: StoredPosition) => Promise<T>,
): Promise<T | null> => {
  const mirror = connect(() => openForReading(fileIn(folder)));
  const position = await positionIn(mirror);
  const result = position && (await read(mirror, position).catch(() => null));
  await mirror.destroy().catch(() => undefined); // it repeats the error of opening
  return result;
};

/** Changes with nearly every write. */
const markOf = async (db: Kysely<Schema>): Promise<string> =>
  JSON.stringify([
    (await sql`select counter, (select max(id) from quorate.audit) from quorate.lease`.execute(db)).rows,
    await db.selectFrom('event').select('key').orderBy('id', 'desc').limit(1).execute(),
    await db
      .selectFrom('pool')
      .select(sql`sum(octet_length(state))`.as('bytes'))
      .execute(),
    await db.selectFrom('ping').select('record').orderBy('id').execute(),
    await db
      .selectFrom('outbox')
      .select('key')
      .where('state', '=', 'waiting')
      .orderBy('created_at', 'desc')
      .limit(1)
      .execute(),
  ]);

/** All that a start reads, without the history. */
const readPresent = async (db: Kysely<Schema>): Promise<Tables> => {
  const checkpoints = await db
    .selectFrom('checkpoint')
    .selectAll()
    .orderBy('event_id', 'desc')
    .limit(1)
    .execute();
  const tables: Tables[number][] = [
    ['checkpoint', checkpoints],
    [
      'event',
      await db
        .selectFrom('event')
        .selectAll()
        .where('id', '>=', checkpoints[0]?.event_id ?? 0)
        .execute(),
    ],
    ['outbox', await db.selectFrom('outbox').selectAll().where('state', '=', 'waiting').execute()],
  ];
  for (const table of ['alert', 'notification_group', 'ping', 'pool'] as const)
    tables.push([table, await db.selectFrom(table).selectAll().execute()]);
  for (const table of Object.values(VERSION_TABLES)) {
    const isLatest = sql<boolean>`(id, version) in (select id, max(version) from quorate.${sql.raw(table)} group by id)`;
    tables.push([table, await db.selectFrom(table).selectAll().where(isLatest).execute()]);
  }
  return tables;
};

const replaceAll = async (db: Kysely<Schema>, tables: Tables): Promise<void> => {
  for (const [table, rows] of tables) {
    await db.deleteFrom(table).execute();
    for (let from = 0; from < rows.length; from += INSERT_ROWS)
      await db
        .insertInto(table)
        .values(rows.slice(from, from + INSERT_ROWS))
        .execute();
  }
};

const openFile = async (place: string): Promise<{ place: string; file: DatabaseSync }> => {
  mkdirSync(path.dirname(place), { recursive: true });
  const file = new DatabaseSync(place, { timeout: 5000 });
  try {
    file.exec('PRAGMA journal_mode=wal; PRAGMA synchronous=normal');
    await migrate(file);
    if (findDamage(place, STATE_CHECKS) !== null) throw new Error('it is damaged');
    return { place, file };
  } catch (cause) {
    file.close();
    throw cause;
  }
};

/** Stands in for a file that is damaged or can't be written. The next start makes a new one. */
const openInMemory = async (name: string): ReturnType<typeof openFile> => {
  const place = `file:/${randomUUID()}?vfs=memdb`;
  const file = new DatabaseSync(place, { timeout: 5000 });
  try {
    salvage(name, file, STATE_CHECKS);
    for (const suffix of ['', '-wal', '-shm']) rmSync(name + suffix, { force: true });
  } catch (cause) {
    writeFailed(name, cause);
  }
  await migrate(file);
  return { place, file };
};

/** A local copy of the present state in the database. A replica that doesn't have the lease runs on it. */
export const openMirror = async (folder: string) => {
  const name = fileIn(folder);
  const { place, file } = await openFile(name).catch(() => openInMemory(name));
  const local = connect(file);
  let mark = '';
  return {
    /** Where readers find it. */
    place,
    /** @throws if the database can't be read; the copy then stays as it is */
    update: async (source: Kysely<Schema>): Promise<void> => {
      const next = await markOf(source);
      if (next === mark) return;
      const { position, tables } = await source
        .transaction()
        .setIsolationLevel('repeatable read')
        .execute(async (db) => ({
          position: await readPosition(db, 'the database'),
          tables: await readPresent(db),
        }));
      // The next leader needs the later state, to say what was lost.
      const known = await positionIn(local);
      if (known !== null && isBehind(position, known)) return;
      try {
        await local.transaction().execute(async (db) => {
          await replaceAll(db, tables);
          await putPosition(db, position);
        });
        mark = next;
      } catch (cause) {
        writeFailed(name, cause);
      }
    },
    close: (): void => file.close(),
  };
};
