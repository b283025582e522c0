import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { SQLInputValue } from 'node:sqlite';

import { sql } from 'kysely';
import type { Transaction } from 'kysely';

import type { Schema } from '../state/schema.ts';
import { SqliteAudit } from '../state/sqlite-audit.ts';
import { SqliteObjects } from '../state/sqlite-objects.ts';
import { openStateWriter } from '../state/sqlite.ts';
import { editObjects, readObjects } from './objects.ts';
import { DATA_TABLES, STATE_TABLES } from './schema.ts';

const PAGE_ROWS = 200;
const ORDERS: Readonly<Record<string, string>> = { event: 'id', audit: 'id', outbox: 'rowid' };

interface Table {
  readonly file: DatabaseSync;
  /** Its names in SQLite and in PostgreSQL. */
  readonly local: string;
  readonly remote: string;
  readonly columns: readonly string[];
}

/** Creates or migrates `state.db` and `audit.db`, and visits their tables. */
const eachTable = async (folder: string, visit: (table: Table) => Promise<void>): Promise<void> => {
  await (await openStateWriter(folder)).close();
  const audit = new SqliteAudit(folder);
  await audit.append([], Infinity).finally(() => audit.close());
  for (const remote of [...STATE_TABLES, 'audit']) {
    const [name, local] = remote === 'audit' ? ['audit.db', 'change'] : ['state.db', remote];
    const file = new DatabaseSync(path.join(folder, name));
    try {
      const columns = file
        .prepare(`SELECT * FROM ${local}`)
        .columns()
        .map((column) => column.name);
      file.exec('BEGIN');
      await visit({ file, local, remote, columns });
      file.exec('COMMIT');
    } finally {
      file.close();
    }
  }
};

/** Writes the state into new databases of a folder. The transaction must see one moment. */
export const download = async (db: Transaction<Schema>, folder: string): Promise<void> => {
  await eachTable(folder, async ({ file, local, remote, columns }) => {
    const insert = file.prepare(`INSERT INTO ${local} VALUES (${columns.map((name) => `:${name}`).join()})`);
    await sql
      .raw(
        `declare copied cursor for select ${columns.join()} from quorate.${remote} order by ${ORDERS[remote] ?? 1}`,
      )
      .execute(db);
    for (;;) {
      const { rows } = await sql
        .raw<Record<string, SQLInputValue>>(`fetch ${PAGE_ROWS} from copied`)
        .execute(db);
      if (rows.length === 0) break;
      for (const row of rows) insert.run(row);
    }
    await sql`close copied`.execute(db);
    // New events must follow the last checkpoint, even if its events were deleted.
    if (local === 'checkpoint')
      file.exec(
        `DELETE FROM sqlite_sequence; INSERT INTO sqlite_sequence SELECT 'event', coalesce(max(event_id), 0) FROM checkpoint`,
      );
  });
  const objects = new SqliteObjects(folder);
  await objects.load();
  await objects.commit(await readObjects(db));
};

/** Replaces the state with that of a folder. */
export const upload = async (db: Transaction<Schema>, folder: string): Promise<void> => {
  for (const table of DATA_TABLES) await sql.raw(`delete from quorate.${table}`).execute(db);
  await eachTable(folder, async ({ file, local, remote, columns }) => {
    const page = file.prepare(
      `SELECT rowid AS place, * FROM ${local} WHERE rowid > ? ORDER BY rowid LIMIT ${PAGE_ROWS}`,
    );
    for (let rows = page.all(-1); rows.length > 0; rows = page.all(Number(rows.at(-1)?.place))) {
      const values = rows.map((row) => sql`(${sql.join(columns.map((name) => row[name]))})`);
      await sql`insert into ${sql.raw(`quorate.${remote} (${columns.join()})`)} values ${sql.join(values)}`.execute(
        db,
      );
    }
  });
  await editObjects(db, await new SqliteObjects(folder).load());
  // A sequence isn't rolled back, so it must never go down.
  await sql`select
    setval('quorate.event_id_seq', greatest(nextval('quorate.event_id_seq'),
      (select max(id) from quorate.event), (select max(event_id) from quorate.checkpoint))),
    setval('quorate.audit_id_seq', greatest(nextval('quorate.audit_id_seq'), (select max(id) from quorate.audit)))`.execute(
    db,
  );
};
