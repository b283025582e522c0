import { existsSync } from 'node:fs';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import type { StatementSync } from 'node:sqlite';
import { zstdDecompressSync } from 'node:zlib';

import { LRUCache } from 'lru-cache';
import { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import { SampleColumns } from '#lib/model/series/points.ts';
import type { SampleSpan } from '#lib/model/series/points.ts';
import { tooManySamples } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { createDamages } from '#lib/storage/damages.ts';
import { openForReading } from '#lib/storage/sqlite/reading.ts';

import { crc32c } from '../tsdb/crc32c.ts';
import type { StoredExemplar } from '../tsdb/exemplars.ts';
import type { SeriesTest } from '../tsdb/matcher.ts';
import { openPage } from '../tsdb/page.ts';
import type { OpenPage } from '../tsdb/page.ts';
import type { RefSet } from '../tsdb/ref-set.ts';
import { decodeRefs } from '../tsdb/refs.ts';
import type { SeriesInfo, StoredSeries } from '../tsdb/series-index.ts';
import { heldAtSteps, TIER_WINDOWS_MS } from '../tsdb/thinning.ts';
import type { Tomb } from '../tsdb/tomb.ts';
import { prepareEndedLabels } from './ended-labels.ts';
import { prepareEnded } from './ended-series.ts';
import { isImported } from './imported-block.ts';
import { createReadCache } from './read-cache.ts';
import {
  bytesOf,
  LabelsSchema,
  listedFiles,
  pageOfRow,
  pageStartsOf,
  pagesWith,
  prepareTombs,
} from './rows.ts';
import type { PageStarts } from './rows.ts';
import { POSITION } from './schema.ts';
import { activeSeries, nextNumbers } from './series.ts';

/** What is needed at startup: the series that may continue, and the journal since the last sealed block. */
export interface Recovered {
  readonly series: readonly StoredSeries[];
  /** The first series reference and the first clock that were never used. */
  readonly next: { readonly ref: number; readonly clock: number };
  /** Oldest first; `data` is null if the record is damaged. */
  readonly records: readonly { readonly seq: number; readonly data: Uint8Array | null }[];
  /** Oldest first. */
  readonly exemplars: readonly StoredExemplar[];
  /** The highest number of any record or block. */
  readonly lastSeq: number;
}

export interface BlockStatus {
  readonly id: number;
  /** How often it was merged. */
  readonly level: number;
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  readonly samples: number;
  readonly series: number;
}

/** Read access to the sample store, for any thread. */
export interface SampleReader {
  recover(): Recovered;
  /** Series that ended at or after `from` and are no longer in memory. Yields null where the task can be paused. */
  ended(from: Ms, test: SeriesTest): Generator<SeriesInfo | null, void>;
  /** The values of a label in all series that have ended; null: the names of their labels. */
  endedLabels(label: string | null): Task<ReadonlySet<string>>;
  /**
   * The samples of sealed blocks that overlap a span, by series. Yields where the task can be paused.
   * @param damaged called for each page that is skipped because it can't be read
   * @param most the maximum number of samples; exceeding it throws the same error as Prometheus
   */
  samples(
    refs: Iterable<number>,
    span: SampleSpan,
    damaged: (warning: string) => void,
    most?: number,
  ): Generator<null, ReadonlyMap<number, SampleColumns>>;
  /** The blocks that queries read, oldest first. */
  blocks(): BlockStatus[];
  /** The newest timestamp of the sealed blocks that overlap a range; null: there is none. */
  sealedUntil(from: Ms, to: Ms): Ms | null;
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
/** SQLite parameters must be safe integers. */
const sqlMs = (at: Ms): number =>
  Math.round(Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, at)));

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

interface Block {
  /** @throws Error if its file can't be opened */
  readonly db: () => DatabaseSync;
  readonly file: string;
  readonly id: number;
  /** How far its samples are thinned: a place in `TIER_WINDOWS_MS`. */
  readonly tier: number;
  /** Differs from block to block, and after samples were deleted. */
  readonly version: string;
}

const DAY_MS = 86_400_000;
/** The warning of a query that read thinned samples, by tier. */
const THINNED = TIER_WINDOWS_MS.map(
  (windowMs) =>
    `older samples are thinned to ${windowMs / 60_000} minutes: use ranges of at least twice that, and don’t rely on averages`,
);

