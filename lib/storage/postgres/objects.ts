import { sql } from 'kysely';
import type { Kysely } from 'kysely';

import { codeOf } from '#lib/model/code-of.ts';

import type { AuditStore, ObjectEdit, ObjectRow, ObjectStore } from '../state/object-store.ts';
import type { Schema } from '../state/schema.ts';
import { openPostgres } from './connection.ts';
import { POSTGRES } from './dialect.ts';
import type { FenceOf } from './fence.ts';
import type { PostgresSettings } from './settings.ts';

const KINDS_OF_PEOPLE = new Set([
  'user',
  'session',
  'invitation',
  'token',
  'reporter_token',
  'target',
  'dashboard',
  'saved_view',
  'embed',
  'embed_site',
  'status_page',
  'status_notice',
  'alias',
]);

/** False for what Quorate stores by itself, such as its keys. */
export const isMadeByPeople = ({ kind }: ObjectRow): boolean => KINDS_OF_PEOPLE.has(kind);

export const readObjects = async (db: Kysely<Schema>): Promise<ObjectRow[]> =>
  (await sql<ObjectRow>`select kind, id, value from quorate.object order by rowid`.execute(db)).rows;

export const editObjects = async (db: Kysely<Schema>, edits: readonly ObjectEdit[]): Promise<void> => {
  for (const { kind, id, value } of edits)
    if (value === null) await sql`delete from quorate.object where kind = ${kind} and id = ${id}`.execute(db);
    else
      await sql`insert into quorate.object (kind, id, value) values (${kind}, ${id}, ${value})
        on conflict (${POSTGRES.unique('id')}, kind) do update set value = excluded.value`.execute(db);
};

/** `load` may be called again at any time. An empty commit doesn't reach the server. */
export const openPostgresObjects = (
  settings: PostgresSettings,
  fence: FenceOf = () => null,
): ObjectStore & { close(): Promise<void> } => {
  const { db, write, close } = openPostgres(settings);
  return {
    load: () => readObjects(db),
    commit: async (edits) => {
      if (edits.length === 0) return;
      const held = fence();
      const attempt = (): Promise<void> =>
        write('objects', held, (transaction) => editObjects(transaction, edits));
      await attempt().catch((cause: unknown) => {
        if (codeOf(cause) !== 'deadline') throw cause;
        return attempt().catch(() => Promise.reject(cause)); // only the first error says that it may be stored
      });
    },
    close,
  };
};

export const openPostgresAudit = (settings: PostgresSettings, fence: FenceOf = () => null): AuditStore => {
  const { db, write, close } = openPostgres(settings);
  /** Whether rows may come again that are stored already. */
  let isInDoubt = false;
  return {
    append: async (rows, keep) => {
      if (rows.length === 0) return;
      await write('audit', fence(), async (transaction) => {
        for (const { at, actor, by, action, kind, subject, before, after } of rows) {
          const columns = sql`at, actor, by, action, kind, subject, before, after`;
          const values = sql.join([at, actor, by, action, kind, subject, before, after]);
          if (isInDoubt)
            await sql`delete from quorate.audit where (${columns}) is not distinct from (${values})`.execute(
              transaction,
            );
          await sql`insert into quorate.audit (${columns}) values (${values})`.execute(transaction);
        }
        await sql`delete from quorate.audit
          where id <= (select id from quorate.audit order by id desc offset ${keep} limit 1)`.execute(
          transaction,
        );
        isInDoubt = true;
      });
      isInDoubt = false;
    },
    read: async (limit, before) => {
      const page = sql`select * from quorate.audit where id < ${before ?? Number.MAX_SAFE_INTEGER} order by id desc limit ${limit}`;
      return (await page.execute(db)).rows;
    },
    close,
  };
};
