import { existsSync, mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs';
import path from 'node:path';

import { sql } from 'kysely';
import type { Transaction } from 'kysely';

import { refusal } from '#lib/model/refusal.ts';
import { writeJsonFile } from '#lib/runtime/json-file.ts';
import { DATABASES, FOLDER_FILE, FORMAT, JSON_FILES, newName } from '#lib/storage/contents.ts';
import { syncToDisk } from '#lib/storage/files.ts';
import { withPostgres } from '#lib/storage/postgres/connection.ts';
import { download, upload } from '#lib/storage/postgres/copy.ts';
import { editObjects, readObjects } from '#lib/storage/postgres/objects.ts';
import { hasState } from '#lib/storage/postgres/schema.ts';
import { nameOf } from '#lib/storage/postgres/settings.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import type { Schema } from '#lib/storage/state/schema.ts';

import { carryOver } from './backup/carry-over.ts';
import { SCRATCH } from './backup/replace.ts';
import { folderHasState } from './left-behind.ts';

type Work<T> = (db: Transaction<Schema>) => Promise<T>;

const PATIENT = { timeoutMs: 120_000 };

const stateFiles = (folder: string): string[] =>
  readdirSync(folder).filter((name) => DATABASES.includes(name.replace(/-(?:wal|shm|journal)$/, '')));

const removeState = (folder: string): void =>
  stateFiles(folder).forEach((name) => rmSync(path.join(folder, name)));

const moveState = (from: string, to: string): void => {
  for (const name of stateFiles(from)) renameSync(path.join(from, name), path.join(to, name));
  syncToDisk(to);
};

const newFolder = (parent: string, prefix: string): string => {
  const folder = path.join(parent, `${prefix}-${newName()}`);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return folder;
};

/** Works while nobody else writes, and ends the lease: what its holder has in memory is outdated then. */
export const exclusively = <T>(
  settings: PostgresSettings,
  mustBeStopped: boolean,
  work: Work<T>,
): Promise<T> =>
  withPostgres(settings, PATIENT, ({ db }) =>
    db.transaction().execute(async (transaction) => {
      // Not a row lock: a replica that takes the lease terminates the holders of those.
      await sql`lock table quorate.lease in exclusive mode`.execute(transaction);
      const {
        rows: [lease],
      } = await sql<{ name: string; held: boolean }>`
        select name, holder is not null and expires > now() as held from quorate.lease`.execute(transaction);
      if (mustBeStopped && lease?.held === true)
        throw new Error(`${nameOf(settings)} is in use by ${lease.name}; stop all replicas first`);
      await sql`update quorate.lease set counter = counter + 1, holder = null`.execute(transaction);
      return work(transaction);
    }),
  );

interface CopyOptions {
  readonly mustBeStopped?: boolean;
  /** Asked if the database isn't empty. What is replaced is kept in the data folder. */
  readonly mayReplace?: (db: Transaction<Schema>) => Promise<boolean>;
}

/**
 * Copies the state of a locked folder into a database.
 * @returns the folder to which its files have moved
 * @throws with code `conflict` if the database has state that must stay
 */
export const copyToPostgres = async (
  folder: string,
  settings: PostgresSettings,
  { mustBeStopped = true, mayReplace }: CopyOptions = {},
): Promise<string> => {
  await exclusively(settings, mustBeStopped, async (db) => {
    if (await hasState(db)) {
      if ((await mayReplace?.(db)) !== true)
        throw refusal('conflict', `${nameOf(settings)} isn’t empty; use a new database`);
      await download(db, newFolder(folder, 'replaced-postgres'));
    }
    // Running replicas recognize each other by it.
    const key = (await readObjects(db)).filter(({ kind }) => kind === 'replica_key');
    await upload(db, folder);
    await editObjects(db, key);
  });
  const aside = newFolder(folder, 'copied');
  writeJsonFile(path.join(folder, FOLDER_FILE), { format: FORMAT }); // or they would be reported as lost
  moveState(folder, aside);
  return aside;
};

/** Copies the state into a locked folder that has none. */
export const copyToFolder = async (folder: string, settings: PostgresSettings): Promise<void> => {
  if (folderHasState(folder))
    throw new Error(`${folder} isn’t empty: it has history or settings; use another folder`);
  const scratch = newFolder(path.join(folder, SCRATCH), 'state');
  await exclusively(settings, true, async (db) => {
    if (!(await hasState(db))) throw new Error(`${nameOf(settings)} has nothing to copy`);
    await download(db, scratch);
  });
  if (stateFiles(folder).length > 0) moveState(folder, newFolder(folder, 'replaced')); // it may be damaged, not empty
  writeJsonFile(path.join(folder, FOLDER_FILE), { format: FORMAT });
  moveState(scratch, folder);
};

/**
 * Takes a snapshot with the state from PostgreSQL, so that backups have one format.
 * @param snapshot copies the folder, and returns the name of the copy. It comes last: no alert may be newer than its samples
 */
export const snapshotWithState = async (
  folder: string,
  settings: PostgresSettings,
  snapshot: () => Promise<string>,
): Promise<string> => {
  const scratch = newFolder(path.join(folder, SCRATCH), 'state');
  try {
    await withPostgres(settings, PATIENT, ({ db }) =>
      db
        .transaction()
        .setIsolationLevel('repeatable read')
        .execute((moment) => download(moment, scratch)),
    );
    const name = await snapshot();
    removeState(path.join(folder, 'snapshots', name));
    moveState(scratch, path.join(folder, 'snapshots', name));
    return name;
  } finally {
    rmSync(scratch, { recursive: true, force: true });
  }
};

/** Moves the state of an unpacked backup into PostgreSQL. What it replaces is kept in the data folder. */
export const restoreState = async (
  folder: string,
  unpacked: string,
  settings: PostgresSettings,
  { mustBeStopped = false } = {},
): Promise<void> => {
  if (JSON_FILES.some((name) => existsSync(path.join(unpacked, name))))
    throw refusal(
      'conflict',
      'this backup is from an earlier release; stop Quorate, and restore it with --data and --config',
    );
  await exclusively(settings, mustBeStopped, async (db) => {
    if (await hasState(db)) {
      const replaced = newFolder(folder, 'replaced-postgres');
      await download(db, replaced);
      carryOver(replaced, unpacked);
    }
    await upload(db, unpacked);
  });
  removeState(unpacked);
  writeJsonFile(path.join(unpacked, FOLDER_FILE), { format: FORMAT });
};
