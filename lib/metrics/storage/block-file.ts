import { DatabaseSync } from 'node:sqlite';

import { encodePage } from '../tsdb/page.ts';
import type { Page } from '../tsdb/page.ts';
import { encodeRefs } from '../tsdb/refs.ts';
import { isImported } from './imported-block.ts';
import { prepare } from './schema.ts';

/** A block that is being written. Nothing of it can be read until `finish`. */
export interface BlockFile {
  add(page: Page): void;
  /**
   * Commits the block.
   * @param refs every series with samples in it, in ascending order
   * @returns the size of its pages
   */
  finish(refs: readonly number[]): number;
  /** Ends the work, and forgets the block if it wasn't finished. */
  close(): void;
}

const begin = (db: DatabaseSync): void => db.exec('BEGIN IMMEDIATE');
const rollBack = (db: DatabaseSync): void => {
  if (db.isTransaction) db.exec('ROLLBACK'); // SQLite rolls back by itself when the disk is full
};

/** Runs work in a transaction. */
export const inOne = (db: DatabaseSync, work: () => void): void => {
  begin(db);
  try {
    work();
    db.exec('COMMIT');
  } catch (cause) {
    rollBack(db);
    throw cause;
  }
};

/** Stores which series have samples in a block, in ascending order. */
export const putRefs = (db: DatabaseSync, id: number, refs: readonly number[]): void =>
  void db
    .prepare('INSERT OR REPLACE INTO bindex (block, part, first_ref, n, data) VALUES (?, 0, ?, ?, ?)')
    .run(id, refs[0] ?? 0, refs.length, encodeRefs(refs));

/** Starts a block in a file, which may contain others. It replaces what an interrupted attempt has left there. */
export const openBlockFile = (file: string, id: number): BlockFile => {
  const db = new DatabaseSync(file);
  try {
    prepare(db, 'block');
    begin(db);
    for (const table of ['page', 'bindex']) db.prepare(`DELETE FROM ${table} WHERE block = ?`).run(id);
  } catch (cause) {
    db.close();
    throw cause;
  }
  const insert = db.prepare(
    'INSERT INTO page (block, page, first_ref, n, crc, data) VALUES (?, ?, ?, ?, ?, ?)',
  );
  let pages = 0;
  let bytes = 0;
  return {
    add: (page) => {
      insert.run(id, pages, page.firstRef, page.count, page.crc, page.data);
      pages += 1;
      bytes += page.data.length;
    },
    finish: (refs) => {
      // A day may have many imported blocks. An empty last page saves queries for later series from decoding a full one.
      if (isImported(id)) insert.run(id, pages, (refs.at(-1) ?? 0) + 1, 0, null, encodePage([]).data);
      putRefs(db, id, refs);
      db.exec('COMMIT');
      return bytes;
    },
    close: () => {
      rollBack(db);
      db.close();
    },
  };
};
