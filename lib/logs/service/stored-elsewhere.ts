import type { LogStore as OtherStore } from '#lib/ingest/config/stores.ts';
import type { ReadPath, StoreReader, UnreadStore } from '#lib/ingest/stores/store-reader.ts';
import { labelOf, labelsKey } from '#lib/model/series/labels.ts';

import { LEVEL_LABEL, LEVELS } from '../level.ts';
import type { Level } from '../level.ts';
import { parseLogql } from '../logql/parse.ts';
import { clickhouse } from './clickhouse.ts';
import { commonSeries, findsGaps, joinedLines, joinedSeries } from './joined-results.ts';
import type { LogRange, LogsService, LogVolume } from './logs.ts';
import { loki } from './loki.ts';
import type { LogStoreApi } from './store-api.ts';
import { victorialogs } from './victorialogs.ts';

const APIS: Readonly<Record<OtherStore['type'], LogStoreApi>> = { loki, victorialogs, clickhouse };

export interface StoredLogs extends LogsService {
  /** The servers that couldn't be read the last time. */
  unread(): readonly UnreadStore[];
}

/**
 * Adds the lines of other servers to those that are stored here. Servers are asked for the time before the oldest line
 * here, or for all the time if they get other lines.
 */
export const withLogsElsewhere = (
  here: LogsService & Partial<StoredLogs>,
  stores: StoreReader<OtherStore>,
): StoredLogs => {
  const readAll = async <Range extends LogRange, T>(
    range: Range,
    read: (api: LogStoreApi, path: ReadPath, range: Range) => Promise<T | null>,
    signal?: AbortSignal,
  ): Promise<T[]> => {
    const { oldest } = await here.storage();
    const found = await stores.readAll(async ({ type, readsRecent }, path) => {
      const to = readsRecent ? range.to : Math.min(range.to, oldest ?? range.to);
      return to < range.from || (to === range.from && to < range.to)
        ? null
        : read(APIS[type], path, { ...range, to });
    }, signal);
    return found.filter((each) => each !== null);
  };
  const union = (a: readonly string[], b: readonly (readonly string[])[]): string[] =>
    [...new Set([...a, ...b.flat()])].sort();

  return {
    ...here,
    query: async (query, signal) => {
      const own = await here.query(query, signal); // rejects invalid expressions first
      if (own.type === 'matrix' && findsGaps(parseLogql(query.expression))) {
        const gaps = await stores.readAll(({ type }, path) => APIS[type].query(path, query, signal), signal);
        return commonSeries(
          own,
          gaps.filter((each) => each !== null),
        );
      }
      const others = await readAll(query, (api, read, part) => api.query(read, part, signal), signal);
      if (others.length === 0) return own;
      return own.type === 'lines' ? joinedLines([own, ...others], query) : joinedSeries([own, ...others]);
    },
    labels: async (range, selector) =>
      union(
        await here.labels(range, selector),
        await readAll(range, (api, read, part) => api.labels(read, part, selector)),
      ),
    values: async (label, range, selector) =>
      union(
        await here.values(label, range, selector),
        await readAll(range, (api, read, part) => api.values(read, label, part, selector)),
      ),
    streams: async (range, selector) => {
      const own = await here.streams(range, selector); // rejects invalid selectors first
      const others = await readAll(range, (api, read, part) => api.streams(read, part, selector));
      const all = [...own, ...others.flat()];
      return [...new Map(all.map((labels) => [labelsKey(labels), labels])).values()];
    },
    volume: async (expression, range, buckets, signal) => {
      const own = await here.volume(expression, range, buckets, signal);
      const { from, stepMs } = own;
      const counted = await readAll(
        { expression, from, to: range.to, stepMs },
        (api, read, part) => api.volume(read, part, signal),
        signal,
      );
      const counts = new Map<Level, number[]>(own.levels.map((each) => [each.level, [...each.counts]]));
      for (const { labels, points } of counted.flat()) {
        const level = LEVELS.find((each) => each === labelOf(labels, LEVEL_LABEL)) ?? 'unknown';
        const bins = counts.get(level) ?? Array.from({ length: buckets }, () => 0);
        counts.set(level, bins);
        for (const [at, value] of points) {
          const bin = Math.min(buckets - 1, Math.max(0, Math.round((at - from) / stepMs) - 1));
          bins[bin] = (bins[bin] ?? 0) + value;
        }
      }
      return {
        ...own,
        levels: [...counts].map(([level, each]) => ({ level, counts: each })),
      } satisfies LogVolume;
    },
    unread: () => [...(here.unread?.() ?? []), ...stores.unread()],
  };
};
