import { existsSync, writeFileSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import path from 'node:path';

/** An empty file says that the data of a folder is from a backup, and may not have caught up with the present yet. */

const MARK = 'restore.recent';
/** A start that ends sooner leaves the mark to the next. */
const KEPT_MS = 60_000;

export const markRestored = (folder: string): void =>
  writeFileSync(path.join(folder, MARK), '', { mode: 0o600 });

/** Whether this start follows a restore. */
export const takeRestoreMark = (folder: string): boolean => {
  const file = path.join(folder, MARK);
  if (!existsSync(file)) return false;
  setTimeout(() => void rm(file, { force: true }).catch(() => undefined), KEPT_MS).unref(); // else after the next start
  return true;
};
