import type { DatabaseSync, SQLInputValue } from 'node:sqlite';

import { Kysely, SqliteDialect } from 'kysely';
import type { SqliteDatabase, SqliteStatement } from 'kysely';
import { LRUCache } from 'lru-cache';

import type { Schema } from './schema.ts';

/** Of the statements that stay prepared. Open pages repeat the same few. */
const PREPARED_CHARACTERS = 20_000;

const prepare = (db: DatabaseSync, text: string): SqliteStatement => {
  const statement = db.prepare(text);
  const bound = (given: readonly unknown[]): SQLInputValue[] => given as SQLInputValue[]; // from typed queries
  return {
    reader: statement.columns().length > 0,
    all: (given) => statement.all(...bound(given)),
    // SQLite rolls back by itself when the disk is full. Another rollback would fail and hide the original error.
    run: (given) =>
      text === 'rollback' && !db.isTransaction
        ? { changes: 0, lastInsertRowid: 0 }
        : statement.run(...bound(given)),
    iterate: (given) => statement.iterate(...bound(given)),
  };
};

/** Adapts `node:sqlite` to the driver interface of Kysely. */
const asKysely = (db: DatabaseSync): SqliteDatabase => {
  const reads = new LRUCache<string, SqliteStatement>({
    maxSize: PREPARED_CHARACTERS,
    sizeCalculation: (_statement, text) => text.length,
    memoMethod: (text) => prepare(db, text),
  });
  // A statement keeps its last parameters, and those of a write may be large.
  return {
    close: () => db.close(),
    prepare: (text) => (text.startsWith('select ') ? reads.memo(text) : prepare(db, text)),
  };
};

/**
 * Opens the tables of `state.db` with Kysely.
 * @param database a function is called by the first statement
 */
export const connect = (database: DatabaseSync | (() => DatabaseSync)): Kysely<Schema> =>
  new Kysely<Schema>({
    dialect: new SqliteDialect({
      database: typeof database === 'function' ? async () => asKysely(database()) : asKysely(database),
    }),
  });
