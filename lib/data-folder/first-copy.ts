import { sql } from 'kysely';
import type { Kysely } from 'kysely';

import { codeOf } from '#lib/model/code-of.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import { withPostgres } from '#lib/storage/postgres/connection.ts';
import { isMadeByPeople, readObjects } from '#lib/storage/postgres/objects.ts';
import { readPosition } from '#lib/storage/postgres/position.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { Schema } from '#lib/storage/state/schema.ts';
import { VERSION_TABLES } from '#lib/storage/state/state-store.ts';

import { folderHasState, historyIn } from './left-behind.ts';
import { copyToPostgres } from './state-transfer.ts';

/** How much history of a replica that started first may be replaced. */
const NEW_MS: Ms = 86_400_000;

/** `new`: it has no more than a replica records by itself in its first day. `copied`: it has the folder's state. */
type Use = 'new' | 'copied' | 'used';

const useOf = async (db: Kysely<Schema>, folder: string): Promise<Use> => {
  const history = historyIn(folder);
  const same = await db
    .selectFrom('event')
    .select('id')
    .where('key', '=', history?.lastKey ?? '')
    .execute();
  if (same.length > 0) return 'copied';
  const edits = Object.values(VERSION_TABLES).map(
    (table) => `exists (select from quorate.${table} where actor is not null)`,
  );
  const { rows } = await sql`select 1 from quorate.event
    having ${sql.raw(edits.join(' or '))} or max(at) - min(at) > ${NEW_MS} or min(at) < ${history?.since ?? Date.now()}`.execute(
    db,
  );
  return rows.length > 0 || (await readObjects(db)).some(isMadeByPeople) ? 'used' : 'new';
};

const askUse = (folder: string, settings: PostgresSettings): Promise<Use> =>
  withPostgres(settings, {}, async ({ db }) => {
    await readPosition(db, nameOf(settings)); // a half-restored database isn't new
    return useOf(db, folder);
  });

/**
 * Moves the state of a single machine into a new database, even if another replica runs on it already. Nothing may have
 * opened the folder's databases.
 * @param prepare locks the folder and brings it to the current format
 * @returns whether its files have moved; false also if the database is away
 * @throws Error if the folder can't be copied
 */
export const copyAtFirstStart = async (
  folder: string,
  settings: PostgresSettings,
  prepare: () => Promise<void>,
): Promise<boolean> => {
  try {
    if (!folderHasState(folder) || (await askUse(folder, settings)) !== 'new') return false;
    await prepare();
    const aside = await copyToPostgres(folder, settings, {
      mustBeStopped: false,
      mayReplace: async (db) => (await useOf(db, folder)) === 'new',
    });
    console.info(
      `${nameOf(settings)} has the history and settings of ${folder} now. The former files are in ${aside}.`,
    );
    return true;
  } catch (cause) {
    const reason = `the state in ${folder} wasn’t copied: ${messageOf(cause)}`;
    if (!['unavailable', 'deadline', 'conflict'].includes(String(codeOf(cause))))
      throw new Error(reason, { cause });
    console.error(`quorate: ${reason}`);
    return false;
  }
};

/**
 * Reports state that stays unused in the folder. Call it before the first write.
 * @throws Error without a code if a restart would copy it; with code `unavailable` if that is unknown
 */
export const assertStateNotLeftBehind = async (folder: string, settings: PostgresSettings): Promise<void> => {
  if (!folderHasState(folder)) return;
  const name = nameOf(settings);
  const use = await askUse(folder, settings);
  if (use === 'new')
    throw new Error(
      `${name} is new, and the history and settings in ${folder} couldn’t be copied at the start; restart Quorate, or run \`quorate copy-state --to postgres\``,
    );
  if (use === 'copied')
    console.warn(`quorate: the history and settings in ${folder} aren’t used, but their copy in ${name}`);
  else
    reportDamage(
      `The state in ${folder}`,
      `Its accounts, rules, silences and history are intact, but not in use, because ${name} has others. To use them instead, start all replicas on a new database. To do without them, stop this replica, and move state.db*, objects.db, audit.db* and folder.json away.`,
    );
};