/** Thinned blocks are only read where the better ones of their day are gone. */
const bestOf = <T extends { readonly tier: number; readonly day: string }>(blocks: readonly T[]): T[] => {
  const best = new Map<string, number>();
  for (const { tier, day } of blocks) best.set(day, Math.min(tier, best.get(day) ?? tier));
  return blocks.filter(({ tier, day }) => tier === best.get(day));
};

const LOCKED_MS = 5000;
/** Of 12 bytes each. A long query reads hundreds of blocks for each batch of series. */
const KNOWN_PAGES = 1_000_000;

const isAllWanted = (
  { isRising, points: { instants } }: SampleColumns,
  { from, to, steps }: SampleSpan,
): boolean => steps === null && isRising && (instants[0] ?? from) >= from && (instants.at(-1) ?? to) <= to;

/**
 * Adds a page's samples of the requested series.
 * @returns the number of samples read
 */
const addPage = (
  page: OpenPage,
  wanted: readonly number[],
  found: Map<number, SampleColumns>,
  span: SampleSpan,
  tier: number,
): number => {
  let [read, index] = [0, 0];
  for (const ref of wanted) {
    index = page.refs.indexOf(ref, Math.max(0, index));
    if (index < 0) continue;
    const samples = page.read(index);
    const columns = found.get(ref);
    if (columns?.length === 0 && tier === 0 && isAllWanted(samples, span)) found.set(ref, samples);
    else columns?.append(tier === 0 ? samples : heldAtSteps(samples, TIER_WINDOWS_MS[tier] ?? 0, span), span);
    read += samples.length;
  }
  return read;
};

/** Queries read the same blocks again and again, so it remembers where their pages start. */
const createPageStarts = () => {
  const known = new LRUCache<string, PageStarts>({
    max: 1024,
    maxSize: KNOWN_PAGES,
    sizeCalculation: ({ pages }) => pages.length + 1,
  });
  return ({ db, file, id }: Block): PageStarts => {
    const key = `${file} ${id}`;
    const starts = known.get(key) ?? pageStartsOf(db(), id);
    known.set(key, starts);
    return starts;
  };
};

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

/** @returns nothing if the block is removed in this moment, or can't be read */
const statusOf = (head: DatabaseSync, { db, id }: Block): BlockStatus[] => {
  const row = head.prepare('SELECT level, min_ms, max_ms, samples FROM block WHERE id = ?').get(id);
  if (row === undefined) return [];
  const [firstAt, lastAt] = [Number(row.min_ms), Number(row.max_ms)];
  try {
    const series = Number(db().prepare('SELECT n FROM bindex WHERE block = ?').get(id)?.n ?? 0);
    return [{ id, level: Number(row.level), firstAt, lastAt, samples: Number(row.samples), series }];
  } catch {
    return []; // queries report it
  }
};

