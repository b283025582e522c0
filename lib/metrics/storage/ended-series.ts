import type { DatabaseSync } from 'node:sqlite';

import type { SeriesTest } from '../tsdb/matcher.ts';
import { seriesInfo } from '../tsdb/series-index.ts';
import type { SeriesInfo } from '../tsdb/series-index.ts';
import { openSeries } from '../tsdb/series-list.ts';
import { createReadCache } from './read-cache.ts';
import { bytesOf } from './rows.ts';

const LISTS_AT_ONCE = 256;
/** Of a full list, once its series are decoded. */
const LIST_BYTES = 128 * 1024;

/** A list of series that have ended. They are decoded by the first query that may need one. */
class EndedList {
  readonly #list: ReturnType<typeof openSeries>;
  #byName: ReadonlyMap<string, readonly SeriesInfo[]> | null = null;

  constructor(list: ReturnType<typeof openSeries>) {
    this.#list = list;
  }

  match(test: SeriesTest): SeriesInfo[] {
    const { texts, read } = this.#list;
    if (
      !test.required.every(({ value, accepts }) =>
        value === null ? texts.some(accepts) : texts.includes(value),
      )
    )
      return [];
    this.#byName ??= Map.groupBy(read().map(seriesInfo), ({ labels }) => labels.__name__ ?? '');
    const found: SeriesInfo[] = [];
    for (const [name, infos] of this.#byName)
      if (test.acceptsName(name))
        for (const info of infos) if (test.acceptsLabels(info.labels)) found.push(info);
    return found;
  }
}

const listsWhere = (condition: string): string =>
  `SELECT id, last_ms FROM ended WHERE ${condition} (last_ms, id) > (?, ?) ORDER BY last_ms, id LIMIT ${LISTS_AT_ONCE}`;

/** Finds the series that ended at or after a whole millisecond. Yields null where the task can be paused. */
export const prepareEnded = (head: DatabaseSync) => {
  const all = head.prepare(listsWhere(''));
  const withName = head.prepare(listsWhere('first_name <= ? AND last_name >= ? AND'));
  const dataOf = head.prepare('SELECT data FROM ended WHERE id = ?');
  const cached = createReadCache<EndedList>(() => LIST_BYTES);
  const read = (id: number): EndedList => {
    const row = dataOf.get(id); // it may have expired during a pause
    return new EndedList(row === undefined ? { texts: [], read: () => [] } : openSeries(bytesOf(row.data)));
  };
  return function* ended(from: number, test: SeriesTest): Generator<SeriesInfo | null, void> {
    for (let last = { at: from, id: -1 }; ;) {
      const rows =
        test.name === null ? all.all(last.at, last.id) : withName.all(test.name, test.name, last.at, last.id);
      for (const row of rows) {
        const [at, id] = [Number(row.last_ms), Number(row.id)];
        last = { at, id };
        yield* cached(`${id} ${at}`, () => read(id)).match(test);
        yield null;
      }
      if (rows.length === 0) return;
    }
  };
};
