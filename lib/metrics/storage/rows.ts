import type { DatabaseSync } from 'node:sqlite';

import { z } from 'zod';

import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

import type { StoredSeries } from '../tsdb/series-index.ts';
import type { Tomb } from '../tsdb/tomb.ts';

export const LabelsSchema = z.record(z.string(), z.string());
const matchers: z.ZodType<Matcher[]> = z.array(
  z.object({ name: z.string(), op: z.enum(['=', '!=', '=~', '!~']), value: z.string() }),
);

export const bytesOf = (value: unknown): Uint8Array =>
  value instanceof Uint8Array ? value : new Uint8Array();

export const rowToSeries = (row: Readonly<Record<string, unknown>>): StoredSeries => ({
  ref: Number(row.ref),
  clock: row.kind === 1 ? null : Number(row.target),
  report: row.kind === 2,
  labels: LabelsSchema.parse(JSON.parse(Buffer.from(bytesOf(row.labels)).toString())),
});

/** A page's checksum and data. Only pages of earlier versions have a checksum apart from their data. */
export const pageOfRow = (
  row: Readonly<Record<string, unknown>> | undefined,
): { readonly crc: number | null; readonly data: Uint8Array } => ({
  crc: typeof row?.crc === 'number' ? row.crc : null,
  data: bytesOf(row?.data),
});

/** Returns a function that reads what was deleted, but may still be in blocks or in memory. */
export const prepareTombs = (head: DatabaseSync): (() => (Tomb & { readonly id: number })[]) => {
  const select = head.prepare('SELECT id, matchers, min_ms, max_ms FROM tomb ORDER BY id');
  return () =>
    select.all().map((row) => ({
      id: Number(row.id),
      matchers: matchers.parse(JSON.parse(String(row.matchers))),
      from: Number(row.min_ms),
      to: Number(row.max_ms),
    }));
};

/** The names of the files that have registered blocks. */
export const listedFiles = (head: DatabaseSync): Set<string> =>
  new Set(
    head
      .prepare('SELECT DISTINCT file FROM block')
      .all()
      .map(({ file }) => String(file)),
  );

/** Where the pages of a block start, in ascending order. It never changes. */
export interface PageStarts {
  readonly pages: Int32Array;
  /** The first series reference of each page. */
  readonly refs: readonly number[];
}

export const pageStartsOf = (db: DatabaseSync, block: number): PageStarts => {
  const rows = db.prepare('SELECT page, first_ref FROM page WHERE block = ? ORDER BY first_ref').all(block);
  return {
    pages: Int32Array.from(rows, ({ page }) => Number(page)),
    refs: rows.map(({ first_ref: ref }) => Number(ref)),
  };
};

/**
 * The pages that may contain some of the series, each with those. A page ends where the next one starts.
 * @param wanted series references in ascending order
 */
export const pagesWith = ({ pages, refs }: PageStarts, wanted: readonly number[]): Map<number, number[]> => {
  const found = new Map<number, number[]>();
  let next = 0;
  for (let i = 0; i < pages.length && next < wanted.length; i += 1) {
    while ((wanted[next] ?? Infinity) < (refs[i] ?? 0)) next += 1;
    const first = next;
    while ((wanted[next] ?? Infinity) < (refs[i + 1] ?? Infinity)) next += 1;
    if (next > first) found.set(pages[i] ?? 0, wanted.slice(first, next));
  }
  return found;
};

/** SQLite parameters must be safe integers. */
export const sqlMs = (at: Ms): number =>
  Math.round(Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, at)));
