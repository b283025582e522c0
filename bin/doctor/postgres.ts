import { sql } from 'kysely';

import { messageOf } from '#lib/model/message-of.ts';
import { connect } from '#lib/storage/postgres/connection.ts';
import { pendingMigrations } from '#lib/storage/postgres/schema.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';

import { error, ok } from './result.ts';
import type { CheckResult } from './result.ts';

/** Checks login, rights and schema, without changing anything. */
export const checkPostgres = async (settings: PostgresSettings): Promise<CheckResult> => {
  const name = nameOf(settings);
  const db = connect(settings, { isReported: false });
  try {
    const pending = await pendingMigrations(db, name);
    const { rows } = await sql`select 1 where current_setting('transaction_read_only') = 'on'`.execute(db);
    if (rows.length > 0) return error(`${name} is read-only`, 'turn default_transaction_read_only off');
    return ok(`${name} accepts the login${pending.length > 0 ? '; the next start creates tables' : ''}`);
  } catch (cause) {
    return error(messageOf(cause), 'check storage.postgres and the server');
  } finally {
    await db.destroy();
  }
};
