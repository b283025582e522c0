import type { DatabaseSync } from 'node:sqlite';

import type { RowChecks } from '#lib/storage/sqlite/salvage.ts';

import { rowToSeries } from './rows.ts';
import { addEnded, addSeries } from './series.ts';

/** The key in `meta` of a position in the samples, before the name of its destination. */
export const POSITION = 'remote-write:';

/**
 * `head.db` is small and written often. Blocks have their own files, so retention deletes files and never vacuums.
 */
export const HEAD_TABLES = `
CREATE TABLE IF NOT EXISTS meta   (key TEXT PRIMARY KEY, value) WITHOUT ROWID;
CREATE TABLE IF NOT EXISTS active (first_ref INTEGER PRIMARY KEY, data BLOB);
CREATE TABLE IF NOT EXISTS ended  (id INTEGER PRIMARY KEY, last_ms INT, first_name TEXT, last_name TEXT, data BLOB);
CREATE INDEX IF NOT EXISTS ended_last ON ended (last_ms, id, first_name, last_name);
CREATE TABLE IF NOT EXISTS wal    (seq INTEGER PRIMARY KEY, kind INT, clock BLOB, data BLOB, crc INT);
CREATE TABLE IF NOT EXISTS tomb   (id INTEGER PRIMARY KEY, matchers TEXT, min_ms INT, max_ms INT, created_ms INT, by TEXT);
CREATE TABLE IF NOT EXISTS exemplar (id INTEGER PRIMARY KEY, ref INT, at_ms INT, value REAL, labels BLOB);
CREATE TABLE IF NOT EXISTS block  (id INTEGER PRIMARY KEY, file TEXT, level INT, tier INT, min_ms INT, max_ms INT, samples INT, bytes INT, state INT);
`;

export const HEAD_SCHEMA = 2;

/** The schema of a `head.db`; 0: it is new. */
export const headSchemaOf = (head: DatabaseSync): number =>
  head.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'meta'`).get() === undefined
    ? 0
    : Number(head.prepare(`SELECT value FROM meta WHERE key = 'schema'`).get()?.value ?? 0);

const COMPRESSED = 'unzstd(data) IS NOT NULL';
/** Rows of the first schema have a checksum apart from their data, which is verified when they are read. */
const COMPRESSED_OR_OLD = `crc IS NOT NULL OR ${COMPRESSED}`;
const HAS_LABELS = 'json_valid(CAST(labels AS TEXT))';

export const HEAD_CHECKS: RowChecks = {
  active: COMPRESSED,
  ended: COMPRESSED,
  wal: COMPRESSED_OR_OLD,
  tomb: 'json_valid(matchers)',
  exemplar: HAS_LABELS,
  series: HAS_LABELS,
};
export const BLOCK_CHECKS: RowChecks = { page: COMPRESSED_OR_OLD };

const BLOCK = `
CREATE TABLE IF NOT EXISTS page   (block INT, page INT, first_ref INT, n INT, crc INT, data BLOB, PRIMARY KEY (block, page));
CREATE TABLE IF NOT EXISTS bindex (block INT, part INT, first_ref INT, n INT, data BLOB, PRIMARY KEY (block, part));
`;

/** The first schema had a row for each series. */
const takeOverSeries = (head: DatabaseSync): void => {
  if (head.prepare(`SELECT 1 FROM sqlite_schema WHERE name = 'series'`).get() === undefined) return;
  const read = head.prepare('SELECT ref, target, kind, labels FROM series WHERE last_ms IS ? ORDER BY ref');
  const ends = head.prepare('SELECT DISTINCT last_ms FROM series').all();
  for (const { last_ms: last } of ends) {
    const series = read.all(last ?? null).map(rowToSeries);
    if (last === null) addSeries(head, series);
    else addEnded(head, series, Number(last));
  }
  head.exec('DROP TABLE series');
};

/** A file is locked for a moment when a thread is the first or the last to use it, so waiting comes first. */
const PRAGMAS =
  'PRAGMA busy_timeout=5000; PRAGMA page_size=4096; PRAGMA journal_mode=wal; PRAGMA synchronous=full; PRAGMA journal_size_limit=8388608;';

/** Checkpoints the schema before data is accepted: a schema that is only in the WAL is lost if the WAL is torn. */
export const prepare = (db: DatabaseSync, kind: 'head' | 'block'): void => {
  db.exec(PRAGMAS);
  db.exec('BEGIN IMMEDIATE');
  db.exec(
    kind === 'head' ? `${HEAD_TABLES} INSERT OR REPLACE INTO meta VALUES ('schema', ${HEAD_SCHEMA})` : BLOCK,
  );
  if (kind === 'head') takeOverSeries(db);
  db.exec('COMMIT');
  db.exec('PRAGMA wal_checkpoint(truncate)');
};
