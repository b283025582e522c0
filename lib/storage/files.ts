import { closeSync, fsyncSync, openSync, statSync } from 'node:fs';

/** In bytes; 0 if there is no such file. */
export const sizeOf = (file: string): number => statSync(file, { throwIfNoEntry: false })?.size ?? 0;

/** Makes the content of a file, or the entries of a folder, survive a power failure. */
export const syncToDisk = (fileOrFolder: string): void => {
  const handle = openSync(fileOrFolder, 'r');
  try {
    fsyncSync(handle);
  } finally {
    closeSync(handle);
  }
};

/** How much of each kind of data a start verifies. The rest is verified as it is read. */
const VERIFIED_BYTES = 64 * 1024 * 1024;

/** The files that a start verifies: those that changed last, which a crash or a person is most likely to have hurt. */
export const toVerify = (files: readonly string[]): string[] => {
  let left = VERIFIED_BYTES;
  return files
    .map((file) => ({ file, stats: statSync(file, { throwIfNoEntry: false }) }))
    .toSorted((a, b) => (b.stats?.ctimeMs ?? 0) - (a.stats?.ctimeMs ?? 0))
    .flatMap(({ file, stats }) => {
      if (stats === undefined || stats.size > left) return [];
      left -= stats.size;
      return file;
    });
};
