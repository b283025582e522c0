import { statSync } from 'node:fs';
import path from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { constants, zstdCompressSync } from 'node:zlib';

import type { Ms } from '#lib/model/time.ts';
import { isCorrupt } from '#lib/runtime/sqlite-errors.ts';
import { takeSnapshot } from '#lib/storage/snapshot.ts';
import { copyDatabaseTo, removeDatabase } from '#lib/storage/sqlite/repair.ts';

import type { StoredExemplar } from '../tsdb/exemplars.ts';
import type { Page } from '../tsdb/page.ts';
import type { StoredSeries } from '../tsdb/series-index.ts';
import type { Tomb } from '../tsdb/tomb.ts';
import { inOne, openBlockFile } from './block-file.ts';
import { removeDeleted } from './cleaning.ts';
import { createImportWriter } from './import-writer.ts';
import type { ImportedBlock } from './imported-block.ts';
import { mergeNext } from './merging.ts';
import { keepIndexCopy, openHead, repairBlockFile } from './opening.ts';
import { POSITION } from './schema.ts';
import { addSeries, endSeries } from './series.ts';

export interface JournalRecord {
  /**
   * An increasing number assigned by the sender. A record that is sent again after a late reply is stored once:
   * replaying its scrapes twice would shift all later samples.
   */
  readonly seq: number;
  /** Series that no earlier record contains. */
  readonly series: readonly StoredSeries[];
  readonly data: Uint8Array;
  /** New exemplars, and how many to keep. */
  readonly exemplars?: { readonly added: readonly StoredExemplar[]; readonly most: number };
}

export interface SealedBlock {
  /**
   * The number of the last journal record that the block replaces. It identifies the block, so that a block that is
   * sent again is stored once.
   */
  readonly throughSeq: number;
  readonly minMs: Ms;
  readonly maxMs: Ms;
  readonly samples: number;
  readonly pages: readonly Page[];
  /** Every series with samples in the block, in ascending order. */
  readonly refs: readonly number[];
}

/** Write access to the sample store. All calls may be repeated. */
export interface SampleWriter {
  /** Commits one record. */
  journal(record: JournalRecord): void;
  /** Commits the block's file, then registers it and deletes the replaced journal records, in one transaction. */
  seal(block: SealedBlock): Promise<void>;
  /** Stores a block with its new series. @throws Error with code `too-large` if all take more than `maxBytes` already */
  addImported(block: ImportedBlock, maxBytes: number | null, now: Ms): Promise<void>;
  /** Merges what was imported for the day that `at` is in. @throws like `addImported`, afterwards */
  mergeImported(at: Ms, maxBytes: number | null, now: Ms): Promise<void>;
  /** Records that series have no samples after `at`. */
  end(refs: readonly number[], at: Ms): void;
  /** Stores how far a destination of `remote_write` has the samples. */
  position(name: string, position: string): void;
  /**
   * Deletes block files that ended before a time, and series that only they contained.
   * @param before the time for each tier: all samples, and those thinned to `TIER_WINDOWS_MS`
   * @param maxBytes the oldest files are also deleted while all are larger than this, but not the newest one, which
   *   holds up to a whole day; null: no limit
   */
  retain(before: readonly Ms[], maxBytes?: number | null): void;
  /** Merges small blocks whose time is over into larger ones. */
  merge(): Promise<void>;
  /** Deletes samples from queries. */
  bury(tomb: Tomb, now: Ms): void;
  /** Removes deleted samples from the blocks. @param memoryFrom the oldest time that is still in memory */
  clean(memoryFrom: Ms): Promise<void>;
  /** Copies the data folder. @returns the name of the copy in `snapshots` */
  snapshot(skipHead: boolean): Promise<string>;
  /** Copies `head.db`, even if its file was deleted. */
  copyTo(file: string): void;
  close(): void;
}

/** The number of pages written before journal records get a turn: a commit must not wait for a whole block. */
const PAGES_AT_ONCE = 64;

const COMPRESSION = {
  params: { [constants.ZSTD_c_compressionLevel]: 1, [constants.ZSTD_c_checksumFlag]: 1 },
};

/** Blocks that are merged soon share a file, which is then deleted. */
const FILE_MS = 7_200_000;
/** Many blocks may wait after an update. Each new one merges some of them. */
const MERGES_AT_ONCE = 4;

/** The size of a database with what isn't in its main file yet. */
const sizeOf = (file: string): number =>
  ['', '-wal'].reduce(
    (sum, suffix) => sum + (statSync(file + suffix, { throwIfNoEntry: false })?.size ?? 0),
    0,
  );

/** Runs work one after the other. */
const createQueue = () => {
  let last: Promise<unknown> = Promise.resolve();
  return <T>(work: () => Promise<T>): Promise<T> => {
    const done = last.then(work);
    last = done.catch(() => undefined);
    return done;
  };
};

