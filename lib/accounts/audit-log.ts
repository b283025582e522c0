import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';

import { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import type { Principal } from '#lib/model/rights/principal.ts';
import { CHANGE_ACTIONS } from '#lib/model/rights/role.ts';
import type { Ms } from '#lib/model/time.ts';
import { isCorrupt } from '#lib/runtime/sqlite-errors.ts';
import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';
import { removeDatabase, repair } from '#lib/storage/sqlite/repair.ts';

const FILE = 'audit.db';
const MAX_ENTRIES = 100_000;
/** Longer texts are cut. */
const MAX_TEXT = 65_536;

/** Who changed what. */
export interface Change {
  readonly at: Ms;
  readonly actor: string;
  readonly by: Principal['kind'];
  readonly action: (typeof CHANGE_ACTIONS)[number];
  /** What it is, as in the path of its resource: `rules`. */
  readonly kind: string;
  /** Its name, or else its ID. */
  readonly subject: string;
  /** Its settings as YAML, without secrets. Null: it didn't exist, or its settings aren't known. */
  readonly before: string | null;
  readonly after: string | null;
}

const row = z.object({
  id: z.number(),
  at: z.number(),
  actor: z.string(),
  by: z.enum(['local', 'anonymous', 'user', 'token']),
  action: z.enum(CHANGE_ACTIONS),
  kind: z.string(),
  subject: z.string(),
  before: z.string().nullable(),
  after: z.string().nullable(),
});
export type StoredChange = Readonly<z.output<typeof row>>;

const TABLE = `CREATE TABLE IF NOT EXISTS change (
  id INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, actor TEXT NOT NULL, by TEXT NOT NULL,
  action TEXT NOT NULL, kind TEXT NOT NULL, subject TEXT NOT NULL, before TEXT, after TEXT
) STRICT`;
const INSERT =
  'INSERT INTO change (at, actor, by, action, kind, subject, before, after) VALUES (?, ?, ?, ?, ?, ?, ?, ?)';
const SELECT = 'SELECT * FROM change WHERE id < ? ORDER BY id DESC LIMIT ?';
/** How many changes are kept while the disk fails. */
const MAX_WAITING = 1000;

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

const cut = (text: string | null): string | null => text?.slice(0, MAX_TEXT) ?? null;

/** The audit log of a data folder: the newest 100,000 changes. It opens whatever the state of the disk. */
export const openAuditLog = (folder: string) => {
  const file = path.join(folder, FILE);
  const waiting: Change[] = [];
  let db: DatabaseSync | null = null;
  let isSuspect = false;
  /** The next use opens the file again. */
  const giveUp = (cause: unknown): void => {
    db?.close();
    db = null;
    isSuspect = isCorrupt(cause);
  };
  /** Stores what waits. @returns why it can't; null: it did */
  const flush = (): string | null => {
    try {
      db ??= open(file, isSuspect);
      for (const { at, actor, by, action, kind, subject, before, after } of waiting.slice()) {
        const added = db.prepare(INSERT).run(at, actor, by, action, kind, subject, cut(before), cut(after));
        waiting.shift();
        db.prepare('DELETE FROM change WHERE id <= ?').run(Number(added.lastInsertRowid) - MAX_ENTRIES);
      }
      return null;
    } catch (cause) {
      giveUp(cause);
      return messageOf(cause);
    }
  };
  flush();
  return {
    /** A change that can't be recorded has happened nevertheless, so it is logged, and waits for the disk. */
    record: (change: Change): void => {
      if (waiting.push(change) > MAX_WAITING) waiting.shift();
      const error = flush();
      const { actor, action, kind, subject } = change;
      if (error !== null)
        console.error(
          `quorate: ${actor} ${action} ${kind} ${subject}, which the audit log can’t record yet: ${error}`,
        );
    },
    /**
     * The newest changes first.
     * @param before only older ones than the one with this ID; null: all
     */
    read: (limit: number, before: number | null): readonly StoredChange[] => {
      const select = (from: DatabaseSync): StoredChange[] =>
        from
          .prepare(SELECT)
          .all(before ?? Number.MAX_SAFE_INTEGER, limit)
          .map((each) => row.parse(each));
      flush();
      try {
        if (db !== null) return select(db);
        return existsSync(file) ? withDatabase(openForReading(file), select) : [];
      } catch (cause) {
        giveUp(cause);
        throw cause;
      }
    },
    close: (): void => {
      flush();
      giveUp(null);
    },
  };
};
export type AuditLog = ReturnType<typeof openAuditLog>;
