import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { HEAD_CHECKS } from '#lib/metrics/storage/schema.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import type { SampleWriter } from '#lib/metrics/storage/writer.ts';
import { isCorrupt, isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { sizeOf } from '#lib/storage/files.ts';
import { repair, replacementOf } from '#lib/storage/sqlite/repair.ts';
import { findDamage } from '#lib/storage/sqlite/salvage.ts';
import { STATE_CHECKS } from '#lib/storage/state/schema.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import type { StateWriter } from '#lib/storage/state/state-store.ts';
import type { Places } from '#lib/storage/store-peer.ts';

/** `state.db` and the samples, open for writing. */
export interface Databases {
  readonly places: Places;
  readonly state: StateWriter;
  readonly samples: SampleWriter;
  /** Reads both files in full, which takes long. @throws Error if the disk doesn't allow it */
  areDamaged(): boolean;
  /**
   * Saves a database whose file was deleted or emptied while it is open: its writes succeed, but would be gone after
   * a restart.
   * @returns whether there was one; the databases must then be opened again
   */
  rescue(): boolean;
  close(): Promise<void>;
}

/** About what opening the databases writes. */
const PROBE_BYTES = 512 * 1024;

/** @throws Error if the disk is full or read-only, before SQLite leaves half-made files there */
const assertWritable = (folder: string): void => {
  const probe = path.join(folder, '.writable');
  try {
    writeFileSync(probe, Buffer.alloc(PROBE_BYTES));
  } finally {
    if (existsSync(probe)) rmSync(probe);
  }
};

const inodeOf = (file: string): number | undefined => statSync(file, { throwIfNoEntry: false })?.ino;

const open = async (folder: string, isSuspect: boolean): Promise<Databases> => {
  const places = { state: path.join(folder, 'state.db'), head: path.join(folder, 'head.db') };
  repair(places.state, STATE_CHECKS, isSuspect);
  repair(places.head, HEAD_CHECKS, isSuspect);
  const samples = openSampleWriter(folder);
  const state = await openStateWriter(folder).catch((cause: unknown) => {
    samples.close();
    throw cause;
  });
  const both = [
    { file: places.state, inode: inodeOf(places.state), writer: state, checks: STATE_CHECKS },
    { file: places.head, inode: inodeOf(places.head), writer: samples, checks: HEAD_CHECKS },
  ];
  return {
    places,
    state,
    samples,
    areDamaged: () => both.some(({ file, checks }) => findDamage(file, checks) !== null),
    rescue: () => {
      const gone = both.filter(({ file, inode }) => inodeOf(file) !== inode || sizeOf(file) === 0);
      for (const { file, writer } of gone)
        try {
          writer.copyTo(replacementOf(file));
        } catch (cause) {
          if (!isCorrupt(cause)) throw cause;
        }
      return gone.length > 0;
    },
    close: () => state.close().finally(samples.close),
  };
};

/**
 * Opens the databases of a locked folder, after repairing and migrating them.
 * @param isSuspect whether damage was seen, so that large files are verified, too
 * @throws Error if the disk doesn't allow it
 */
export const openDatabases = async (folder: string, isSuspect: boolean): Promise<Databases> => {
  assertWritable(folder);
  return open(folder, isSuspect).catch((cause: unknown) => {
    if (isSuspect || isUnavailable(cause)) throw cause;
    return open(folder, true);
  });
};
