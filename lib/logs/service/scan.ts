import { setImmediate } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Lines } from '../lines.ts';
import type { Selection } from '../selection.ts';

import type { LogRange } from './logs.ts';
import type { Segment } from './segment.ts';
import type { LogStore } from './store.ts';

/** How long a search runs before other work of the thread gets its turn. */
const SLICE_MS: Ms = 10;

/** Lets other work of the thread run when it is due. @returns to be called between the steps of a search */
export const createPauses = (signal: AbortSignal): (() => Promise<void>) => {
  let since = performance.now();
  return async () => {
    if (performance.now() - since > SLICE_MS) {
      await setImmediate();
      since = performance.now();
    }
    signal.throwIfAborted();
  };
};

/**
 * Reads a part of a file. If it is damaged, it is reported and left out.
 * @returns null if it was left out, or deleted meanwhile because it was too old
 */
export const tryToRead = <T>({ damages }: LogStore, file: string, read: () => T): T | null => {
  try {
    return read();
  } catch (cause) {
    const isDeleted = cause instanceof Error && 'code' in cause && cause.code === 'ENOENT';
    if (!isDeleted && !(cause instanceof RangeError)) throw cause;
    if (!isDeleted) damages.add(file, messageOf(cause));
    return null;
  }
};

/** The bounds of a range in microseconds. Lines that are too old aren't shown. */
export const boundsOf = (store: LogStore, { from, to }: LogRange) => ({
  from: Math.max(store.oldest, Math.floor(from * 1000)),
  to: Math.ceil(to * 1000),
});

/** Lines that may match: a chunk, or those in memory. */
export interface Part {
  readonly from: number;
  readonly to: number;
  readonly lines: number;
  readonly bytes: number;
  /** Where it is, if it is damaged. */
  readonly place: string;
  read(): Lines;
}

/** What a search had to read. */
export interface ScanStats {
  chunks: number;
  readChunks: number;
  lines: number;
  bytes: number;
}

export const emptyStats = (): ScanStats => ({ chunks: 0, readChunks: 0, lines: 0, bytes: 0 });

const partsOf = (
  segment: Segment,
  { matchesStream, wordsFor }: Pick<Selection, 'matchesStream' | 'wordsFor'>,
  from: number,
  to: number,
  stats: ScanStats,
): Part[] => {
  const canContain = segment.chunksWith(wordsFor(segment.streams));
  const isWanted = segment.streams.map(matchesStream);
  let shapes: ReturnType<Segment['shapes']> | null = null;
  const parts: Part[] = [];
  for (const [index, info] of segment.chunks.entries()) {
    if (info.to < from || info.from >= to || !info.streams.some((stream) => isWanted[stream])) continue;
    stats.chunks += 1;
    if (canContain(index))
      parts.push({
        ...info,
        place: segment.path,
        read: () => segment.read(info, (shapes ??= segment.shapes())),
      });
  }
  return parts;
};

/** The parts that may have matching lines between two times in microseconds, with the newest or the oldest first. */
export const findParts = async (
  store: LogStore,
  selection: Pick<Selection, 'matchesStream' | 'wordsFor'>,
  { from, to, newestFirst }: { readonly from: number; readonly to: number; readonly newestFirst: boolean },
  stats: ScanStats,
  signal: AbortSignal,
): Promise<readonly Part[]> => {
  const { segments, heads } = store; // of the same moment, so that no line is in both, or in none
  const parts: Part[] = [];
  const pause = createPauses(signal);
  for (const segment of segments) {
    if (segment.to < from || segment.from >= to) continue;
    parts.push(...(tryToRead(store, segment.path, () => partsOf(segment, selection, from, to, stats)) ?? []));
    await pause();
  }
  for (const head of heads) {
    if (head.count === 0 || head.newest < from || head.oldest >= to) continue;
    stats.chunks += 1;
    parts.push({
      from: head.oldest,
      to: head.newest,
      lines: head.count,
      bytes: head.bytes,
      place: 'memory',
      read: () => head,
    });
  }
  return parts.toSorted(newestFirst ? (a, b) => b.to - a.to : (a, b) => a.from - b.from);
};

/**
 * Reads parts one after the other, with pauses for other work.
 * @param use returns false to stop
 */
export const readParts = async (
  store: LogStore,
  parts: readonly Part[],
  stats: ScanStats,
  signal: AbortSignal,
  use: (lines: Lines, part: Part) => void,
  isDone: (next: Part) => boolean = () => false,
): Promise<void> => {
  const pause = createPauses(signal);
  for (const part of parts) {
    if (isDone(part)) return;
    await pause();
    tryToRead(store, part.place, () => {
      use(part.read(), part);
      stats.readChunks += 1;
      stats.lines += part.lines;
      stats.bytes += part.bytes;
    });
  }
};
