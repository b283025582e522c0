import { z } from 'zod';

import { MAX_LISTED } from '#lib/consensus/readings/rules.ts';
import type { SeriesSource } from '#lib/systems/series-source.ts';
import { SERIES_SOURCES } from '#lib/systems/series-sources.ts';

import type { SeriesReading } from './readings.ts';

/** What is stored of a cluster that series have shown. Times are by the wall clock. */
export const remembered = z.object({
  source: z.string().default('etcd'),
  key: z.string(),
  site: z.string().default(''),
  intervalMs: z.number().positive(),
  /** The last scrape of any member that succeeded. */
  readAt: z.number().default(0),
  /** The cluster that probes the same members. */
  probedAs: z.string().nullable(),
  /** In the order in which they were found. */
  members: z.array(z.object({ instance: z.string(), id: z.string().nullable(), at: z.number() })),
});
export type Remembered = z.infer<typeof remembered>;

export const sourceOf = ({ source }: Remembered): SeriesSource | undefined =>
  SERIES_SOURCES.find(({ id }) => id === source);

/** Adds a reading to what is known of its cluster; undefined while that is too little to show one. */
export const updated = (before: Remembered | undefined, reading: SeriesReading): Remembered | undefined => {
  const { source, key, site, members: read } = reading;
  const intervalMs = reading.intervalMs ?? before?.intervalMs;
  if (intervalMs === undefined || (before === undefined && !reading.isConclusive)) return undefined;
  const all = new Map(before?.members.map((member) => [member.instance, member]));
  for (const { instance, id, at } of read) {
    const known = all.get(instance);
    all.set(instance, { instance, at: Math.max(at, known?.at ?? at), id: id ?? known?.id ?? null });
  }
  const readAt = read.reduce(
    (last, { at, text }) => (text === '' ? last : Math.max(last, at)),
    before?.readAt ?? 0,
  );
  return {
    source,
    key,
    site,
    intervalMs,
    readAt,
    probedAs: before?.probedAs ?? null,
    members: [...all.values()],
  };
};

/** One address for each member: of those that are still scraped, the one that was found last. */
export const instancesOf = ({ members, intervalMs }: Remembered): string[] =>
  [...Map.groupBy(members, ({ id, instance }) => id ?? instance).values()]
    .flatMap(
      (same) =>
        same.findLast(({ at }) => same.every((other) => other.at - at <= 2 * intervalMs))?.instance ?? [],
    )
    .sort()
    .slice(0, MAX_LISTED);
