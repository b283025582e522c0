import type { DatabaseSync } from 'node:sqlite';

import type { Ms } from '#lib/model/time.ts';

import type { SeriesTest } from '../tsdb/matcher.ts';
import { seriesInfo } from '../tsdb/series-index.ts';
import type { SeriesInfo, SeriesParts } from '../tsdb/series-index.ts';
import { openSeries } from '../tsdb/series-list.ts';
import type { OpenSeries } from '../tsdb/series-list.ts';
import { createReadCache } from './read-cache.ts';
import { bytesOf } from './rows.ts';

const LISTS_AT_ONCE = 256;
/** Of a full list, once its series are decoded. */
const LIST_BYTES = 128 * 1024;

/** A list of series that have ended. Those of a metric are decoded by the first query that may need one. */
class EndedList {
  readonly endedAt: Ms;
  readonly #texts: ReadonlySet<string>;
  readonly #read: OpenSeries['read'];
  readonly #byName = new Map<string, readonly SeriesInfo[]>();
  #isWhole = false;

  constructor(endedAt: Ms, { texts, read }: OpenSeries) {
    this.endedAt = endedAt;
    this.#texts = new Set(texts);
    this.#read = read;
  }

  mayMatch({ required }: SeriesTest): boolean {
    return required.every(({ value, accepts }) =>
      value === null ? this.#texts.values().some(accepts) : this.#texts.has(value),
    );
  }

  match(test: SeriesTest): SeriesInfo[] {
    if (test.name && !this.#texts.has(test.name)) return [];
    this.#decode(test.name);
    const found: SeriesInfo[] = [];
    for (const [name, infos] of this.#byName)
      if (test.acceptsName(name))
        for (const info of infos) if (test.acceptsLabels(info.labels)) found.push(info);
    return found;
  }

  /** @param metric null: all */
  #decode(metric: string | null): void {
    if (this.#isWhole || (metric !== null && this.#byName.has(metric))) return;
    const series = this.#read(metric).map(seriesInfo);
    for (const [name, infos] of Map.groupBy(series, ({ labels }) => labels.__name__ ?? ''))
      this.#byName.set(name, infos);
    this.#isWhole = metric === null;
  }
}

const listsWhere = (condition: string): string =>
  `SELECT id, last_ms FROM ended WHERE ${condition} (last_ms, id) > (?, ?) ORDER BY last_ms, id LIMIT ${LISTS_AT_ONCE}`;

/** Finds the series that ended at or after a whole millisecond, in parts between which the task can be paused. */
export const prepareEnded = (head: DatabaseSync) => {
  const all = head.prepare(listsWhere(''));
  const withName = head.prepare(listsWhere('first_name <= ? AND last_name >= ? AND'));
  const dataOf = head.prepare('SELECT data FROM ended WHERE id = ?');
  for (const select of [all, withName]) select.setReturnArrays(true); // faster than objects
  const cache = createReadCache<EndedList>(() => LIST_BYTES);
  const load = (id: number, at: Ms): EndedList => {
    const row = dataOf.get(id); // it may have expired during a pause
    const list = new EndedList(
      at,
      row === undefined ? { texts: [], read: () => [] } : openSeries(bytesOf(row.data)),
    );
    cache.set(id, list);
    return list;
  };
  return function* ended(from: number, test: SeriesTest): SeriesParts {
    const hasPattern = test.required.some(({ value }) => value === null);
    for (let at = from, id = -1; ;) {
      const rows = test.name === null ? all.all(at, id) : withName.all(test.name, test.name, at, id);
      for (const row of rows) {
        id = Number(row[0]);
        at = Number(row[1]);
        const known = cache.get(id);
        const list = known?.endedAt === at ? known : load(id, at); // ids are used again
        if (list.mayMatch(test)) yield list.match(test);
        else if (list !== known || hasPattern) yield [];
      }
      if (rows.length < LISTS_AT_ONCE) return;
      yield [];
    }
  };
};
