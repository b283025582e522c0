import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setImmediate as nextTurn } from 'node:timers/promises';

import { SampleColumns } from '#lib/model/series/points.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { removeDatabase } from '#lib/storage/sqlite/repair.ts';

import { decodePage, encodePage, MAX_PAGE_SAMPLES, PAGE_SERIES } from '../tsdb/page.ts';
import { thinned, TIER_WINDOWS_MS } from '../tsdb/thinning.ts';
import { inOne, openBlockFile } from './block-file.ts';
import type { BlockFile } from './block-file.ts';
import { importedFile } from './imported-block.ts';
import { listedFiles, pageOfRow } from './rows.ts';

/** What the blocks of each level are merged into. Blocks of the last level are as long as they get. */
const WINDOWS_MS: readonly Ms[] = [7_200_000, 86_400_000];

interface StoredBlock {
  readonly id: number;
  readonly file: string;
  readonly level: number;
  readonly minMs: Ms;
  readonly maxMs: Ms;
}

const rowToBlock = (row: Readonly<Record<string, unknown>>): StoredBlock => ({
  id: Number(row.id),
  file: String(row.file),
  level: Number(row.level),
  minMs: Number(row.min_ms),
  maxMs: Number(row.max_ms),
});

/** The oldest blocks of one level and window, once later blocks show that the window is complete; null: none. */
const dueForMerge = (head: DatabaseSync): readonly StoredBlock[] | null => {
  const newest = Number(head.prepare('SELECT max(min_ms) AS newest FROM block').get()?.newest ?? 0);
  for (const [level, windowMs] of WINDOWS_MS.entries()) {
    const complete = Math.floor(newest / windowMs) * windowMs;
    const blocks = head
      .prepare('SELECT * FROM block WHERE level = ? AND min_ms < ? ORDER BY min_ms, id')
      .all(level, complete)
      .map(rowToBlock);
    const windowOf = ({ minMs }: StoredBlock): number => Math.floor(minMs / windowMs);
    const [first] = blocks;
    if (first !== undefined) return blocks.filter((block) => windowOf(block) === windowOf(first));
  }
  return null;
};

/** The series of a block in ascending order. */
function* seriesOf(db: DatabaseSync, block: number): Generator<readonly [number, SampleColumns], void> {
  const read = db.prepare('SELECT crc, data FROM page WHERE block = ? AND page = ?');
  const pages = db.prepare('SELECT page FROM page WHERE block = ? ORDER BY first_ref').all(block);
  for (const { page } of pages) yield* decodePage(pageOfRow(read.get(block, Number(page))));
}

/** The samples of each series in all sources together, oldest source first. */
function* joinSeries(
  sources: readonly Iterator<readonly [number, SampleColumns], void>[],
): Generator<readonly [number, SampleColumns], void> {
  const next = sources.map((source) => source.next());
  for (;;) {
    const ref = Math.min(...next.map(({ value }) => value?.[0] ?? Number.POSITIVE_INFINITY));
    if (ref === Number.POSITIVE_INFINITY) return;
    const joined = new SampleColumns();
    for (const [i, source] of sources.entries()) {
      const value = next[i]?.value;
      if (value?.[0] !== ref) continue;
      joined.append(value[1]);
      next[i] = source.next();
    }
    yield [ref, joined];
  }
}

/** Collects series into pages of a block. */
const createPages = (target: BlockFile) => {
  const refs: number[] = [];
  let page: { readonly ref: number; readonly samples: SampleColumns }[] = [];
  let [pending, count] = [0, 0];
  const flush = (): void => {
    if (page.length > 0) target.add(encodePage(page));
    [page, pending] = [[], 0];
  };
  return {
    /** @returns whether a page was written */
    add: (ref: number, samples: SampleColumns): boolean => {
      refs.push(ref);
      page.push({ ref, samples });
      pending += samples.length;
      count += samples.length;
      const isFull = page.length >= PAGE_SERIES || pending >= MAX_PAGE_SAMPLES;
      if (isFull) flush();
      return isFull;
    },
    finish: () => {
      flush();
      return { bytes: target.finish(refs), samples: count };
    },
  };
};

interface MergedBlock {
  readonly id: number;
  readonly file: string;
  readonly tier: number;
  readonly bytes: number;
  readonly samples: number;
}

const newestOf = (blocks: readonly StoredBlock[]): number => Math.max(...blocks.map(({ id }) => id));
const mergedFileOf = (blocks: readonly StoredBlock[], tier: number): string =>
  `blk-${blocks[0]?.minMs ?? 0}-${Math.abs(newestOf(blocks))}${tier === 0 ? '' : `-${tier}`}.db`;

/**
 * Writes the samples of blocks to a new file, and thinned to others.
 * @param tiers 0: all samples; the others are places in `TIER_WINDOWS_MS`
 */
