import { accessSync, constants, mkdirSync, readFileSync, truncateSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { isCorrupt, isLocked } from './sqlite-errors.ts';

/** Keeps the handles referenced for the life of the process: garbage collection would release the lock. */
const held = new Set<DatabaseSync>();

/** Another process has locked a data folder. */
export class FolderInUse extends Error {}

/** The transaction stays open and writes nothing, so it works on a full disk. */
const lock = (file: string): DatabaseSync => {
  const db = new DatabaseSync(file);
  try {
    db.exec('PRAGMA journal_mode=memory; BEGIN EXCLUSIVE');
    accessSync(file, constants.W_OK); // SQLite opens a read-only file without a word, and doesn't lock it
    return db;
  } catch (cause) {
    db.close();
    if (!isCorrupt(cause)) throw cause;
    truncateSync(file); // it has no content of value
    return lock(file);
  }
};

const holderIn = (file: string): string => {
  try {
    return `process ${readFileSync(file, 'utf8').trim() || 'unknown'}`;
  } catch {
    return 'another process';
  }
};

/**
 * Locks a data folder until `release` is called or the process ends, even by a crash: the lock is held by the
 * operating system, on a file.
 * @throws FolderInUse that names the folder and its holder; another error if the folder can't be written
 */
export const lockFolder = (folder: string): { release(): void } => {
  mkdirSync(folder, { recursive: true });
  const holder = path.join(folder, 'quorate.pid');
  let db: DatabaseSync;
  try {
    db = lock(path.join(folder, 'lock.db'));
  } catch (cause) {
    if (!isLocked(cause)) throw cause;
    throw new FolderInUse(
      `the data folder ${folder} is in use by ${holderIn(holder)}; stop it, or choose another folder with --data`,
      { cause },
    );
  }
  try {
    writeFileSync(holder, `${process.pid}\n`);
  } catch {
    // The disk is full. Only the message above needs the file.
  }
  held.add(db);
  return {
    release: () => {
      held.delete(db);
      db.close();
    },
  };
};
