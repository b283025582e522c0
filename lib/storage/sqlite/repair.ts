import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { asideOf } from '#lib/runtime/set-aside.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';

import { sizeOf, syncToDisk, toVerify } from '../files.ts';
import { withDatabase } from './reading.ts';
import { findDamage, salvage } from './salvage.ts';
import type { RowChecks } from './salvage.ts';
import { checkWal } from './wal-check.ts';

/** SQLite's own files come first: they must never be left beside another database of the same name. */
const SUFFIXES = ['-wal', '-shm', '-journal', ''];

/** Deletes a database with the files that SQLite keeps beside it. */
export const removeDatabase = (file: string): void => {
  for (const suffix of SUFFIXES) rmSync(file + suffix, { force: true });
};

/** Renames a database with the files that SQLite keeps beside it. @returns its new name, without the folder */
export const setDatabaseAside = (file: string): string => {
  const aside = asideOf(file);
  for (const suffix of SUFFIXES) if (existsSync(file + suffix)) renameSync(file + suffix, aside + suffix);
  if (!existsSync(aside)) writeFileSync(aside, ''); // marks the name as taken
  return path.basename(aside);
};

/** Writes a database, which gets its name only when it is complete and on disk. */
export const writeDatabase = <T>(file: string, write: (unfinished: string) => T): T => {
  const unfinished = `${file}.new`;
  removeDatabase(unfinished);
  try {
    const result = write(unfinished);
    syncToDisk(unfinished);
    renameSync(unfinished, file);
    syncToDisk(path.dirname(file));
    return result;
  } finally {
    removeDatabase(unfinished);
  }
};

/** Copies an open database, even one whose file was deleted. An earlier copy is replaced atomically. */
export const copyDatabaseTo = (db: DatabaseSync, file: string): void =>
  writeDatabase(file, (unfinished) => void db.prepare('VACUUM INTO ?').run(unfinished));

/** A complete database by this name replaces the given one at its next `repair`. */
export const replacementOf = (file: string): string => `${file}.repaired`;

/** If it is interrupted, the next call finishes it. @returns the new name of the replaced file */
const replace = (file: string): string => {
  const aside = setDatabaseAside(file);
  if (sizeOf(replacementOf(file)) > 0) renameSync(replacementOf(file), file);
  else rmSync(replacementOf(file));
  syncToDisk(path.dirname(file));
  return aside;
};

/** What `salvage` achieved, as a sentence. */
export const salvageText = (lost: readonly string[] | null): string => {
  if (lost === null) return 'Nothing could be salvaged.';
  return lost.length === 0
    ? 'All its rows were salvaged.'
    : `All was salvaged except some rows of: ${lost.join(', ')}.`;
};

/**
 * Verifies a database that no connection has open. A damaged one is reported, set aside, and replaced by its intact
 * rows, if it has any.
 * @param isSuspect verifies it even if it is so large that this delays the start
 * @returns whether it was damaged
 * @throws Error if the disk doesn't allow it; nothing is lost then
 */
export const repair = (file: string, checks: RowChecks, isSuspect = false): boolean => {
  if (existsSync(replacementOf(file))) {
    reportDamage(
      file,
      `It was deleted or damaged, and was rebuilt. What was left was set aside as ${replace(file)}.`,
    );
    return true;
  }
  if (!existsSync(file)) {
    // SQLite would delete the log, which has the newest changes of a database that somebody has moved.
    if (sizeOf(`${file}-wal`) > 0) setDatabaseAside(file);
    return false;
  }
  checkWal(file);
  const damage = isSuspect || toVerify([file]).length > 0 ? findDamage(file, checks) : null;
  if (damage === null) return false;
  const lost = writeDatabase(replacementOf(file), (unfinished) =>
    withDatabase(new DatabaseSync(unfinished), (target) => salvage(file, target, checks)),
  );
  reportDamage(file, `${damage} ${salvageText(lost)} The damaged file was set aside as ${replace(file)}.`);
  return true;
};
