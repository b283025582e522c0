import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { zstdDecompressSync } from 'node:zlib';

import { z } from 'zod';

import { crc32c } from '#lib/model/crc32c.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { StoredExemplar } from '../tsdb/exemplars.ts';
import type { SeriesTest } from '../tsdb/matcher.ts';
import type { RefSet } from '../tsdb/ref-set.ts';
import { decodeRefs } from '../tsdb/refs.ts';
import type { SeriesParts, StoredSeries } from '../tsdb/series-index.ts';
import type { Tomb } from '../tsdb/tomb.ts';
import { BlockCursor, createBlockCaches } from './block-cursor.ts';
import type { Warn } from './block-cursor.ts';
import { BlockGone, createBlockList } from './block-list.ts';
import type { Block } from './block-list.ts';
import { prepareEndedLabels } from './ended-labels.ts';
import { prepareEnded } from './ended-series.ts';
import { bytesOf, LabelsSchema, prepareTombs, sqlMs } from './rows.ts';
import { POSITION } from './schema.ts';
import { activeSeries, nextNumbers } from './series.ts';

/** What is needed at startup: the series that may continue, and the journal since the last sealed block. */
export interface Recovered {
  /** In parts, which can be read once. */
  readonly series: Iterable<readonly StoredSeries[]>;
  /** The first series reference and the first clock that were never used. */
  readonly next: { readonly ref: number; readonly clock: number };
  /** Oldest first; `data` is null if the record is damaged. */
  readonly records: readonly { readonly seq: number; readonly data: Uint8Array | null }[];
  /** Oldest first. */
  readonly exemplars: readonly StoredExemplar[];
  /** The highest number of any record or block. */
  readonly lastSeq: number;
}

export interface BlockStatus extends Omit<Block, 'file' | 'tier'> {
  readonly series: number;
}

/** Read access to the sample store, for any thread. */
export interface SampleReader {
  recover(): Recovered;
  /** Series that ended at or after `from` and are no longer in memory. */
  ended(from: Ms, test: SeriesTest): SeriesParts;
  /** The values of a label in all series that have ended; null: the names of their labels. */
  endedLabels(label: string | null): Task<ReadonlySet<string>>;
  /** A cursor for each block that overlaps a range, oldest first. The caller closes them. */
  cursors(from: Ms, to: Ms, warn: Warn): BlockCursor[];
  /** The blocks that queries read, oldest first. */
  blocks(): BlockStatus[];
  /** Adds every series in the sealed blocks of a range to `held`. Yields after each block. */
  mark(from: Ms, to: Ms, held: RefSet): Generator<null, void>;
  /** The oldest timestamp of any sealed block; null: there is none. */
  firstAt(): Ms | null;
  /** What was deleted, but may still be in blocks or in memory. */
  tombs(): readonly Tomb[];
  /** The positions of the destinations of `remote_write`, by name. */
  positions(): ReadonlyMap<string, string>;
  close(): void;
}

const exemplarLabels = z.object({ series: LabelsSchema, labels: LabelsSchema, hasOwnTime: z.boolean() });
const rowToExemplar = (row: Readonly<Record<string, unknown>>): StoredExemplar => ({
  ...exemplarLabels.parse(JSON.parse(Buffer.from(bytesOf(row.labels)).toString())),
  at: Number(row.at_ms),
  value: row.value === null ? Number.NaN : Number(row.value), // SQLite stores NaN as NULL
});

/** @returns null if the record is damaged */
const dataOfRecord = ({ data, crc }: Readonly<Record<string, unknown>>): Uint8Array | null => {
  const bytes = bytesOf(data);
  if (crc !== null) return crc32c(bytes) === Number(crc) ? bytes : null; // written by an earlier version
  try {
    return zstdDecompressSync(bytes);
  } catch {
    return null;
  }
};

const refsIn = (data: unknown): Iterable<number> => (data === undefined ? [] : decodeRefs(bytesOf(data)));

const LOCKED_MS = 5000;

const recover = (head: DatabaseSync): Recovered => {
  const top = (column: string, table: string): number =>
    Number(head.prepare(`SELECT coalesce(max(${column}), -1) AS top FROM ${table}`).get()?.top);
  return {
    series: activeSeries(head),
    next: nextNumbers(head),
    records: head
      .prepare('SELECT seq, data, crc FROM wal ORDER BY seq')
      .all()
      .map((row) => ({
        seq: Number(row.seq),
        // One after another, so that they share memory.
        get data() {
          return dataOfRecord(row);
        },
      })),
    exemplars: head.prepare('SELECT at_ms, value, labels FROM exemplar ORDER BY id').all().map(rowToExemplar),
    lastSeq: Math.max(0, top('seq', 'wal'), top('id', 'block')),
  };
};

/** @param place where `head.db` is, or its stand-in */
export const openSampleReader = (folder: string, place = path.join(folder, 'head.db')): SampleReader => {
  const head = new DatabaseSync(place, { readOnly: true, timeout: LOCKED_MS });
  const list = createBlockList(folder, head);
  const caches = createBlockCaches();
  const ended = prepareEnded(head);
  /** Reads a block's list of series. @returns null if that fails, which queries over its samples report */
  const fromIndex = <T>(block: Block, column: 'n' | 'data', read: (value: unknown) => T): T | null => {
    try {
      using db = list.open(block);
      const row = db.prepare(`SELECT ${column} FROM bindex WHERE block = ? AND part = 0`).get(block.id);
      return read(row?.[column]);
    } catch (cause) {
      if (!(cause instanceof BlockGone)) list.failed(block, cause);
      return null;
    }
  };
  return {
    recover: () => recover(head),
    ended: (from, test) => ended(sqlMs(from), test),
    endedLabels: prepareEndedLabels(head),
    cursors: (from, to, warn) =>
      list.within(from, to).map((block) => new BlockCursor(block, list, caches, warn)),
    blocks: () =>
      list.within(Number.NEGATIVE_INFINITY, Number.POSITIVE_INFINITY).flatMap((block) => {
        const { id, level, firstAt, lastAt, samples } = block;
        const series = fromIndex(block, 'n', (count) => Number(count ?? 0));
        return series === null ? [] : { id, level, firstAt, lastAt, samples, series };
      }),
    *mark(from, to, held) {
      const done = new Set<string>();
      // A merge may replace blocks in the meantime.
      const left = (): Block[] => list.within(from, to).filter(({ id, file }) => !done.has(`${id} ${file}`));
      for (let blocks = left(); blocks.length > 0; blocks = left())
        for (const block of blocks) {
          done.add(`${block.id} ${block.file}`);
          for (const ref of fromIndex(block, 'data', refsIn) ?? []) held.add(ref);
          yield null;
        }
    },
    firstAt: () => {
      const first = head.prepare('SELECT min(min_ms) AS first FROM block').get()?.first;
      return typeof first === 'number' ? first : null;
    },
    tombs: prepareTombs(head),
    positions: () =>
      new Map(
        head
          .prepare('SELECT key, value FROM meta WHERE substr(key, 1, length(?1)) = ?1')
          .all(POSITION)
          .map((row) => [String(row.key).slice(POSITION.length), String(row.value)]),
      ),
    close: () => head.close(),
  };
};
