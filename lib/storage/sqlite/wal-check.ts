import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';

import { asideOf, tryAside } from '#lib/runtime/set-aside.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';

import { sizeOf } from '../files.ts';
import { openForReading } from './reading.ts';

/** The header of `…-shm` is 32-bit words in the machine's byte order (sqlite.org/walformat.html). */
const WORDS = { frames: 4, salt: 8, checkpointed: 24, all: 34 };

const headerOf = (file: string): Readonly<Record<'frames' | 'salt' | 'checkpointed', number>> => {
  const words = new Uint32Array(WORDS.all);
  if (existsSync(`${file}-shm`)) readFileSync(`${file}-shm`).copy(new Uint8Array(words.buffer));
  const word = (name: keyof typeof WORDS): number => words[WORDS[name]] ?? 0;
  return { frames: word('frames'), salt: word('salt'), checkpointed: word('checkpointed') };
};

/**
 * Reports commits that the write-ahead log of a database has lost since a crash. SQLite takes any damage there for the
 * end of the log, but its index still says how long the log was. No connection may be open.
 */
export const checkWal = (file: string): void => {
  const before = headerOf(file);
  if (before.frames <= before.checkpointed || sizeOf(file) === 0) return;
  try {
    openForReading(file).close(); // builds the index again
  } catch {
    return; // the check of the database reports it
  }
  const after = headerOf(file);
  // After a power failure, the index may be that of an earlier log, which had another salt.
  if (after.frames >= before.frames || (after.frames > 0 && after.salt !== before.salt)) return;
  const wal = `${file}-wal`;
  const copy = (): string => {
    const aside = asideOf(wal);
    writeFileSync(aside, readFileSync(wal), { flush: true }); // no link: SQLite writes to this file again
    return path.basename(aside);
  };
  const lost = 'The last changes before Quorate ended are missing.';
  reportDamage(wal, sizeOf(wal) === 0 ? lost : `${lost} ${tryAside(copy)}`);
};
