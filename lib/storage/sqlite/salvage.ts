import type { DatabaseSync, SQLOutputValue } from 'node:sqlite';
import { zstdDecompressSync } from 'node:zlib';

import { messageOf } from '#lib/model/message-of.ts';
import { isCorrupt, isUnavailable } from '#lib/runtime/sqlite-errors.ts';

import { sizeOf } from '../files.ts';
import { openForReading, withDatabase } from './reading.ts';

/**
 * What an intact row satisfies, as an SQL condition by table. SQLite has no checksums, so it doesn't notice damage
 * within a long value. `unzstd(blob)` is null if the blob can't be decompressed.
 */
export type RowChecks = Readonly<Record<string, string>>;

type Row = Record<string, SQLOutputValue>;

/** As an SQL identifier. */
export const quoted = (name: unknown): string => `"${String(name).replaceAll('"', '""')}"`;

const unzstd = (blob: SQLOutputValue): Uint8Array | null => {
  try {
    const bytes = blob instanceof Uint8Array ? zstdDecompressSync(blob) : null;
    return bytes?.length === 0 ? null : bytes;
  } catch {
    return null;
  }
};

const openChecked = (file: string): DatabaseSync => {
  const db = openForReading(file);
  db.function('unzstd', { deterministic: true }, unzstd);
  return db;
};

const schemaOf = (db: DatabaseSync, type: 'table' | 'index'): Row[] =>
  db.prepare('SELECT name, sql FROM sqlite_schema WHERE type = ? AND sql IS NOT NULL').all(type);

/** The check of a table, unless it has an earlier schema that lacks its columns. */
const checkOf = (db: DatabaseSync, table: unknown, checks: RowChecks): string => {
  const check = `(${checks[String(table)] ?? 'TRUE'}) IS TRUE`;
  try {
    db.prepare(`SELECT ${check} FROM ${quoted(table)}`);
    return check;
  } catch {
    return 'TRUE';
  }
};

/**
 * Reads a whole database, which must exist.
 * @returns what is wrong with it; null: nothing
 * @throws Error if it can't be read for a reason other than its content
 */
export const findDamage = (file: string, checks: RowChecks): string | null => {
  if (sizeOf(file) === 0) return 'It is empty.';
  try {
    return withDatabase(openChecked(file), (db) => {
      db.exec('PRAGMA writable_schema=off');
      if (db.prepare('PRAGMA quick_check(1)').get()?.quick_check !== 'ok') return 'It has damaged pages.';
      const isDamaged = ({ name }: Row): boolean =>
        db.prepare(`SELECT 1 FROM ${quoted(name)} WHERE NOT ${checkOf(db, name, checks)}`).get() !==
        undefined;
      return schemaOf(db, 'table').some(isDamaged) ? 'It has damaged rows.' : null;
    });
  } catch (cause) {
    if (isUnavailable(cause)) throw cause;
    return `It can’t be read: ${messageOf(cause)}.`;
  }
};

/** Passes on rows until a damaged page. @returns whether there was none */
const readAll = (rows: () => Iterable<Row>, take: (row: Row) => void): boolean => {
  try {
    for (const row of rows()) take(row);
    return true;
  } catch (cause) {
    if (isCorrupt(cause)) return false;
    throw cause;
  }
};

/** Slow, so that few intact pages between two damaged ones are jumped over. */
const JUMP_GROWTH = 1.1;

/** Passes on the rows of a table from a key on, jumping over damaged pages. @returns whether there were none */
const readAround = (
  source: DatabaseSync,
  select: string,
  from: number,
  take: (row: Row) => void,
): boolean => {
  const forward = `${select} WHERE rowid >= ? ORDER BY rowid`;
  const backward = `${select} WHERE rowid < ? AND rowid >= ? ORDER BY rowid DESC`;
  let next = from;
  for (let [start, jump] = [from, 0]; jump < Number.MAX_SAFE_INTEGER; start = Math.max(next, 0) + jump) {
    const gapFrom = next;
    const isAtEnd = readAll(
      () => source.prepare(forward).iterate(start), // a statement that has failed would repeat its error
      (row) => {
        take(row);
        next = Number(row._key) + 1;
      },
    );
    if (jump > 0) readAll(() => source.prepare(backward).iterate(start, gapFrom), take); // the jump may have been too long
    if (isAtEnd) return jump === 0;
    jump = next > gapFrom || jump === 0 ? 1 : Math.ceil(JUMP_GROWTH * jump);
  }
  return false;
};

/** @returns whether all rows were intact */
const copyTable = (
  source: DatabaseSync,
  target: DatabaseSync,
  table: Row,
  checks: RowChecks,
  from: number,
): boolean => {
  const name = quoted(table.name);
  const columns = target.prepare(`SELECT * FROM ${name}`).columns();
  const insert = target.prepare(`INSERT OR IGNORE INTO ${name} VALUES (${columns.map(() => '?').join()})`);
  let isWhole = true;
  const take = (row: Row): void => {
    if (row._intact === 1) insert.run(...columns.map((column) => row[column.name] ?? null));
    else isWhole = false;
  };
  const select = `SELECT *, ${checkOf(source, table.name, checks)} AS _intact`;
  const isRead = /WITHOUT ROWID/i.test(String(table.sql))
    ? readAll(() => source.prepare(`${select} FROM ${name}`).iterate(), take)
    : readAround(source, `${select}, rowid AS _key FROM ${name}`, from, take);
  return isRead && isWhole;
};

/**
 * Copies the schema and the intact rows of a database into an empty one.
 * @param firstKeys by table, the `rowid` before which rows are left out
 * @returns the tables that lost rows; null: not even the schema can be read, and nothing was copied
 */
export const salvage = (
  file: string,
  target: DatabaseSync,
  checks: RowChecks,
  firstKeys: Readonly<Record<string, number>> = {},
): string[] | null => {
  if (sizeOf(file) === 0) return null;
  try {
    return withDatabase(openChecked(file), (source) => {
      // Counters of keys come first: inserting rows would create them.
      const { counters = [], own = [] } = Object.groupBy(schemaOf(source, 'table'), ({ name }) =>
        name === 'sqlite_sequence' ? 'counters' : String(name).startsWith('sqlite_') ? 'statistics' : 'own',
      );
      target.exec('BEGIN');
      for (const { sql } of [...own, ...schemaOf(source, 'index')]) target.exec(String(sql));
      const lost = [...counters, ...own].filter(
        (table) =>
          !copyTable(source, target, table, checks, firstKeys[String(table.name)] ?? Number.MIN_SAFE_INTEGER),
      );
      target.exec('COMMIT');
      return lost.map(({ name }) => String(name));
    });
  } catch (cause) {
    if (target.isTransaction) target.exec('ROLLBACK');
    if (isUnavailable(cause)) throw cause;
    return null;
  }
};
