import { existsSync, globSync, mkdirSync, readdirSync, renameSync, rmdirSync, rmSync } from 'node:fs';
import path from 'node:path';

import { isReplaced, newName } from '#lib/storage/contents.ts';
import { syncToDisk } from '#lib/storage/files.ts';

import { carryOver } from './carry-over.ts';

/** Folders in the data folder. Their names say how far a restore is, so that it can go on after a crash. */

/** Backups that are being sent, received or checked. */
export const SCRATCH = 'backup.tmp';
/** A backup that was checked. The old data is being moved to `OLD`. */
export const STAGED = 'restore.staged';
/** The same after all old data was moved. Its files are being moved into the data folder. */
const INCOMING = 'restore.incoming';
const OLD = 'restore.old';

const move = (names: readonly string[], from: string, to: string): void => {
  for (const name of names) renameSync(path.join(from, name), path.join(to, name));
  syncToDisk(to);
  syncToDisk(from);
};

/**
 * Replaces the data of a folder with the backup that is staged there, if any, and deletes what interrupted backups
 * and restores have left. The folder must be locked, and none of its files open. If this is interrupted, the next call
 * finishes it.
 * @returns the folder with the replaced data, with which Quorate can be started; null if no data was replaced
 */
export const finishRestore = (folder: string): string | null => {
  const at = (name: string): string => path.join(folder, name);
  for (const name of [SCRATCH, ...globSync('snapshots/*Z-*.tmp', { cwd: folder })])
    if (existsSync(at(name))) rmSync(at(name), { recursive: true, force: true });
  if (existsSync(at(STAGED))) {
    // Only now has the last message been sent. Once the old data moves, it is incomplete.
    if (!existsSync(at(OLD))) carryOver(folder, at(STAGED));
    mkdirSync(at(OLD), { recursive: true, mode: 0o700 });
    move(readdirSync(folder).filter(isReplaced), folder, at(OLD));
    renameSync(at(STAGED), at(INCOMING));
    syncToDisk(folder);
  }
  if (existsSync(at(INCOMING))) {
    move(readdirSync(at(INCOMING)), at(INCOMING), folder);
    rmdirSync(at(INCOMING));
  }
  if (!existsSync(at(OLD))) return null;
  if (readdirSync(at(OLD)).length === 0) {
    rmdirSync(at(OLD));
    return null;
  }
  const aside = at(`replaced-${newName()}`);
  renameSync(at(OLD), aside);
  syncToDisk(folder);
  return aside;
};
