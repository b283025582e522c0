import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setImmediate as nextTurn } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

import { decodePage, encodePage } from '../tsdb/page.ts';
import { decodeRefs, encodeRefs } from '../tsdb/refs.ts';
import { compileTombs, remaining } from '../tsdb/tomb.ts';
import type { Tomb } from '../tsdb/tomb.ts';
import { bytesOf, pageOfRow, pageStartsOf, pagesWith, prepareTombs } from './rows.ts';
import { allSeries } from './series.ts';

type Spans = ReadonlyMap<number, readonly Pick<Tomb, 'from' | 'to'>[]>;

/** The deleted times of each series that has any. */
const deletedSeries = async (head: DatabaseSync, tombs: readonly Tomb[]): Promise<Spans> => {
  const deletedOf = compileTombs(tombs);
  const found = new Map<number, readonly Pick<Tomb, 'from' | 'to'>[]>();
  for (const part of allSeries(head)) {
    for (const { ref, labels } of part) {
      const deleted = deletedOf(labels);
      if (deleted !== null) found.set(ref, deleted);
    }
    await nextTurn();
  }
  return found;
};

/** Writes the pages of a block without the deleted samples. @returns how many those are */
const cleanBlock = async (db: DatabaseSync, block: number, deleted: Spans): Promise<number> => {
  const wanted = [...deleted.keys()].sort((a, b) => a - b);
  const read = db.prepare('SELECT crc, data FROM page WHERE block = ? AND page = ?');
  const write = db.prepare('UPDATE page SET n = ?, crc = ?, data = ? WHERE block = ? AND page = ?');
  const gone = new Set<number>();
  let count = 0;
  for (const [page] of pagesWith(pageStartsOf(db, block), wanted)) {
    await nextTurn();
    const row = read.get(block, page);
    const before = count;
    const left = [...decodePage(pageOfRow(row))].flatMap(([ref, samples]) => {
      const kept = remaining(samples, deleted.get(ref) ?? []);
      count += samples.length - kept.length;
      if (kept.length === 0) gone.add(ref);
      return kept.length === 0 ? [] : [{ ref, samples: kept }];
    });
    if (count === before) continue;
    const { count: series, crc, data } = encodePage(left);
    write.run(series, crc, data, block, page);
  }
  const index = db.prepare('SELECT data FROM bindex WHERE block = ? AND part = 0').get(block);
  if (gone.size > 0 && index !== undefined) {
    const refs = [...decodeRefs(bytesOf(index.data))].filter((ref) => !gone.has(ref));
    db.prepare('UPDATE bindex SET n = ?, data = ? WHERE block = ? AND part = 0').run(
      refs.length,
      encodeRefs(refs),
      block,
    );
  }
  return count;
};

/**
 * Removes deleted samples from the blocks. Their space is used again by later blocks of the same day.
 * @param alone runs work while nothing else writes to a block's file
 * @param memoryFrom the oldest time in memory: what was deleted since then must stay known
 */
export const removeDeleted = async (
  folder: string,
  head: DatabaseSync,
  alone: (file: string, work: () => Promise<void>) => Promise<void>,
  memoryFrom: Ms,
): Promise<void> => {
  const tombs = prepareTombs(head)();
  if (tombs.length === 0) return;
  const deleted = await deletedSeries(head, tombs);
  const blocks = head.prepare('SELECT id, file, min_ms, max_ms FROM block ORDER BY id').all();
  for (const { id, file, min_ms, max_ms } of blocks) {
    if (!tombs.some(({ from, to }) => from <= Number(max_ms) && to >= Number(min_ms))) continue;
    await alone(String(file), async () => {
      const exists = head.prepare('SELECT 1 FROM block WHERE id = ?').get(Number(id)) !== undefined;
      if (!exists) return; // too old in the meantime
      const db = new DatabaseSync(path.join(folder, String(file)));
      try {
        db.exec('PRAGMA busy_timeout=5000; PRAGMA synchronous=full');
        const count = await cleanBlock(db, Number(id), deleted);
        head.prepare('UPDATE block SET samples = samples - ? WHERE id = ?').run(count, Number(id));
      } finally {
        db.close();
      }
    });
  }
  for (const { id, to } of tombs) if (to < memoryFrom) head.prepare('DELETE FROM tomb WHERE id = ?').run(id);
};
