import { DatabaseSync } from 'node:sqlite';
import { pathToFileURL } from 'node:url';

import { isLocked, isUnavailable } from '#lib/runtime/sqlite-errors.ts';

import { sizeOf } from '../files.ts';

/** A writer locks a file for a moment when it is the first or the last to use it. */
const LOCKED_MS = 5000;
const PAGE_BYTES = 4096;

const open = (place: string, pragmas = ''): DatabaseSync => {
  const db = new DatabaseSync(place, { readOnly: true, timeout: LOCKED_MS, defensive: false });
  try {
    // Without `writable_schema`, SQLite reads nothing of a file that is shorter than its header says.
    db.exec(`${pragmas} PRAGMA writable_schema=on; PRAGMA schema_version`);
    return db;
  } catch (cause) {
    db.close();
    throw cause;
  }
};

/** Opens a database as of its last checkpoint, without creating or changing any file. */
export const openUntouched = (file: string): DatabaseSync => open(`${pathToFileURL(file).href}?immutable=1`);

/**
 * Opens a database for reading. On a full or read-only disk, SQLite can't create the file that its readers share with
 * the writer. Nobody writes then, so it is read without that.
 */
export const openForReading = (file: string): DatabaseSync => {
  try {
    return open(file);
  } catch (cause) {
    if (!isUnavailable(cause) || isLocked(cause)) throw cause;
    return sizeOf(`${file}-wal`) < PAGE_BYTES
      ? openUntouched(file)
      : open(`${pathToFileURL(file).href}?vfs=unix-none`, 'PRAGMA locking_mode=exclusive;');
  }
};

/** Does some work with a database, and closes it. */
export const withDatabase = <T>(db: DatabaseSync, work: (db: DatabaseSync) => T): T => {
  try {
    return work(db);
  } finally {
    db.close();
  }
};
