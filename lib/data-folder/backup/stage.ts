import { existsSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rename, rm, statfs, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { prepare } from '#lib/metrics/storage/schema.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import { BLOCK_FILE, JOURNALLED_FOLDERS } from '#lib/storage/contents.ts';
import { syncToDisk } from '#lib/storage/files.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';

import { assertKnownFormat } from '../format.ts';
import { invalidBackup, readArchive } from './archive.ts';
import { SCRATCH, STAGED } from './replace.ts';
import { markRestored } from './restore-mark.ts';

/** What a restore leaves free for the monitor that runs meanwhile. */
const SPARE_BYTES = 64 * 1024 * 1024;

/** @throws Error with code `too-large` if the disk of a folder can't take so many more bytes */
export const assertRoom = async (folder: string, bytes: number): Promise<void> => {
  const { bavail, bsize } = await statfs(folder);
  if (bytes + SPARE_BYTES > bavail * bsize)
    throw refusal('too-large', 'the disk of the data folder has no room for this backup');
};

/** Data is replaced by renaming it, which only works within one mount. Two mounts may be of the same file system. */
const assertMovable = (folder: string): void => {
  const outside = path.join(folder, '.movable');
  for (const name of JOURNALLED_FOLDERS) {
    const inner = path.join(folder, name);
    if (!existsSync(inner)) continue;
    const inside = path.join(inner, '.movable');
    writeFileSync(outside, '');
    try {
      renameSync(outside, inside);
    } catch (cause) {
      const text = `${name} can’t be moved, probably because it is mounted apart from the data folder`;
      throw refusal(
        'conflict',
        `${text} (${messageOf(cause)}); restore into a new folder with --data instead`,
      );
    } finally {
      for (const file of [outside, inside]) rmSync(file, { force: true });
    }
  }
};

/** Opens the databases that Quorate can't start without. */
const checkDatabases = async (folder: string): Promise<void> => {
  for (const name of ['state.db', 'head.db'])
    if (!existsSync(path.join(folder, name))) throw new Error(`it has no ${name}`);
  assertKnownFormat(folder);
  await (await openStateWriter(folder)).close();
  const head = new DatabaseSync(path.join(folder, 'head.db'));
  try {
    prepare(head, 'head');
    // The store opens and deletes the files of its blocks.
    for (const { file } of head.prepare('SELECT DISTINCT file FROM block').all())
      if (!BLOCK_FILE.test(String(file)) || !existsSync(path.join(folder, String(file))))
        throw new Error('it refers to samples that it doesn’t contain');
  } finally {
    head.close();
  }
};

/**
 * Unpacks and checks a backup beside the data of a folder, which may be in use. `finishRestore` then replaces the data.
 * @param amend may change the unpacked data, in the folder that it gets
 * @throws Error that says why the backup can't be restored; nothing has changed then
 */
export const stageRestore = async (
  folder: string,
  file: string,
  amend: (unpacked: string) => Promise<void> = async () => undefined,
): Promise<void> => {
  assertMovable(folder);
  await mkdir(path.join(folder, SCRATCH), { recursive: true, mode: 0o700 });
  const unpacked = await mkdtemp(path.join(folder, SCRATCH, 'unpacked-'));
  try {
    await readArchive(file, async (name, size, content) => {
      await assertRoom(folder, size);
      const target = path.join(unpacked, name);
      await mkdir(path.dirname(target), { recursive: true, mode: 0o700 });
      await writeFile(target, content, { flag: 'wx', mode: 0o600, flush: true });
    });
    await checkDatabases(unpacked).catch((cause: unknown) => {
      throw invalidBackup(messageOf(cause));
    });
    await amend(unpacked);
    markRestored(unpacked);
    for (const name of await readdir(unpacked))
      if (JOURNALLED_FOLDERS.includes(name)) syncToDisk(path.join(unpacked, name));
    syncToDisk(unpacked);
    await rename(unpacked, path.join(folder, STAGED));
    syncToDisk(folder);
  } finally {
    await rm(unpacked, { recursive: true, force: true });
  }
};
