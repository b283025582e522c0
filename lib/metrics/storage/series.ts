import type { DatabaseSync } from 'node:sqlite';

import type { Ms } from '#lib/model/time.ts';

import type { StoredSeries } from '../tsdb/series-index.ts';
import { decodeSeries, encodeSeries } from '../tsdb/series-list.ts';
import { bytesOf } from './rows.ts';

/** Lists are read and written as a whole. Decoding one of this length takes a few milliseconds. */
const MAX_IN_LIST = 5000;
const MAX_ENDED_IN_LIST = 500;

const [NEXT_REF, NEXT_CLOCK] = ['next-ref', 'next-clock'];

const inParts = <T>(all: readonly T[], size: number): T[][] =>
  Array.from({ length: Math.ceil(all.length / size) }, (_, i) => all.slice(i * size, (i + 1) * size));

/** The first series reference and the first clock that were never used. */
export const nextNumbers = (head: DatabaseSync): { readonly ref: number; readonly clock: number } => {
  const read = head.prepare('SELECT value FROM meta WHERE key = ?');
  const valueOf = (key: string): number => Number(read.get(key)?.value ?? 0);
  return { ref: valueOf(NEXT_REF), clock: valueOf(NEXT_CLOCK) };
};

/** Makes sure that new series and clocks get at least these numbers. */
export const reserveNumbers = (head: DatabaseSync, least: ReturnType<typeof nextNumbers>): void => {
  const next = nextNumbers(head);
  const put = head.prepare('INSERT OR REPLACE INTO meta VALUES (?, ?)');
  put.run(NEXT_REF, Math.max(next.ref, least.ref));
  put.run(NEXT_CLOCK, Math.max(next.clock, least.clock));
};

/** Makes sure that the numbers of these series aren't used again. */
export const reserveNumbersOf = (head: DatabaseSync, series: readonly StoredSeries[]): void =>
  reserveNumbers(head, {
    ref: series.reduce((most, { ref }) => Math.max(most, ref + 1), 0),
    clock: series.reduce((most, { clock }) => Math.max(most, (clock ?? -1) + 1), 0),
  });

/** Adds new series, in ascending order. */
export const addSeries = (head: DatabaseSync, series: readonly StoredSeries[]): void => {
  if (series.length === 0) return;
  const insert = head.prepare('INSERT OR REPLACE INTO active (first_ref, data) VALUES (?, ?)');
  for (const part of inParts(series, MAX_IN_LIST)) insert.run(part[0]?.ref ?? 0, encodeSeries(part));
  reserveNumbersOf(head, series);
};

const nameOf = ({ labels }: StoredSeries): string => labels.__name__ ?? '';
/** As SQLite compares texts. */
const compareNames = (a: StoredSeries, b: StoredSeries): number =>
  nameOf(a) === nameOf(b) ? 0 : Buffer.compare(Buffer.from(nameOf(a)), Buffer.from(nameOf(b)));

/** Adds series without samples after `at`. Each list has neighbors by name, and queries read only those with theirs. */
export const addEnded = (head: DatabaseSync, series: readonly StoredSeries[], at: Ms): void => {
  const insert = head.prepare('INSERT INTO ended (last_ms, first_name, last_name, data) VALUES (?, ?, ?, ?)');
  for (const part of inParts(series.toSorted(compareNames), MAX_ENDED_IN_LIST)) {
    const [first, last] = [part[0], part.at(-1)];
    if (first !== undefined && last !== undefined)
      insert.run(Math.ceil(at), nameOf(first), nameOf(last), encodeSeries(part));
  }
};

/** Moves series from those that may continue to those that have ended. */
export const endSeries = (head: DatabaseSync, refs: readonly number[], at: Ms): void => {
  const find = head.prepare(
    'SELECT first_ref, data FROM active WHERE first_ref <= ? ORDER BY first_ref DESC LIMIT 1',
  );
  const update = head.prepare('UPDATE active SET data = ? WHERE first_ref = ?');
  const remove = head.prepare('DELETE FROM active WHERE first_ref = ?');
  const left = new Set(refs);
  const ended: StoredSeries[] = [];
  for (const ref of refs.toSorted((a, b) => b - a)) {
    const row = left.has(ref) ? find.get(ref) : undefined;
    if (row === undefined) continue;
    const first = Number(row.first_ref);
    const { true: gone = [], false: kept = [] } = Object.groupBy(decodeSeries(bytesOf(row.data)), (series) =>
      left.has(series.ref) ? 'true' : 'false',
    );
    for (const series of gone) left.delete(series.ref);
    ended.push(...gone);
    if (kept.length === 0) remove.run(first);
    else if (gone.length > 0) update.run(encodeSeries(kept), first);
  }
  addEnded(head, ended, at);
};

/** The series that may continue, by reference, in parts. Each is decoded when it is reached. */
export const activeSeries = (head: DatabaseSync): Iterable<StoredSeries[]> =>
  head
    .prepare('SELECT data FROM active ORDER BY first_ref')
    .all()
    .values()
    .map(({ data }) => decodeSeries(bytesOf(data)));

/** All series in parts, whether they have ended or not. Series may end in the meantime. */
export function* allSeries(head: DatabaseSync): Generator<StoredSeries[]> {
  for (const table of ['active', 'ended']) {
    const next = head.prepare(
      `SELECT rowid AS rowid, data FROM ${table} WHERE rowid > ? ORDER BY rowid LIMIT 1`,
    );
    for (let row = next.get(-1); row !== undefined; row = next.get(Number(row.rowid)))
      yield decodeSeries(bytesOf(row.data));
  }
}
