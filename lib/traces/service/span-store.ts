import { readdir } from 'node:fs/promises';
import { setImmediate as turn } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';
import { OpenFiles } from '#lib/runtime/open-files.ts';
import { RARE_TASK, taskFailed } from '#lib/runtime/task-failures.ts';
import { writeFailed } from '#lib/runtime/troubles.ts';
import { retentionTime } from '#lib/runtime/trusted-time.ts';
import { untilAborted } from '#lib/runtime/until-aborted.ts';
import { createDamages } from '#lib/storage/damages.ts';

import { writeBlock } from '../block-writer.ts';
import type { WrittenBlock } from '../block-writer.ts';
import { SpanLimiter } from '../sampling.ts';
import { MAX_BLOCKS } from '../segment-index.ts';
import type { Span } from '../span.ts';
import { finishSegment, openSegment, removeSegment } from './segment.ts';
import type { Segment } from './segment.ts';
import { openSpanFolder } from './span-folder.ts';
import type { SpanFolder } from './span-folder.ts';
import { spanBytes } from './span-table.ts';
import type { ReadSpans, SpanRequest, SpanTable } from './span-table.ts';

const BLOCK_SPANS = 10_000;
/** A table is written as blocks when it takes this much memory. */
const TABLE_BYTES = 16 * 1024 * 1024;
/** New spans are refused when those that wait for the disk take this much. */
const WAITING_BYTES = 96 * 1024 * 1024;
const AGAIN_MS: Ms = 10_000;
const OPEN_FILES = 512;
const RETAIN_MS: Ms = 3_600_000;

export interface SpanLimits {
  readonly retentionMs: Ms;
  readonly maxBytes: number;
  /** If more spans arrive in a second, ordinary traces are sampled; null: all are stored. */
  readonly maxPerSecond: number | null;
}

/** The stored spans at one moment. What is added later isn't in it. */
export interface StoredSpans {
  /** Those that aren't in a block yet. */
  readonly recent: readonly (readonly Span[])[];
  /** The oldest first, with how many of their blocks belong to it. */
  readonly segments: readonly { readonly segment: Segment; readonly blocks: number }[];
  readonly files: OpenFiles;
}

export interface SpanStore {
  /**
   * Resolves when the spans are on disk. Rejects with code `full` if the disk can't keep up: the sender should repeat
   * the request later.
   */
  append(spans: readonly Span[], request: SpanRequest): Promise<void>;
  /** Rejects as `append` would, so that no time is spent on decoding a request that will be refused. */
  assertRoom(): Promise<void>;
  read(): Promise<StoredSpans>;
  /** What was left out because it is damaged. */
  readonly damages: readonly string[];
  /** How many spans weren't stored since the start, because there were too many. */
  readonly sampledOut: number;
  /** Reports a damaged block that a read has found. */
  damaged(file: string, what: string): void;
  run(signal: AbortSignal): Promise<void>;
}

export interface SpanStoreOptions {
  readonly folder: string;
  readonly clock: Clock;
  readonly limits: () => SpanLimits;
  readonly readSpans: ReadSpans;
  /** Whether a span ran on a node that is suspect or down. */
  readonly isWatched: (span: Span) => boolean;
}

/** The size of its files. */
export const sizeOf = ({ blocks, columns }: Segment): number =>
  blocks.reduce((sum, { size }) => sum + size, columns.get('index') ?? 0);
const newestUs = ({ blocks }: Segment): number => Math.max(0, ...blocks.map(({ toUs }) => toUs));

/** Deletes the oldest segments that are too old, or too much. */
const deleteOld = async (
  { full, growing }: SpanFolder,
  files: OpenFiles,
  { retentionMs, maxBytes }: SpanLimits,
  now: Ms,
): Promise<void> => {
  const oldestUs = (now - retentionMs) * 1000;
  let bytes = [...full, growing].reduce((sum, segment) => sum + sizeOf(segment), 0);
  for (const segment of full.slice()) {
    if (newestUs(segment) >= oldestUs && bytes <= maxBytes) continue;
    bytes -= sizeOf(segment);
    full.splice(full.indexOf(segment), 1);
    await removeSegment(files, segment).catch((cause: unknown) =>
      taskFailed('deleting old spans', cause, RARE_TASK),
    );
  }
};

const hasRoom = ({ tables }: SpanFolder, arrivingBytes: number): boolean =>
  tables.reduce((sum, { bytes }) => sum + bytes, arrivingBytes) <= WAITING_BYTES;

const bytesOf = (spans: readonly Span[]): number => spans.reduce((sum, span) => sum + spanBytes(span), 0);

