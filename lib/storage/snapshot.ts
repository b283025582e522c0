import { existsSync } from 'node:fs';
import { copyFile, link, mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { backup, DatabaseSync } from 'node:sqlite';

import { orIfMissing } from '#lib/runtime/file-errors.ts';

import {
  DATABASES,
  FOLDER_FILE,
  FORMAT,
  JOURNAL,
  JOURNALLED_FOLDERS,
  JSON_FILES,
  newName,
  SEGMENT,
} from './contents.ts';
import { completeRecords } from './journal-records.ts';

/** For a file that never existed, or was deleted in the meantime. */
const ignoreMissing = orIfMissing(undefined);

/** @returns false if there is no such file */
const copyDatabase = async (from: string, to: string): Promise<boolean> => {
  if (!existsSync(from)) return false;
  const source = new DatabaseSync(from, { readOnly: true, timeout: 5000 });
  try {
    // Outside of a transaction, the copy would start over after every write.
    source.exec('BEGIN; SELECT 1 FROM sqlite_schema');
    await backup(source, to);
    return true;
  } finally {
    source.close();
  }
};

/** A block is in its file before it is in `head.db`, so files that are copied later have every block. */
const copySamples = async (folder: string, target: string, skipHead: boolean): Promise<void> => {
  await copyDatabase(path.join(folder, 'head.db'), path.join(target, 'head.db'));
  const head = new DatabaseSync(path.join(target, 'head.db'));
  try {
    if (skipHead) head.exec('DELETE FROM wal');
    for (const row of head.prepare('SELECT DISTINCT file FROM block').all()) {
      const file = String(row.file);
      if (!(await copyDatabase(path.join(folder, file), path.join(target, file))))
        head.prepare('DELETE FROM block WHERE file = ?').run(file); // too old in the meantime
    }
  } finally {
    head.close();
  }
};

/**
 * A journal is deleted after its content is in a segment, so segments that are copied later have what the journals
 * lack. The stores leave out what is in both, as after a crash.
 */
const copyJournalled = async (folder: string, target: string): Promise<void> => {
  if (!existsSync(folder)) return;
  await mkdir(target, { mode: 0o700 });
  for (const name of (await readdir(folder)).filter((each) => JOURNAL.test(each)))
    await readFile(path.join(folder, name)).then(
      (content) => writeFile(path.join(target, name), completeRecords(content), { mode: 0o600 }),
      ignoreMissing,
    );
  const segments = new Set((await readdir(folder)).filter((each) => SEGMENT.test(each)));
  for (const name of segments) {
    const [from, to] = [path.join(folder, name), path.join(target, name)];
    const isGrowing = name.endsWith('.spans') && !segments.has(`${name}.index`);
    // The others never change, so a link will do if the file system has them.
    const copying = isGrowing ? copyFile(from, to) : link(from, to).catch(() => copyFile(from, to));
    await copying.catch(ignoreMissing);
  }
};

/**
 * Copies the data folder into `snapshots` there, while it is written. The copy has everything that was stored before
 * the call, and a monitor can be started with it. Blocks of samples must not be merged or cleaned meanwhile.
 * @param skipHead whether to leave out the samples that aren't in blocks yet
 * @returns the name of the copy
 */
export const takeSnapshot = async (folder: string, skipHead: boolean): Promise<string> => {
  const name = newName();
  const target = path.join(folder, 'snapshots', name);
  const unfinished = `${target}.tmp`;
  const places = (entry: string): [string, string] => [
    path.join(folder, entry),
    path.join(unfinished, entry),
  ];
  await mkdir(unfinished, { recursive: true, mode: 0o700 });
  try {
    await writeFile(path.join(unfinished, FOLDER_FILE), JSON.stringify({ format: FORMAT }), { mode: 0o600 });
    for (const file of JSON_FILES) await copyFile(...places(file)).catch(ignoreMissing);
    // Before the samples, so that no alert is newer than the samples that explain it.
    for (const file of DATABASES) await copyDatabase(...places(file));
    await copySamples(folder, unfinished, skipHead);
    for (const each of JOURNALLED_FOLDERS) await copyJournalled(...places(each));
    await rename(unfinished, target);
  } catch (cause) {
    await rm(unfinished, { recursive: true, force: true });
    throw cause;
  }
  return name;
};
