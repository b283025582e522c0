import { existsSync, readdirSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';

import type { Ms } from '#lib/model/time.ts';
import { isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { reportDamage } from '#lib/runtime/troubles.ts';
import { BLOCK_FILE } from '#lib/storage/contents.ts';
import { openForReading, withDatabase } from '#lib/storage/sqlite/reading.ts';

import { decodePage } from '../tsdb/page.ts';
import { inOne } from './block-file.ts';
import { isImported } from './imported-block.ts';
import { listedFiles, pageOfRow } from './rows.ts';
import { nextNumbers, reserveNumbers } from './series.ts';

/** A block as its pages describe it. */
interface FoundBlock {
  readonly id: number;
  readonly file: string;
  readonly minMs: Ms;
  readonly maxMs: Ms;
  readonly samples: number;
  readonly bytes: number;
  /** In ascending order. */
  readonly refs: readonly number[];
}

/** The names of the block files in a folder. */
export const blockFilesIn = (folder: string): string[] =>
  existsSync(folder) ? readdirSync(folder).filter((name) => BLOCK_FILE.test(name)) : [];

const describe = (db: DatabaseSync, file: string, id: number): FoundBlock => {
  const found = {
    id,
    file,
    minMs: Infinity,
    maxMs: -Infinity,
    samples: 0,
    bytes: 0,
    refs: new Array<number>(),
  };
  const pages = db.prepare('SELECT crc, data FROM page WHERE block = ? ORDER BY page');
  for (const row of pages.iterate(id)) {
    const page = pageOfRow(row);
    found.bytes += page.data.length;
    for (const [ref, samples] of decodePage(page)) {
      found.refs.push(ref);
      found.samples += samples.length;
      for (const at of samples.points.instants) {
        found.minMs = Math.min(found.minMs, at);
        found.maxMs = Math.max(found.maxMs, at);
      }
    }
  }
  return found;
};

/** Reads some blocks of a file. @throws Error if one is damaged */
export const blocksIn = (db: DatabaseSync, file: string, isWanted: (id: number) => boolean): FoundBlock[] =>
  db.prepare('SELECT 1 FROM sqlite_schema').get() === undefined
    ? []
    : db
        .prepare('SELECT DISTINCT block FROM page')
        .all()
        .flatMap(({ block }) => (isWanted(Number(block)) ? describe(db, file, Number(block)) : []))
        .filter(({ samples }) => samples > 0);

/** A file is `blk-<time>`, after merging `blk-<time>-<id>`, and with thinned samples `blk-<time>-<id>-<tier>`. */
const rankOf = (
  file: string,
  files: readonly string[],
): { readonly level: number; readonly tier: number } => {
  const name = path.basename(file, '.db');
  const [, , id, tier] = name.split('-');
  const isDay = tier !== undefined || files.includes(`${name}-1.db`);
  return { level: id === undefined ? 0 : isDay ? 2 : 1, tier: Number(tier ?? 0) };
};

/** Whether all samples of a block are also elsewhere, as after a crash while it was sealed or merged. */
const isDuplicate = (head: DatabaseSync, { id, minMs, maxMs, samples }: FoundBlock): boolean => {
  if (isImported(id)) return head.prepare('SELECT 1 FROM block WHERE id = ?').get(id) !== undefined;
  const inJournal =
    'EXISTS (SELECT 1 FROM wal WHERE seq = :id) AND NOT EXISTS (SELECT 1 FROM block WHERE id >= :id)';
  const inMerged = `EXISTS (SELECT 1 FROM block WHERE tier = 0 AND level > 0 AND id >= :id
    AND min_ms <= :minMs AND max_ms >= :maxMs AND samples >= :samples)`;
  const inParts = `EXISTS (SELECT 1 FROM block WHERE id = :id) AND :samples = (SELECT sum(samples) FROM block
    WHERE tier = 0 AND id <= :id AND min_ms >= :minMs - 1 AND max_ms <= :maxMs + 1)`;
  const select = head.prepare(`SELECT 1 WHERE :id > 0 AND (${inJournal} OR ${inMerged} OR ${inParts})`);
  return select.get({ id, minMs, maxMs, samples }) !== undefined;
};

/** @returns false if another block has its number */
const register = (head: DatabaseSync, { refs, ...block }: FoundBlock, files: readonly string[]): boolean => {
  reserveNumbers(head, { ref: (refs.at(-1) ?? 0) + 1, clock: 0 });
  const insert = head.prepare(
    'INSERT OR IGNORE INTO block VALUES (:id, :file, :level, :tier, :minMs, :maxMs, :samples, :bytes, 1)',
  );
  return insert.run({ ...block, ...rankOf(block.file, files) }).changes > 0;
};

const UNNAMED =
  'It has lost the labels of older samples, and there is no copy. Their blocks are kept, but queries can’t find them until the earlier head.db is put back.';

/**
 * Makes the list of blocks match the files, of which it changes none: blocks that it lacks are registered again.
 * @returns the files that still aren't listed: `duplicates` have nothing of their own; `unusable` ones are damaged,
 *   or from another data folder
 */
export const registerBlocks = (
  folder: string,
  head: DatabaseSync,
): Readonly<Record<'duplicates' | 'unusable', readonly string[]>> => {
  const files = blockFilesIn(folder);
  const listed = listedFiles(head);
  const isListed = head.prepare('SELECT 1 FROM block WHERE id = ? AND file = ?');
  const unusable = new Set<string>();
  const unread = new Set<string>();
  const found = files
    .filter((file) => !listed.has(file) || rankOf(file, []).level === 0) // only those have several blocks
    .flatMap((file) => {
      try {
        return withDatabase(openForReading(path.join(folder, file)), (db) =>
          blocksIn(db, file, (id) => isListed.get(id, file) === undefined),
        );
      } catch (cause) {
        (isUnavailable(cause) ? unread : unusable).add(file);
        return [];
      }
    });
  const named = nextNumbers(head).ref;
  if (found.some(({ refs }) => (refs.at(-1) ?? 0) >= named))
    reportDamage(path.join(folder, 'head.db'), UNNAMED);
  inOne(head, () => {
    for (const file of listed.difference(new Set(files)))
      head.prepare('DELETE FROM block WHERE file = ?').run(file);
    // Merged blocks come before their parts.
    for (const block of found.toSorted((a, b) => b.samples - a.samples))
      if (!isDuplicate(head, block) && !register(head, block, files)) unusable.add(block.file);
  });
  const left = new Set(files).difference(listedFiles(head)).difference(unread);
  return { duplicates: [...left.difference(unusable)], unusable: [...left.intersection(unusable)] };
};
