import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { isCorrupt } from '#lib/runtime/sqlite-errors.ts';

import { openForReading, withDatabase } from '../sqlite/reading.ts';
import { removeDatabase, repair } from '../sqlite/repair.ts';
import type { AuditRow, AuditStore } from './object-store.ts';

const TABLE = `CREATE TABLE IF NOT EXISTS change (
  id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, actor TEXT NOT NULL, by TEXT NOT NULL,
  action TEXT NOT NULL, kind TEXT NOT NULL, subject TEXT NOT NULL, before TEXT, after TEXT
) STRICT`;
const INSERT =
  'INSERT INTO change (at, actor, by, action, kind, subject, before, after) VALUES (?, ?, ?, ?, ?, ?, ?, ?)';
const SELECT = 'SELECT * FROM change WHERE id < ? ORDER BY id DESC LIMIT ?';

const open = (file: string, isSuspect: boolean): DatabaseSync => {
  repair(file, {}, isSuspect);
  const isNew = !existsSync(file);
  const db = new DatabaseSync(file);
  try {
    db.exec(`PRAGMA journal_mode=wal; PRAGMA synchronous=full; ${TABLE}`);
    return db;
  } catch (cause) {
    db.close();
    if (isNew) removeDatabase(file); // half made, it would be taken for damaged
    throw cause;
  }
};

/** `audit.db` of a data folder. It can be read while the disk is full or read-only. */
export class SqliteAudit implements AuditStore {
  readonly #file: string;
  #db: DatabaseSync | null = null;
  #isSuspect = false;

  constructor(folder: string) {
    this.#file = path.join(folder, 'audit.db');
  }

  async append(rows: readonly AuditRow[], keep: number): Promise<void> {
    try {
      const db = (this.#db ??= open(this.#file, this.#isSuspect));
      db.exec('BEGIN');
      for (const { at, actor, by, action, kind, subject, before, after } of rows) {
        const added = db.prepare(INSERT).run(at, actor, by, action, kind, subject, before, after);
        db.prepare('DELETE FROM change WHERE id <= ?').run(Number(added.lastInsertRowid) - keep);
      }
      db.exec('COMMIT');
    } catch (cause) {
      this.#giveUp(cause);
      throw cause;
    }
  }

  async read(limit: number, before: number | null): Promise<unknown[]> {
    const select = (db: DatabaseSync): unknown[] =>
      db.prepare(SELECT).all(before ?? Number.MAX_SAFE_INTEGER, limit);
    try {
      if (this.#db !== null) return select(this.#db);
      return existsSync(this.#file) ? withDatabase(openForReading(this.#file), select) : [];
    } catch (cause) {
      this.#giveUp(cause);
      throw cause;
    }
  }

  async close(): Promise<void> {
    this.#giveUp(null);
  }

  /** Rolls back. The next write opens the file again. */
  #giveUp(cause: unknown): void {
    this.#db?.close();
    this.#db = null;
    this.#isSuspect = isCorrupt(cause);
  }
}