const writeMerged = async (
  folder: string,
  blocks: readonly StoredBlock[],
  tiers: readonly number[],
): Promise<MergedBlock[]> => {
  const newest = newestOf(blocks);
  const names = new Set(blocks.map((block) => block.file));
  const open = new Map(
    [...names].map((name) => [
      name,
      new DatabaseSync(path.join(folder, name), { readOnly: true, timeout: 5000 }),
    ]),
  );
  const targets: BlockFile[] = [];
  try {
    const outputs = tiers.map((tier) => {
      // Negative, because journal records and the blocks that replace them have the other numbers.
      const id = tier === 0 ? newest : -(Math.abs(newest) * TIER_WINDOWS_MS.length + tier);
      const file = mergedFileOf(blocks, tier);
      const target = openBlockFile(path.join(folder, file), id);
      targets.push(target);
      return { id, file, tier, pages: createPages(target) };
    });
    const sources = blocks.flatMap((block) => {
      const db = open.get(block.file);
      return db === undefined ? [] : [seriesOf(db, block.id)];
    });
    for (const [ref, samples] of joinSeries(sources)) {
      let isPageWritten = false;
      for (const { tier, pages } of outputs) {
        const kept = tier === 0 ? samples : thinned(samples, TIER_WINDOWS_MS[tier] ?? 0);
        isPageWritten = pages.add(ref, kept) || isPageWritten;
      }
      if (isPageWritten) await nextTurn(); // lets commits run
    }
    return outputs.map(({ id, file, tier, pages }) => ({ id, file, tier, ...pages.finish() }));
  } finally {
    for (const target of targets) target.close();
    for (const db of open.values()) db.close();
  }
};

const replaceBlocks = (
  head: DatabaseSync,
  blocks: readonly StoredBlock[],
  merged: readonly MergedBlock[],
  level: number,
): void =>
  inOne(head, () => {
    const remove = head.prepare('DELETE FROM block WHERE id = ?');
    if (blocks.some(({ id }) => remove.run(id).changes === 0))
      throw new Error('a block was deleted while it was merged');
    // After a crash, the thinned blocks of the interrupted merge are registered already.
    const insert = head.prepare(
      'INSERT OR REPLACE INTO block (id, file, level, tier, min_ms, max_ms, samples, bytes, state) VALUES (?, ?, ?, ?, ?, ?, ?, ?, 1)',
    );
    const lastMs = Math.max(...blocks.map(({ maxMs }) => maxMs));
    for (const { id, file, tier, samples, bytes } of merged)
      insert.run(id, file, level, tier, blocks[0]?.minMs ?? 0, lastMs, samples, bytes);
  });

/**
 * Merges the blocks of a window that is complete into one: half an hour each into two hours, and those into a day.
 * Longer pages take less space, and long queries read fewer of them. A day also gets blocks with thinned samples, which
 * are kept longer.
 * @param inTurn runs work while no new block is between its file and its registration
 * @returns whether there was anything to merge
 */
export const mergeNext = async (
  folder: string,
  head: DatabaseSync,
  inTurn: (work: () => Promise<void>) => Promise<void>,
): Promise<boolean> => {
  const blocks = dueForMerge(head);
  const [first] = blocks ?? [];
  if (blocks === null || first === undefined) return false;
  await mergeBlocks(folder, head, inTurn, blocks, first.level + 1);
  return true;
};

/** Merges the imported blocks of the day that `at` is in, if there are at least `least` of them. */
export const mergeImported = async (
  folder: string,
  head: DatabaseSync,
  inTurn: (work: () => Promise<void>) => Promise<void>,
  { at, now, least }: { readonly at: Ms; readonly now: Ms; readonly least: number },
): Promise<void> => {
  const blocks = head
    .prepare('SELECT * FROM block WHERE file = ? AND level < ? ORDER BY min_ms, id')
    .all(importedFile(at), WINDOWS_MS.length)
    .map(rowToBlock);
  const isOver = Math.floor(at / DAY_MS) < Math.floor(now / DAY_MS);
  if (blocks.length >= least) await mergeBlocks(folder, head, inTurn, blocks, isOver ? WINDOWS_MS.length : 1);
};

/** Replaces blocks with one of this level. */
const mergeBlocks = async (
  folder: string,
  head: DatabaseSync,
  inTurn: (work: () => Promise<void>) => Promise<void>,
  blocks: readonly StoredBlock[],
  level: number,
): Promise<void> => {
  const ids = blocks.map(({ id }) => id);
  const raise = head.prepare('UPDATE block SET level = ? WHERE id = ?');
  const raiseAll = (): void => inOne(head, () => ids.forEach((id) => raise.run(level, id)));
  const isDay = level === WINDOWS_MS.length;
  if (blocks.length === 1 && !isDay) {
    raiseAll();
    return;
  }
  const tiers = isDay ? [...TIER_WINDOWS_MS.keys()] : [0];
  const sources = blocks.map(({ file }) => file);
  try {
    replaceBlocks(head, blocks, await writeMerged(folder, blocks, tiers), level);
  } catch (cause) {
    const isWhole = sources.every((file) => existsSync(path.join(folder, file)));
    if (isUnavailable(cause) && isWhole) throw cause; // the disk is full or busy
    raiseAll(); // one is damaged or gone: the others stay readable where they are
  } finally {
    // Either the sources or the results are now copies.
    const involved = new Set([...sources, ...tiers.map((tier) => mergedFileOf(blocks, tier))]);
    await inTurn(async () => {
      for (const file of involved.difference(listedFiles(head))) removeDatabase(path.join(folder, file));
    });
  }
};
