import { constants, copyFileSync, linkSync, renameSync, rmSync, statSync } from 'node:fs';
import path from 'node:path';

const inodeOf = (file: string): bigint | undefined =>
  statSync(file, { bigint: true, throwIfNoEntry: false })?.ino;

/** Where a damaged file is kept: `….damaged`, or `….damaged-2` and so on if that has an earlier one. */
export const asideOf = (file: string): string => {
  for (let number = 1; ; number += 1) {
    const aside = `${file}.damaged${number === 1 ? '' : `-${number}`}`;
    const taken = inodeOf(aside);
    if (taken === undefined || taken === inodeOf(file)) return aside;
  }
};

/** Renames a damaged file. Only people delete it. @returns its new name, without the folder */
export const setAside = (file: string): string => {
  const aside = asideOf(file);
  if (inodeOf(aside) === undefined) renameSync(file, aside);
  else rmSync(file); // it already has both names
  return path.basename(aside);
};

/**
 * Keeps a damaged file under a second name, so that the first can be replaced or deleted. A hard link needs no space.
 * @returns that name, without the folder
 */
export const keepAside = (file: string): string => {
  const aside = asideOf(file);
  try {
    if (inodeOf(aside) === undefined) linkSync(file, aside);
  } catch {
    copyFileSync(file, aside, constants.COPYFILE_EXCL);
  }
  return path.basename(aside);
};

/** Sets a file aside if the disk allows it. @returns what became of it, as a sentence */
export const tryAside = (putAside: () => string): string => {
  try {
    return `The damaged file was set aside as ${putAside()}.`;
  } catch {
    return 'The damaged file can’t be set aside at the moment, and stays as it is.';
  }
};