export const createSpanStore = ({
  folder,
  clock,
  limits,
  readSpans,
  isWatched,
}: SpanStoreOptions): SpanStore => {
  const files = new OpenFiles(OPEN_FILES);
  const stopping = new AbortController();
  const damages = createDamages('spans');
  const load = async (): Promise<SpanFolder> => {
    const state = await openSpanFolder(folder, files, readSpans, damages.add);
    await retain(state);
    storeFull(state);
    return state;
  };
  let loading: Promise<SpanFolder> | null = null;
  const used = Promise.withResolvers<void>();
  /** An empty folder is only opened when it is first needed. */
  const opened = (): Promise<SpanFolder> => {
    used.resolve();
    loading ??= load().catch((cause: unknown) => {
      loading = null; // the next call tries again
      throw cause;
    });
    return loading;
  };

  const limiter = new SpanLimiter();
  /** Writes a table as blocks. */
  const store = async (state: SpanFolder, table: SpanTable): Promise<void> => {
    await table.settle();
    const spans = limiter.choose(table.spans, limits().maxPerSecond, isWatched, clock.mono());
    const size = Math.max(BLOCK_SPANS, Math.ceil(spans.length / MAX_BLOCKS));
    const blocks: WrittenBlock[] = [];
    for (let from = 0; from < spans.length; from += size) {
      blocks.push(writeBlock(spans.slice(from, from + size), table.number, from + size >= spans.length));
      await turn();
    }
    const { length: before } = state.growing.blocks;
    if (before > 0 && before + blocks.length > MAX_BLOCKS) await closeSegment(state);
    await state.growing.write(blocks);
    state.growing.add(blocks);
    state.tables.splice(state.tables.indexOf(table), 1);
    await table.remove();
  };
  const closeSegment = async (state: SpanFolder): Promise<void> => {
    await state.growing.finish();
    state.full.push(openSegment(files, state.growing.path));
    state.growing = state.newSegment();
    await retain(state);
  };

  /** Writes the index of the open segment, so that the next start has less to read. */
  const close = async (state: SpanFolder): Promise<void> => {
    await storing; // a block that is added after the index was written would be lost
    if (state.growing.blocks.length > 0) await finishSegment(state.growing);
    await Promise.all(state.tables.map((table) => table.close()));
  };

  let storing: Promise<void> | null = null;
  let isAdding = false;
  /** Writes all tables but the last one, which isn’t full. */
  const storeTables = async (state: SpanFolder): Promise<void> => {
    while (state.tables.length > 1 && !stopping.signal.aborted) {
      const [table] = state.tables;
      try {
        if (table !== undefined) await store(state, table);
      } catch (cause) {
        writeFailed(folder, cause);
        await pause(AGAIN_MS, stopping.signal);
      }
    }
  };

  /** Begins to write full tables, unless that is under way. */
  const storeFull = (state: SpanFolder): void => {
    if (state.tables.length > 1)
      storing ??= storeTables(state).finally(() => {
        storing = null;
      });
  };
  /** Begins the next table if the last one is full. */
  const addTable = async (state: SpanFolder): Promise<void> => {
    const table = state.tables.at(-1);
    const isFull = table === undefined || table.spans.length >= BLOCK_SPANS || table.bytes >= TABLE_BYTES;
    if (isAdding || !isFull) return;
    isAdding = true;
    try {
      await state.addTable();
      storeFull(state);
    } catch (cause) {
      taskFailed('compressing spans', cause); // the next request tries again
    } finally {
      isAdding = false;
    }
  };

  const retain = (state: SpanFolder): Promise<void> =>
    deleteOld(state, files, limits(), retentionTime(clock.wall()));

  /** The memory of the spans that aren't in a table yet, because their requests are being written. */
  let arrivingBytes = 0;
  const refuse = async (state: SpanFolder): Promise<never> => {
    await addTable(state);
    throw refusal('full', 'the disk can’t keep up with the spans; send them later');
  };

  return {
    append: async (spans, request) => {
      const state = await opened();
      if (!hasRoom(state, arrivingBytes)) await refuse(state);
      const bytes = bytesOf(spans);
      arrivingBytes += bytes;
      try {
        await state.tables.at(-1)?.append(spans, request, clock.wall());
      } finally {
        arrivingBytes -= bytes;
      }
      await addTable(state);
    },
    assertRoom: async () => {
      const state = await opened();
      if (!hasRoom(state, arrivingBytes)) await refuse(state);
    },
    read: async () => {
      const { full, growing, tables } = await opened();
      return {
        recent: tables.map(({ spans }) => spans),
        segments: [...full, growing].map((segment) => ({ segment, blocks: segment.blocks.length })),
        files,
      };
    },
    damages: damages.list,
    damaged: damages.add,
    get sampledOut() {
      return limiter.leftOut;
    },
    run: async (signal) => {
      signal.addEventListener('abort', () => stopping.abort(), { once: true });
      const isEmpty = (await readdir(folder).catch(() => [])).length === 0;
      if (isEmpty) await Promise.race([used.promise, untilAborted(signal)]);
      else await opened().catch((cause: unknown) => damages.add(folder, messageOf(cause)));
      while (!signal.aborted) {
        await pause(RETAIN_MS, signal);
        if (!signal.aborted) await opened().then(retain, () => undefined); // the next call reports the error
      }
      await loading?.then(close, () => undefined);
    },
  };
};