/** Opens the sample files of a data folder for writing. */
export const openSampleWriter = (folder: string): SampleWriter => {
  const head = openHead(folder);
  const addRecord = head.prepare(
    'INSERT OR IGNORE INTO wal (seq, kind, clock, data, crc) VALUES (?, 0, NULL, ?, NULL)',
  );
  const addExemplar = head.prepare('INSERT INTO exemplar (at_ms, value, labels) VALUES (?, ?, ?)');
  const dropExemplars = head.prepare('DELETE FROM exemplar WHERE id <= (SELECT max(id) FROM exemplar) - ?');
  /** Blocks are written in the order of their numbers. Merged ones have the number of their newest part. */
  const newerBlock = head.prepare('SELECT id FROM block WHERE id >= ? LIMIT 1');
  const sealing = new Map<number, Promise<void>>();
  const filesInUse = new Set<string>();
  const inTurn = createQueue();
  /** Runs work on a block's file, one after the other. */
  const alone = <T>(file: string, work: () => Promise<T>): Promise<T> => {
    filesInUse.add(file);
    return inTurn(() => {
      filesInUse.add(file);
      return work().finally(() => filesInUse.delete(file));
    });
  };
  /** For work that reads or replaces many blocks. It takes longer, and new blocks can be written meanwhile. */
  const rearrange = createQueue();

  const writeBlock = async (
    id: number,
    file: string,
    block: Pick<SealedBlock, 'pages' | 'refs'>,
  ): Promise<number> => {
    const target = openBlockFile(path.join(folder, file), id);
    try {
      for (const [number, page] of block.pages.entries()) {
        target.add(page);
        if (number % PAGES_AT_ONCE === PAGES_AT_ONCE - 1) await nextTurn();
      }
      return target.finish(block.refs);
    } finally {
      target.close();
    }
  };

  const seal = async (block: SealedBlock): Promise<void> => {
    const id = block.throughSeq;
    if (newerBlock.get(id) !== undefined) return;
    const file = `blk-${Math.floor(block.minMs / FILE_MS) * FILE_MS}.db`;
    await alone(file, async () => {
      const bytes = await writeBlock(id, file, block).catch((cause: unknown) => {
        if (!isCorrupt(cause)) throw cause;
        repairBlockFile(path.join(folder, file));
        return writeBlock(id, file, block);
      });
      inOne(head, () => {
        head
          .prepare(
            'INSERT INTO block (id, file, level, tier, min_ms, max_ms, samples, bytes, state) VALUES (?, ?, 0, 0, ?, ?, ?, ?, 1)',
          )
          .run(id, file, Math.floor(block.minMs), Math.ceil(block.maxMs), block.samples, bytes);
        head.prepare('DELETE FROM wal WHERE seq <= ?').run(id);
      });
    });
    keepIndexCopy(folder, head);
    head.exec('PRAGMA wal_checkpoint(passive)');
  };

  const merge = async (): Promise<void> => {
    for (let left = MERGES_AT_ONCE; left > 0 && (await mergeNext(folder, head, inTurn)); left -= 1)
      keepIndexCopy(folder, head);
  };

  return {
    ...createImportWriter({ folder, head, alone, inTurn, rearrange, writeBlock, sizeOf }),
    journal: ({ seq, series, data, exemplars }) =>
      inOne(head, () => {
        if (addRecord.run(seq, zstdCompressSync(data, COMPRESSION)).changes === 0) return;
        addSeries(head, series);
        if (exemplars === undefined || exemplars.added.length === 0) return;
        for (const { at, value, ...labels } of exemplars.added)
          addExemplar.run(at, value, Buffer.from(JSON.stringify(labels)));
        dropExemplars.run(exemplars.most);
      }),
    seal: (block) => {
      const running = sealing.get(block.throughSeq);
      if (running !== undefined) return running;
      const done = seal(block).finally(() => sealing.delete(block.throughSeq));
      sealing.set(block.throughSeq, done);
      return done;
    },
    end: (refs, at) => inOne(head, () => endSeries(head, refs, at)),
    position: (name, position) => {
      head.prepare('INSERT OR REPLACE INTO meta VALUES (?, ?)').run(POSITION + name, position);
    },
    retain: (before, maxBytes = null) => {
      // Thinned samples take little space, so the size limits the others.
      const files = head
        .prepare(
          'SELECT file, tier, max(max_ms) AS last FROM block GROUP BY file ORDER BY tier DESC, last DESC',
        )
        .all()
        .map((row) => ({ file: String(row.file), tier: Number(row.tier), last: Number(row.last) }));
      const newest = files.find(({ tier }) => tier === 0);
      let bytes = sizeOf(path.join(folder, 'head.db'));
      const old = files.filter((each) => {
        bytes += sizeOf(path.join(folder, each.file));
        const isOver = each !== newest && maxBytes !== null && bytes > maxBytes;
        return (each.last < (before[each.tier] ?? 0) || isOver) && !filesInUse.has(each.file);
      });
      for (const { file } of old) {
        head.prepare('DELETE FROM block WHERE file = ?').run(file);
        removeDatabase(path.join(folder, file));
      }
      head
        .prepare('DELETE FROM ended WHERE last_ms < (SELECT coalesce(min(min_ms), ?) FROM block)')
        .run(before[0] ?? 0);
    },
    bury: ({ matchers, from, to }, now) => {
      head
        .prepare('INSERT INTO tomb (matchers, min_ms, max_ms, created_ms, by) VALUES (?, ?, ?, ?, NULL)')
        .run(JSON.stringify(matchers), Math.floor(from), Math.ceil(to), Math.round(now));
      keepIndexCopy(folder, head);
    },
    merge: () => rearrange(merge),
    clean: (memoryFrom) => rearrange(() => removeDeleted(folder, head, alone, memoryFrom)),
    snapshot: (skipHead) => rearrange(() => takeSnapshot(folder, skipHead)),
    copyTo: (file) => copyDatabaseTo(head, file),
    close: () => head.close(),
  };
};
