import { existsSync } from 'node:fs';
import path from 'node:path';

import { JSON_FILES, OBJECTS_FILE } from '#lib/storage/contents.ts';
import { withPostgres } from '#lib/storage/postgres/connection.ts';
import { hasState } from '#lib/storage/postgres/schema.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';

/** Whether a data folder has state of its own. One that was only used with PostgreSQL has an empty `state.db`. */
export const folderHasState = (folder: string): boolean => {
  if ([OBJECTS_FILE, ...JSON_FILES].some((name) => existsSync(path.join(folder, name)))) return true;
  try {
    return withDatabase(
      openForReading(path.join(folder, 'state.db')),
      (db) => db.prepare('SELECT 1 FROM event LIMIT 1').get() !== undefined,
    );
  } catch {
    return false; // missing or unreadable, so there is nothing to copy
  }
};

/**
 * Call it before the first write. Such a start would lack accounts and receivers, and the state could no longer be copied.
 * @throws Error without a code if the database is empty and the folder isn't; with code `unavailable` if that is unknown
 */
export const assertStateNotLeftBehind = async (folder: string, settings: PostgresSettings): Promise<void> => {
  if (!folderHasState(folder)) return;
  if (!(await withPostgres(settings, {}, ({ db }) => hasState(db))))
    throw new Error(
      `${nameOf(settings)} is empty, but ${folder} has history and settings; copy them with \`quorate copy-state --to postgres\`, or start with another data folder`,
    );
  console.warn(
    `quorate: the history and settings in ${folder} aren’t used, but those in ${nameOf(settings)}`,
  );
};
