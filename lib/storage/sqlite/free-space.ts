// Gives the free pages of a database back to the file system (SQLite documentation, "PRAGMA auto_vacuum" and "VACUUM").
import { statfsSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';

import { messageOf } from '#lib/model/message-of.ts';

const MIB = 2 ** 20;
const INCREMENTAL = 2;
/** Each step moves at most this many pages, which pass through the write-ahead log. */
const STEP_PAGES = 256;

/** Must come before a new database gets its first page. */
export const SHRINKABLE = 'PRAGMA auto_vacuum=incremental';

const read = (db: DatabaseSync, pragma: string): number =>
  Number(db.prepare(`PRAGMA ${pragma}`).get()?.[pragma]);

const bytesOf = (db: DatabaseSync): { readonly free: number; readonly used: number } => {
  const [size, free] = [read(db, 'page_size'), read(db, 'freelist_count')];
  return { free: free * size, used: (read(db, 'page_count') - free) * size };
};

/** Shortens the file by one step. @returns whether another step may help */
export const shrink = (db: DatabaseSync): boolean => {
  // New rows soon fill a few free pages.
  if (read(db, 'auto_vacuum') !== INCREMENTAL || bytesOf(db).free < MIB) return false;
  db.exec(`PRAGMA incremental_vacuum(${STEP_PAGES}); PRAGMA wal_checkpoint(passive)`);
  return true;
};

/**
 * Rewrites a database of an earlier release, which can't shrink otherwise, if a quarter of it is free. That needs room
 * for two copies of its rows. If it fails, the database stays as it was.
 * @param maxBytes of its rows, since nothing else is written meanwhile
 */
export const makeShrinkable = (db: DatabaseSync, file: string, maxBytes: number): void => {
  if (read(db, 'auto_vacuum') === INCREMENTAL) return;
  const { free, used } = bytesOf(db);
  if (free < Math.max(MIB, used / 3) || used > maxBytes) return;
  try {
    db.exec('PRAGMA wal_checkpoint(truncate)');
    const { bavail, bsize } = statfsSync(path.dirname(file));
    if (bavail * bsize < 2 * used) return;
    db.exec(`${SHRINKABLE}; VACUUM`);
    db.exec('PRAGMA wal_checkpoint(truncate)');
  } catch (cause) {
    console.warn(`quorate: ${file} keeps its size for now: ${messageOf(cause)}`);
  }
};
