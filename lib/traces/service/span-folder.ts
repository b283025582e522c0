import { readdir } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { OpenFiles } from '#lib/runtime/open-files.ts';
import { isExhausted, isMissing, orIfMissing } from '#lib/runtime/file-errors.ts';
import { keepAside, setAside, tryAside } from '#lib/runtime/set-aside.ts';
import type { Damages } from '#lib/storage/damages.ts';
import { toVerify } from '#lib/storage/files.ts';

import {
  createSegment,
  finishSegment,
  indexOf,
  openSegment,
  recoverSegment,
  verifyBlocks,
} from './segment.ts';
import type { GrowingSegment, Segment } from './segment.ts';
import { openTable } from './span-table.ts';
import type { ReadSpans, SpanTable } from './span-table.ts';

/** The files of the span store. Segments and journals are numbered together, in the order of their creation. */
export interface SpanFolder {
  /** Segments that are full, the oldest first. */
  readonly full: Segment[];
  growing: GrowingSegment;
  /** The last one receives new spans, the others are being written as blocks. */
  readonly tables: SpanTable[];
  addTable(): Promise<void>;
  newSegment(): GrowingSegment;
}

const NUMBERED = /^(\d+)\.(spans|journal)$/;

/**
 * Opens a segment by its index. If that is missing or something is damaged, its intact blocks are indexed again.
 * @returns none if all are damaged: retention would take an empty segment for an old one
 */
const openOrRecover = async (
  file: string,
  files: OpenFiles,
  verified: ReadonlySet<string>,
  onDamage: Damages['add'],
): Promise<Segment[]> => {
  let isDamaged = false;
  const report = (damaged: string, cause: unknown): void => {
    isDamaged = true;
    onDamage(damaged, `${messageOf(cause)}. The rest is served. ${tryAside(() => keepAside(damaged))}`);
  };
  let reading = indexOf(file);
  try {
    const segment = openSegment(files, file, verified.has(reading));
    reading = file;
    if (verified.has(file)) await verifyBlocks(files, segment, turn);
    return [segment];
  } catch (cause) {
    if (isExhausted(cause)) throw cause;
    if (!isMissing(cause)) report(reading, cause); // after a crash, the last segment has no index
  }
  files.close(indexOf(file));
  const recovered = await recoverSegment(file, turn, (_from, cause) => report(file, cause));
  if (isDamaged && recovered.blocks.length === 0) {
    tryAside(() => setAside(file));
    return [];
  }
  await finishSegment(recovered);
  return [recovered];
};

/** @param onDamage called for each part that can't be read */
export const openSpanFolder = async (
  folder: string,
  files: OpenFiles,
  readSpans: ReadSpans,
  onDamage: Damages['add'],
): Promise<SpanFolder> => {
  const numbers = { spans: new Array<number>(), journal: new Array<number>() };
  const names = (await readdir(folder).catch(orIfMissing([]))).toSorted();
  for (const name of names) {
    const [, number, type] = NUMBERED.exec(name) ?? [];
    if (type === 'spans' || type === 'journal') numbers[type].push(Number(number));
  }
  // A new segment must not meet the index of a lost one.
  let last = Math.max(0, ...names.map((name) => Number.parseInt(name, 10) || 0));
  const fileOf = (number: number, type: 'spans' | 'journal'): string =>
    path.join(folder, `${String(number).padStart(10, '0')}.${type}`);
  const newSegment = (): GrowingSegment => createSegment(fileOf(++last, 'spans'));

  const full: Segment[] = [];
  const segments = numbers.spans.map((number) => fileOf(number, 'spans'));
  const verified = new Set(toVerify([...segments, ...segments.map(indexOf)]));
  for (const file of segments) full.push(...(await openOrRecover(file, files, verified, onDamage)));

  const tables: SpanTable[] = [];
  const open = (number: number): Promise<SpanTable> =>
    openTable(fileOf(number, 'journal'), number, readSpans, onDamage);
  const stored = new Set(full.flatMap(({ blocks }) => blocks.map(({ journal }) => journal)));
  for (const number of numbers.journal) {
    const table = await open(number);
    if (stored.has(number)) await table.remove().catch(() => undefined); // the disk may be read-only
    else tables.push(table);
  }
  if (tables.length === 0) tables.push(await open(++last));
  return {
    full,
    growing: newSegment(),
    tables,
    addTable: async () => void tables.push(await open(++last)),
    newSegment,
  };
};
