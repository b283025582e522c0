import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';
import { salvage } from '#lib/storage/sqlite/salvage.ts';

import { inOne } from './block-file.ts';
import { HEAD_CHECKS, HEAD_TABLES } from './schema.ts';
import { allSeries, nextNumbers, reserveNumbers, reserveNumbersOf } from './series.ts';

/**
 * Blocks know their series only by number. The labels are in `head.db`, which is written every second and so is the
 * file most likely to be damaged. This is a second copy of what the blocks need from there.
 */
export const INDEX_COPY = 'index.db';

/** The columns that tell whether a row has changed, its key first. Lists of ended series never change. */
const COPIED: Readonly<Record<string, readonly string[]>> = {
  meta: ['key', 'value'],
  active: ['first_ref', 'data'],
  ended: ['id', 'last_ms'],
  tomb: ['id', 'created_ms'],
  block: ['id', 'file', 'level', 'samples'],
};

/** Counts the copies. A new or salvaged `head.db` has 0, and so is behind its copy. */
const generationOf = (db: DatabaseSync): number =>
  Number(db.prepare('PRAGMA user_version').get()?.user_version);

/** Brings the copy up to date, by writing what has changed. */
export const copyIndex = (folder: string, head: DatabaseSync): void => {
  const file = path.join(folder, INDEX_COPY);
  const before = withDatabase(new DatabaseSync(file), (copy) => {
    inOne(copy, () => copy.exec(HEAD_TABLES));
    return generationOf(copy);
  });
  const generation = Math.max(before, generationOf(head)) + 1;
  head.exec(`PRAGMA user_version=${generation}`);
  head.prepare('ATTACH ? AS copy').run(file);
  try {
    inOne(head, () => {
      for (const [table, columns] of Object.entries(COPIED)) {
        const same = columns.map((column) => `a.${column} IS b.${column}`).join(' AND ');
        head.exec(`
          DELETE FROM copy.${table} AS a WHERE NOT EXISTS (SELECT 1 FROM main.${table} AS b WHERE ${same});
          INSERT INTO copy.${table} SELECT * FROM main.${table}
            WHERE ${columns[0]} NOT IN (SELECT ${columns[0]} FROM copy.${table})`);
      }
      head.exec(`PRAGMA copy.user_version=${generation}`);
    });
  } finally {
    head.exec('DETACH copy');
  }
};

const isBehind = (head: DatabaseSync, file: string): boolean => {
  try {
    return generationOf(head) === 0 || generationOf(head) < withDatabase(openForReading(file), generationOf);
  } catch {
    return false; // there is no copy that could help
  }
};

/** Adds what `head.db` has lost from the copy. Numbers of series that were in use are never used again. */
export const restoreIndex = (folder: string, head: DatabaseSync): void => {
  const file = path.join(folder, INDEX_COPY);
  if (!isBehind(head, file)) return;
  withDatabase(new DatabaseSync(':memory:'), (copy) => {
    salvage(file, copy, HEAD_CHECKS);
    copy.exec(HEAD_TABLES);
    inOne(head, () => {
      if (nextNumbers(head).ref === 0) for (const part of allSeries(head)) reserveNumbersOf(head, part);
      reserveNumbers(head, nextNumbers(copy));
      for (const table of ['active', 'ended', 'tomb', 'block']) {
        const select = copy.prepare(`SELECT * FROM ${table}`);
        const places = select.columns().map(() => '?');
        const insert = head.prepare(`INSERT OR IGNORE INTO ${table} VALUES (${places.join()})`);
        for (const row of select.iterate())
          if (table !== 'block' || existsSync(path.join(folder, String(row.file))))
            insert.run(...Object.values(row));
      }
    });
  });
};
