import type { ReplicaReader } from '#lib/ingest/stores/replica-reader.ts';
import { labelsKey } from '#lib/model/series/labels.ts';

import type { LogqlExpr } from '../logql/ast.ts';
import { parseLogql } from '../logql/parse.ts';
import { commonSeries, findsGaps, joinedLines, joinedSeries } from './joined-results.ts';
import type { LogsService } from './logs.ts';
import type { StoredLogs } from './stored-elsewhere.ts';

const SUMS: ReadonlySet<string> = new Set([
  'count_over_time',
  'rate',
  'bytes_over_time',
  'bytes_rate',
  'sum_over_time',
]);

/** Whether the value of an expression over all lines is the sum of its values over parts of them. */
const isAdditive = (expr: LogqlExpr): boolean =>
  expr.type === 'vector'
    ? expr.op === 'sum' && isAdditive(expr.inner)
    : expr.type === 'range' && SUMS.has(expr.op);

const union = (lists: readonly (readonly string[])[]): string[] => [...new Set(lists.flat())].toSorted();

/** Joins the items that have the same key. */
const joinedBy = <T>(items: readonly T[], keyOf: (item: T) => string, join: (a: T, b: T) => T): T[] =>
  [...Map.groupBy(items, keyOf).values()].map((same) => same.reduce(join));

/**
 * Adds the lines of the other replicas to those that are stored here.
 * @param mayOverlap whether senders may send each line to every replica. Then the largest count stands for all
 */
export const withLogsOnReplicas = (
  here: LogsService,
  { readAll, unread }: ReplicaReader<LogsService>,
  mayOverlap: () => boolean,
): StoredLogs => {
  const add = (a: number, b: number): number => (mayOverlap() ? Math.max(a, b) : a + b);
  const addCounts = <T extends { readonly counts: readonly number[] }>(a: T, b: T): T => ({
    ...a,
    counts: a.counts.map((count, i) => add(count, b.counts[i] ?? 0)),
  });
  return {
    ...here,
    unread,
    query: async (query, signal) => {
      const [own, ...others] = await readAll('query', query, signal);
      if (others.length === 0) return own;
      if (own.type === 'lines') return joinedLines([own, ...others], query);
      const expr = parseLogql(query.expression);
      return findsGaps(expr)
        ? commonSeries(own, others)
        : joinedSeries([own, ...others], isAdditive(expr) ? add : undefined);
    },
    labels: async (...args) => union(await readAll('labels', ...args)),
    values: async (...args) => union(await readAll('values', ...args)),
    streams: async (...args) =>
      joinedBy(
        (await readAll('streams', ...args)).flat(),
        (labels) => labelsKey(labels),
        (first) => first,
      ),
    volume: async (...args) => {
      const all = await readAll('volume', ...args);
      return {
        ...all[0],
        levels: joinedBy(
          all.flatMap(({ levels }) => levels),
          ({ level }) => level,
          addCounts,
        ),
      };
    },
    patterns: async (...args) =>
      joinedBy(
        (await readAll('patterns', ...args)).flat(),
        ({ level, pattern }) => `${level} ${pattern}`,
        (a, b) => ({
          ...addCounts(a, b),
          lines: add(a.lines, b.lines),
          streams: joinedBy(
            [...a.streams, ...b.streams],
            ({ labels }) => labelsKey(labels),
            (x, y) => ({ ...x, lines: add(x.lines, y.lines) }),
          ),
          firstSeen: Math.min(a.firstSeen, b.firstSeen),
        }),
      ).toSorted((a, b) => b.lines - a.lines),
    // Other stores are read for the time before `oldest`, so it must cover all replicas.
    storage: async () => {
      const all = await readAll('storage');
      const times = all.flatMap(({ oldest }) => oldest ?? []);
      return { ...all[0], oldest: times.length === 0 ? null : Math.min(...times) };
    },
  };
};
