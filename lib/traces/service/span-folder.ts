import { mkdir, readdir } from 'node:fs/promises';
import path from 'node:path';
import { setImmediate as turn } from 'node:timers/promises';

import { messageOf } from '#lib/model/message-of.ts';
import type { OpenFiles } from '#lib/runtime/open-files.ts';

import { createSegment, finishSegment, openSegment, recoverSegment } from './segment.ts';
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

/** @param onDamage called for each part that can't be read */
export const openSpanFolder = async (
  folder: string,
  files: OpenFiles,
  readSpans: ReadSpans,
  onDamage: (what: string) => void,
): Promise<SpanFolder> => {
  await mkdir(folder, { recursive: true, mode: 0o700 });
  const numbers = { spans: new Array<number>(), journal: new Array<number>() };
  for (const name of (await readdir(folder)).toSorted()) {
    const [, number, type] = NUMBERED.exec(name) ?? [];
    if (type === 'spans' || type === 'journal') numbers[type].push(Number(number));
  }
  let last = Math.max(0, ...numbers.spans, ...numbers.journal);
  const fileOf = (number: number, type: 'spans' | 'journal'): string =>
    path.join(/* turbopackIgnore: true */ folder, `${String(number).padStart(10, '0')}.${type}`);
  const newSegment = (): GrowingSegment => createSegment(fileOf(++last, 'spans'));

  const full: Segment[] = [];
  for (const number of numbers.spans) {
    const file = fileOf(number, 'spans');
    try {
      full.push(openSegment(files, file));
    } catch {
      const recovered = await recoverSegment(file, turn, (from, cause) =>
        onDamage(`${file} at ${from}: ${messageOf(cause)}`),
      );
      await finishSegment(recovered);
      full.push(recovered);
    }
  }

  const tables: SpanTable[] = [];
  const open = async (number: number): Promise<SpanTable> => {
    const file = fileOf(number, 'journal');
    const { table, damaged } = await openTable(file, number, readSpans);
    if (damaged > 0) onDamage(`${damaged} records in ${file}`);
    return table;
  };
  const stored = new Set(full.flatMap(({ blocks }) => blocks.map(({ journal }) => journal)));
  for (const number of numbers.journal) {
    const table = await open(number);
    if (stored.has(number)) await table.remove();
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
