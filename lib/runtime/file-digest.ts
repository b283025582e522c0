import { hash } from 'node:crypto';
import { readFile, stat } from 'node:fs/promises';

/** A hash of a file's content, through any symbolic links; null: it is no regular file, or can't be read. */
export const fileDigest = async (file: string): Promise<string | null> => {
  try {
    return (await stat(file)).isFile() ? hash('sha256', await readFile(file)) : null;
  } catch {
    return null;
  }
};
