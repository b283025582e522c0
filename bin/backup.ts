import { createReadStream, existsSync } from 'node:fs';
import { rename, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { problemText } from '#lib/config/problem.ts';
import { OBJECTS_FILE } from '#lib/storage/contents.ts';
import type { PostgresSettings } from '#lib/storage/postgres/settings.ts';
import { assertKnownFormat } from '#lib/data-folder/format.ts';
import { lockFolder } from '#lib/runtime/folder-lock.ts';
import { readArchive } from '#lib/data-folder/backup/archive.ts';
import { syncToDisk } from '#lib/storage/files.ts';
import { finishRestore } from '#lib/data-folder/backup/replace.ts';
import { backupOf } from '#lib/data-folder/backup/send.ts';
import { takeSnapshot } from '#lib/storage/snapshot.ts';
import { stageRestore } from '#lib/data-folder/backup/stage.ts';

import { createAgent, send } from './client.ts';

/** A running instance, or the data folder of a stopped one. */
type Place = { readonly url: string } | { readonly folder: string; readonly config?: string | undefined };

/** Reverse proxies often accept no more. */
const PART_BYTES = 1024 * 1024;
const RESTART_MS = 300_000;
/** Copying or checking much data takes long. */
const PATIENT = { dispatcher: createAgent({ headersTimeout: 0, bodyTimeout: 0 }) };

/** Reads a whole backup. @throws Error that says what is wrong with it */
const verify = (file: string): Promise<void> =>
  readArchive(file, async (_name, _size, content) => {
    for await (const chunk of content) void chunk;
  });

/** Locks a data folder until the command ends, and finishes a restore that was interrupted. */
export const takeOver = (folder: string): void => {
  process.umask(0o077);
  assertKnownFormat(folder);
  lockFolder(folder);
  finishRestore(folder);
};

/** The `storage.postgres` of a configuration file. @throws Error with its problems */
export const postgresIn = async (file: string | undefined): Promise<PostgresSettings | null> => {
  if (file === undefined) return null;
  const loaded = await (await import('#lib/settings/config-manager.ts')).readConfig(file);
  if (!loaded.ok) throw new Error(loaded.problems.map(problemText).join('\n'));
  return loaded.config.postgres;
};

const transfer = () => import('#lib/data-folder/state-transfer.ts');

const archiveOf = async (place: Place): Promise<AsyncIterable<Uint8Array> | ''> => {
  if ('url' in place)
    return (await send(place.url, '/api/backup', { ...PATIENT, method: 'POST' })).body ?? '';
  const { folder } = place;
  if (existsSync(folder)) takeOver(folder);
  const postgres = await postgresIn(place.config);
  if (!existsSync(path.join(folder, postgres === null ? 'state.db' : 'head.db')))
    throw new Error(`${folder} isn’t a data folder of Quorate`);
  const snapshot = (): Promise<string> => takeSnapshot(folder, false);
  if (postgres !== null)
    return backupOf(folder, await (await transfer()).snapshotWithState(folder, postgres, snapshot));
  if (!existsSync(path.join(folder, OBJECTS_FILE)))
    console.warn(
      `quorate: ${folder} has no ${OBJECTS_FILE}; if its state is in PostgreSQL, this backup lacks it: add --config`,
    );
  return backupOf(folder, await snapshot());
};

/** Writes a backup to a new file, which only appears when it is complete and checked. @returns the exit code */
export const backup = async (file: string, place: Place): Promise<number> => {
  if (existsSync(file)) throw new Error(`${file} exists already; choose another name`);
  const partial = `${file}.${process.pid}.partial`;
  try {
    await writeFile(partial, await archiveOf(place), { flag: 'wx', mode: 0o600, flush: true });
    await verify(partial);
    await rename(partial, file);
    syncToDisk(path.dirname(file));
  } finally {
    await rm(partial, { force: true });
  }
  console.log(`The backup is in ${file}. It contains passwords and keys: keep it private.`);
  return 0;
};

const waitUntilReady = async (url: string): Promise<void> => {
  const end = performance.now() + RESTART_MS;
  while ((await send(url, '/-/ready').catch(() => null)) === null) {
    if (performance.now() > end)
      throw new Error(`${url} accepted the backup, but isn’t ready yet; see its output`);
    await pause(250);
  }
};

const restoreRunning = async (file: string, url: string): Promise<void> => {
  let bytes = 0;
  const parts: AsyncIterable<Buffer> = createReadStream(file, { highWaterMark: PART_BYTES });
  for await (const part of parts) {
    await send(url, `/api/restore/file?offset=${bytes}`, { method: 'PUT', body: part });
    bytes += part.length;
  }
  await send(url, '/api/restore', {
    ...PATIENT,
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ bytes }),
  });
  await waitUntilReady(url);
};

/** Replaces all data with that of a backup. @returns the exit code */
export const restore = async (file: string, place: Place): Promise<number> => {
  await verify(file);
  if ('url' in place) {
    await restoreRunning(file, place.url);
    console.log(`${place.url} runs with the backup. The replaced data is in its data folder, as replaced-….`);
    return 0;
  }
  takeOver(place.folder);
  const postgres = await postgresIn(place.config);
  await stageRestore(place.folder, file, async (unpacked) => {
    if (postgres === null) return;
    await (await import('#lib/engine/former-files.ts')).importFormerFiles(unpacked);
    await (await transfer()).restoreState(place.folder, unpacked, postgres, { mustBeStopped: true });
  });
  const aside = finishRestore(place.folder);
  console.log(`${place.folder} has the backup.${aside === null ? '' : ` The replaced data is in ${aside}.`}`);
  return 0;
};
