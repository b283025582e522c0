import type { DatabaseSync } from 'node:sqlite';

import { LRUCache } from 'lru-cache';

import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';

import { decodeSeries } from '../tsdb/series-list.ts';
import { isStartName } from '../tsdb/start-series.ts';
import { bytesOf } from './rows.ts';

/** Some megabytes. A label with more values is read again each time. */
const MAX_KEPT = 100_000;

/** What was found in the lists up to `lastId`. */
interface Summary {
  readonly texts: Set<string>;
  readonly lastId: number;
  /** Retention deletes the lists that ended first, so this changes with every deletion. */
  readonly firstEnd: unknown;
}

/** Adds the value of a label, or with null the names of all labels. */
export const addLabelTexts = (texts: Set<string>, labels: Labels, label: string | null): void => {
  if (label === null) for (const name of Object.keys(labels)) texts.add(name);
  else if (labelOf(labels, label) !== '') texts.add(labelOf(labels, label));
};

/**
 * Finds the values of a label in all series that have ended, or with null the names of their labels. A year leaves
 * millions of them, so each call goes on where the last one stopped, even if that ran out of time.
 */
export const prepareEndedLabels = (head: DatabaseSync) => {
  const firstEndOf = head.prepare('SELECT min(last_ms) AS at FROM ended');
  const next = head.prepare('SELECT id, data FROM ended WHERE id > ? ORDER BY id LIMIT 1');
  const known = new LRUCache<string, Summary>({
    max: 64,
    maxSize: MAX_KEPT,
    sizeCalculation: ({ texts }) => texts.size + 1,
  });
  return function* endedLabels(label: string | null): Task<ReadonlySet<string>> {
    const [key, firstEnd] = [JSON.stringify(label), firstEndOf.get()?.at];
    const kept = known.get(key);
    const { texts, lastId } =
      kept !== undefined && kept.firstEnd === firstEnd ? kept : { texts: new Set<string>(), lastId: -1 };
    for (let row = next.get(lastId); row !== undefined; row = next.get(Number(row.id))) {
      for (const { labels } of decodeSeries(bytesOf(row.data)))
        if (!isStartName(labels.__name__ ?? '')) addLabelTexts(texts, labels, label);
      known.set(key, { texts, lastId: Number(row.id), firstEnd });
      yield;
    }
    return texts;
  };
};
