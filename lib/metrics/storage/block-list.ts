import { existsSync } from 'node:fs';
import path from 'node:path';
import type { DatabaseSync } from 'node:sqlite';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { isUnavailable } from '#lib/runtime/sqlite-errors.ts';
import { createDamages } from '#lib/storage/damages.ts';
import { openForReading } from '#lib/storage/sqlite/reading.ts';

import { isImported } from './imported-block.ts';
import { listedFiles, sqlMs } from './rows.ts';

/** A sealed block, as `head.db` lists it. */
export interface Block {
  readonly id: number;
  readonly file: string;
  /** How far its samples are thinned: a place in `TIER_WINDOWS_MS`. */
  readonly tier: number;
  /** How often it was merged. */
  readonly level: number;
  readonly firstAt: Ms;
  readonly lastAt: Ms;
  readonly samples: number;
}

/** A block was merged or has expired since it was listed. Its samples may be in another one now. */
export class BlockGone extends Error {}

const DAY_MS = 86_400_000;

/** Imported blocks have other samples than our own of that day. */
const dayOf = ({ firstAt, id }: Block): string => `${Math.floor(firstAt / DAY_MS)} ${isImported(id)}`;

/** Thinned blocks are only read where the better ones of their day are gone. */
const bestOf = (blocks: readonly Block[]): Block[] => {
  const days = Map.groupBy(blocks, dayOf);
  return blocks.filter(
    (block) => block.tier === 0 || days.get(dayOf(block))?.every(({ tier }) => tier >= block.tier),
  );
};

/** Finds and opens the blocks of a folder. */
export const createBlockList = (folder: string, head: DatabaseSync) => {
  const damages = createDamages('samples');
  const overlapping = head.prepare(
    'SELECT id, file, tier, level, min_ms, max_ms, samples FROM block WHERE max_ms >= ? AND min_ms <= ? ORDER BY min_ms',
  );
  const listed = head.prepare('SELECT 1 FROM block WHERE id = ? AND file = ?');
  const expectListed = ({ id, file }: Block): void => {
    try {
      if (listed.get(id, file) !== undefined) return;
    } catch {
      return; // a failure of `head.db` says nothing about the block
    }
    throw new BlockGone();
  };
  return {
    /** The blocks that overlap a range, oldest first. */
    within: (from: Ms, to: Ms): Block[] =>
      bestOf(
        overlapping.all(sqlMs(from), sqlMs(to)).map((row) => ({
          id: Number(row.id),
          file: String(row.file),
          tier: Number(row.tier),
          level: Number(row.level),
          firstAt: Number(row.min_ms),
          lastAt: Number(row.max_ms),
          samples: Number(row.samples),
        })),
      ),
    /** An open file stays readable when a merge deletes it. @throws BlockGone, or Error if it can't be opened */
    open: (block: Block): DatabaseSync => {
      let db: DatabaseSync | undefined;
      try {
        db = openForReading(path.join(folder, block.file));
        expectListed(block); // a new file may have its name by now
        return db;
      } catch (cause) {
        db?.close();
        expectListed(block);
        throw cause;
      }
    },
    /** Reports damage. A file that was just merged or has expired is none, and neither is a busy machine. @returns the reason */
    failed: ({ file }: Block, cause: unknown): string => {
      const full = path.join(folder, file);
      if (existsSync(full) ? !isUnavailable(cause) : listedFiles(head).has(file))
        damages.add(full, messageOf(cause));
      return messageOf(cause);
    },
  };
};

export type BlockList = ReturnType<typeof createBlockList>;
