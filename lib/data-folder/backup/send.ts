import { mkdir, rename, rm } from 'node:fs/promises';
import path from 'node:path';

import { packArchive } from './archive.ts';
import { SCRATCH } from './replace.ts';

/**
 * Turns a snapshot of a data folder into a backup. The snapshot is deleted when the backup was read, when the signal
 * is aborted, or else at the next start.
 * @param name of the snapshot
 */
export const backupOf = async (
  folder: string,
  name: string,
  signal?: AbortSignal,
): Promise<ReadableStream<Uint8Array>> => {
  const snapshot = path.join(folder, SCRATCH, name);
  await mkdir(path.dirname(snapshot), { recursive: true, mode: 0o700 });
  await rename(path.join(folder, 'snapshots', name), snapshot);
  const remove = (): Promise<void> => rm(snapshot, { recursive: true, force: true }).catch(() => undefined);
  if (signal?.aborted === true) await remove();
  signal?.throwIfAborted();
  signal?.addEventListener('abort', () => void remove(), { once: true });
  return packArchive(snapshot, remove);
};
