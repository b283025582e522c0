import { existsSync, rmSync, statSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { crc32 } from 'node:zlib';

import { keepAside, tryAside } from '#lib/runtime/set-aside.ts';
import { isCorrupt } from '#lib/runtime/sqlite-errors.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';

import { OBJECTS_FILE } from '../contents.ts';
import { sizeOf } from '../files.ts';
import { withDatabase } from '../sqlite/reading.ts';
import { salvageText, writeDatabase } from '../sqlite/repair.ts';
import { findDamage, quoted, salvage } from '../sqlite/salvage.ts';
import type { ObjectEdit, ObjectRow, ObjectStore } from './object-store.ts';

const OWNER_ONLY = 0o600;

const keyOf = ({ kind, id }: ObjectEdit): string => `${kind} ${id}`;
/** SQLite has none, and a changed letter could drop the very field that restricts a token. */
const checksumOf = (row: ObjectRow): number => crc32(row.value, crc32(keyOf(row)));

/** Each kind has its own table, so that a damaged page costs objects of one kind. */
const write = (file: string, edits: readonly ObjectEdit[]): void =>
  withDatabase(new DatabaseSync(file, { timeout: 5000 }), (db) => {
    db.exec('PRAGMA synchronous=extra; PRAGMA secure_delete=on; BEGIN IMMEDIATE');
    for (const [kind, ofKind] of Map.groupBy(edits, (edit) => edit.kind)) {
      const table = quoted(kind);
      db.exec(`CREATE TABLE IF NOT EXISTS ${table} (id TEXT PRIMARY KEY, value TEXT, checksum INTEGER)`);
      const remove = db.prepare(`DELETE FROM ${table} WHERE id = ?`);
      const put = db.prepare(`INSERT INTO ${table} VALUES (?, ?, ?)
        ON CONFLICT DO UPDATE SET value = excluded.value, checksum = excluded.checksum`);
      for (const { id, value } of ofKind)
        if (value === null) remove.run(id);
        else put.run(id, value, checksumOf({ kind, id, value }));
    }
    db.exec('COMMIT');
  });

/** Undoes a transaction that a crash has interrupted, which a read-only connection can't. */
const rollBack = (file: string): void => {
  try {
    if (sizeOf(`${file}-journal`) > 0)
      withDatabase(new DatabaseSync(file), (db) => db.exec('PRAGMA schema_version'));
  } catch {
    // It is verified and read as it is.
  }
};

/** @returns the intact rows, and the kinds that lost some; null: all did */
const readIntact = (file: string): { rows: ObjectRow[]; lost: string[] | null } =>
  withDatabase(new DatabaseSync(':memory:'), (db) => {
    const lost = salvage(file, db, {});
    const rows: ObjectRow[] = [];
    for (const { name } of db.prepare(`SELECT name FROM sqlite_schema WHERE type = 'table'`).all())
      for (const { id, value, checksum } of db
        .prepare(`SELECT * FROM ${quoted(name)} ORDER BY rowid`)
        .all()) {
        const row = { kind: String(name), id: String(id), value: String(value) };
        if (checksum === checksumOf(row)) rows.push(row);
        else if (lost?.includes(row.kind) === false) lost.push(row.kind);
      }
    return { rows, lost };
  });

/**
 * `objects.db` of a data folder. It has no write-ahead log: a damaged one would bring back revoked tokens, and an intact
 * one would keep removed secrets. Any commit, also an empty one, replaces a file that is known to be lost or damaged.
 */
export class SqliteObjects implements ObjectStore {
  readonly #file: string;
  /** What the file should have; null: unknown. */
  #rows: Map<string, ObjectEdit> | null = null;
  #isDamaged = false;

  constructor(folder: string) {
    this.#file = path.join(folder, OBJECTS_FILE);
  }

  async load(): Promise<ObjectRow[]> {
    const rows = statSync(this.#file, { throwIfNoEntry: false }) === undefined ? [] : this.#read();
    this.#rows = new Map(rows.map((row) => [keyOf(row), row]));
    return rows;
  }

  async commit(edits: readonly ObjectEdit[]): Promise<void> {
    const rows = this.#rows;
    if (rows === null)
      throw new Error(`${OBJECTS_FILE} couldn’t be read at the start; repair it, and restart`);
    if (!this.#update(edits)) this.#rewrite([...rows.values(), ...edits]);
    for (const edit of edits)
      if (edit.value === null) rows.delete(keyOf(edit));
      else rows.set(keyOf(edit), edit);
  }

  #read(): ObjectRow[] {
    rollBack(this.#file);
    const { rows, lost } = readIntact(this.#file);
    if (lost?.length !== 0 || findDamage(this.#file, {}) !== null) this.#noteDamage(salvageText(lost));
    return rows;
  }

  #noteDamage(outcome: string): void {
    this.#isDamaged = true;
    const fate = existsSync(this.#file) ? tryAside(() => keepAside(this.#file)) : 'It was missing.';
    reportDamage(this.#file, `${outcome} ${fate}`);
  }

  /** @returns false if there is no intact file */
  #update(edits: readonly ObjectEdit[]): boolean {
    if (this.#isDamaged || (!existsSync(this.#file) && this.#rows?.size === 0)) return false;
    if (sizeOf(this.#file) > 0)
      try {
        if (edits.length > 0) write(this.#file, edits);
        return true;
      } catch (cause) {
        if (!isCorrupt(cause)) throw cause;
      }
    this.#noteDamage('It is written again from memory.');
    return false;
  }

  #rewrite(edits: readonly ObjectEdit[]): void {
    if (edits.length === 0) return;
    writeDatabase(this.#file, (unfinished) => {
      writeFileSync(unfinished, '', { mode: OWNER_ONLY });
      write(unfinished, edits);
      if (existsSync(this.#file)) keepAside(this.#file);
      rmSync(`${this.#file}-journal`, { force: true }); // SQLite would apply it to the new file
    });
    this.#isDamaged = false;
  }
}