/** @param place where `head.db` is, or its stand-in */
export const openSampleReader = (folder: string, place = path.join(folder, 'head.db')): SampleReader => {
  const head = new DatabaseSync(place, { readOnly: true, timeout: LOCKED_MS });
  const damages = createDamages('samples');
  /** @returns the reason. A file that was just merged or has expired is no damage, and neither is a busy machine */
  const failed = (file: string, cause: unknown): string => {
    const full = path.join(folder, file);
    if (existsSync(full) ? !isUnavailable(cause) : listedFiles(head).has(file))
      damages.add(full, messageOf(cause));
    return messageOf(cause);
  };
  /**
   * The blocks that overlap a range, oldest first. Files that a merge may delete are opened up front, and then stay
   * readable. Thinned ones are opened when they are read: there are hundreds, and their pages may be cached.
   */
  const openBlocks = (
    from: Ms,
    to: Ms,
    damaged: (warning: string) => void,
  ): { readonly blocks: readonly Block[]; close(): void } => {
    const open = new Map<string, DatabaseSync | null>();
    const fileOf = (name: string): DatabaseSync | null => {
      try {
        return openForReading(path.join(folder, name));
      } catch (cause) {
        damaged(`${name} can’t be read: ${failed(name, cause)}`);
        return null;
      }
    };
    const onDemand = (name: string) => (): DatabaseSync => {
      const db = open.get(name) ?? openForReading(path.join(folder, name));
      open.set(name, db);
      return db;
    };
    const rows = head
      .prepare(
        'SELECT id, file, tier, min_ms, samples FROM block WHERE max_ms >= ? AND min_ms <= ? ORDER BY min_ms',
      )
      .all(sqlMs(from), sqlMs(to))
      .map((row) => ({
        id: Number(row.id),
        file: String(row.file),
        tier: Number(row.tier),
        version: `${String(row.file)} ${Number(row.id)} ${Number(row.samples)}`,
        // Imported blocks have other samples than our own of that day.
        day: `${Math.floor(Number(row.min_ms) / DAY_MS)} ${isImported(Number(row.id))}`,
      }));
    const blocks = bestOf(rows).flatMap(({ id, file, tier, version }) => {
      if (tier > 0) return [{ db: onDemand(file), file, id, tier, version }];
      const known = open.get(file);
      const db = known === undefined ? fileOf(file) : known;
      open.set(file, db);
      return db === null ? [] : [{ db: () => db, file, id, tier, version }];
    });
    return { blocks, close: () => open.forEach((db) => db?.close()) };
  };
  const startsOf = createPageStarts();
  /** Reads from a block. @returns null if its file can't be read */
  const readable = <T>({ id, file }: Block, damaged: (warning: string) => void, read: () => T): T | null => {
    try {
      return read();
    } catch (cause) {
      damaged(`block ${id} can’t be read: ${failed(file, cause)}`);
      return null;
    }
  };
  const ended = prepareEnded(head);
  const cachedPage = createReadCache<OpenPage>(({ bytes }) => bytes);
  const overlapping = head.prepare('SELECT max(max_ms) AS at FROM block WHERE max_ms >= ? AND min_ms <= ?');
  return {
    recover: () => recover(head),
    ended: (from, test) => ended(sqlMs(from), test),
    endedLabels: prepareEndedLabels(head),
    *samples(refs, span, damaged, most = Number.POSITIVE_INFINITY) {
      const wanted = [...refs].sort((a, b) => a - b);
      const found = new Map(wanted.map((ref) => [ref, new SampleColumns()]));
      const { blocks, close } = openBlocks(span.from, span.to, damaged);
      let read = 0;
      try {
        for (const each of blocks) {
          const { db, id, tier } = each;
          if (tier > 0) damaged(THINNED[tier] ?? '');
          let pageData: StatementSync | undefined;
          for (const [page, own] of readable(each, damaged, () => pagesWith(startsOf(each), wanted)) ?? []) {
            try {
              const open = cachedPage(`${each.version} ${page}`, () => {
                pageData ??= db().prepare('SELECT crc, data FROM page WHERE block = ? AND page = ?');
                return openPage(pageOfRow(pageData.get(id, page)));
              });
              read += addPage(open, own, found, span, tier);
            } catch (cause) {
              damaged(`page ${page} of block ${id} is damaged: ${failed(each.file, cause)}`);
            }
            if (read > most) throw tooManySamples();
            yield null;
          }
        }
      } finally {
        close();
      }
      return found;
    },
    blocks: () => {
      const { blocks, close } = openBlocks(
        Number.NEGATIVE_INFINITY,
        Number.POSITIVE_INFINITY,
        () => undefined,
      );
      try {
        return blocks.flatMap((block) => statusOf(head, block));
      } finally {
        close();
      }
    },
    sealedUntil: (from, to) => {
      const at = overlapping.get(sqlMs(from), sqlMs(to))?.at ?? null;
      return at === null ? null : Number(at);
    },
    *mark(from, to, held) {
      const ignored = (): void => undefined; // queries over these samples report it
      const { blocks, close } = openBlocks(from, to, ignored);
      try {
        for (const each of blocks) {
          const { db, id } = each;
          const refs = readable(each, ignored, () => {
            const row = db().prepare('SELECT data FROM bindex WHERE block = ? AND part = 0').get(id);
            return row === undefined ? [] : decodeRefs(bytesOf(row.data));
          });
          for (const ref of refs ?? []) held.add(ref);
          yield null;
        }
      } finally {
        close();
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
