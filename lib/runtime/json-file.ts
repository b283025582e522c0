import { existsSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';

import type { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';

import { isExhausted, isMissing } from './file-errors.ts';
import { salvageJson } from './json-salvage.ts';
import { keepAside, setAside, tryAside } from './set-aside.ts';
import { reportDamage } from './troubles.ts';

/** Files that weren't read in full, and so must be set aside before they are replaced. */
const unread = new Set<string>();

/**
 * Replaces a file atomically: writes a new file next to it, syncs it, and renames it. If that fails, as on a full
 * disk, the old file stays.
 * @param mode the permissions of the file, before the umask
 */
export const writeJsonFile = (file: string, value: unknown, mode = 0o666): void => {
  const next = `${file}.new`;
  try {
    writeFileSync(next, JSON.stringify(value, null, 2), { mode, flush: true });
    if (unread.has(file) && existsSync(file)) keepAside(file);
    renameSync(next, file);
    unread.delete(file);
  } catch (cause) {
    if (existsSync(next)) rmSync(next);
    throw cause;
  }
};

/** @returns the name of the damaged file afterwards */
const replaceDamaged = (file: string, salvaged: unknown): string => {
  if (salvaged === null) return setAside(file);
  const aside = keepAside(file);
  writeJsonFile(file, salvaged, statSync(file).mode);
  return aside;
};

/**
 * Reads a small file that we wrote ourselves. A damaged one is reported and set aside, and its intact entries are kept.
 * @param isAllOrNothing whether a part of the file must not be used
 * @returns null if there is no file, or nothing in it can be read
 */
export const readJsonFile = <T>(
  file: string,
  schema: z.ZodType<T>,
  { isAllOrNothing = false } = {},
): T | null => {
  let text: string;
  try {
    text = new TextDecoder().decode(readFileSync(file)); // without the byte order mark of an editor
  } catch (cause) {
    if (isMissing(cause)) return null;
    if (isExhausted(cause)) throw cause;
    unread.add(file);
    reportDamage(
      file,
      `It can’t be read (${messageOf(cause)}), so Quorate runs without it until the next start.`,
    );
    return null;
  }
  try {
    return schema.parse(JSON.parse(text));
  } catch {
    // The parser's message isn't reported: it quotes the file, which may contain secrets.
    const salvaged = isAllOrNothing ? null : salvageJson(text, schema);
    unread.add(file);
    const kept = salvaged === null ? 'Quorate runs without its content.' : 'Its intact entries were kept.';
    reportDamage(file, `${kept} ${tryAside(() => replaceDamaged(file, salvaged))}`);
    return salvaged;
  }
};
