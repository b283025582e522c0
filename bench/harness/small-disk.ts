import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

const MIB = 32;

/** A small file system in memory. */
export interface SmallDisk {
  readonly folder: string;
  fill(): Promise<void>;
  /** No file may be open for writing. */
  makeReadOnly(): void;
  /** Undoes both. */
  repair(): void;
  remove(): void;
}

/** @returns null if this user or machine may not mount one */
export const mountSmallDisk = (): SmallDisk | null => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-disk-'));
  if (spawnSync('mount', ['-t', 'tmpfs', '-o', `size=${MIB}m`, 'tmpfs', folder]).status !== 0) {
    rmSync(folder, { recursive: true });
    return null;
  }
  const ballast = path.join(folder, 'ballast');
  const remount = (mode: string): void => void execFileSync('mount', ['-o', `remount,${mode}`, folder]);
  return {
    folder,
    fill: () => writeFile(ballast, Buffer.alloc(MIB * 2 ** 20), { flag: 'a' }).catch(() => undefined),
    makeReadOnly: () => remount('ro'),
    repair: () => {
      remount('rw');
      rmSync(ballast, { force: true });
    },
    remove: () => {
      execFileSync('umount', ['-l', folder]);
      rmSync(folder, { recursive: true });
    },
  };
};
