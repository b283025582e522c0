import { hash } from 'node:crypto';
import { zstdDecompressSync } from 'node:zlib';

import { sql } from 'kysely';
import type { Kysely, SelectQueryBuilder } from 'kysely';
import { LRUCache } from 'lru-cache';

import type { Event } from '#lib/model/event.ts';

import { changeReads, chunks } from './changes.ts';
import type { Dialect } from './dialect.ts';
import { rowToEvent, severityOf } from './event-rows.ts';
import type { Schema } from './schema.ts';
import { KEPT_KINDS } from './state-store.ts';
import type { Checkpoint, EventFilter, Records, StateReader } from './state-store.ts';

export type OpenReader = StateReader & { close(): Promise<void> };

/**
 * The requests of one page begin at the same few checkpoints, and that of a large fleet takes longer to parse than they do.
 * Erasing rewrites checkpoints, so the key is their content.
 */
const checkpoints = new LRUCache<string, Records['projection'], Uint8Array>({
  max: 4,
  ttl: 10_000,
  ttlAutopurge: true,
  memoMethod: (_key, _old, { context }) =>
    JSON.parse(zstdDecompressSync(context).toString()) as Records['projection'], // written by putCheckpoint
});

const READ_LIMIT = 1_000_000;

/** Pages of the event log end early rather than exceed this, since a single event may name thousands of alerts. */
const PAGE_BYTES = 4 * 1024 * 1024;

type Events = SelectQueryBuilder<Schema, 'event', object>;

const inRange = (db: Kysely<Schema>, dialect: Dialect, { from, to }: EventFilter, among: Events): Events => {
  let events = among;
  if (to !== null) events = events.where(dialect.isUntil(to, from));
  if (from === null) return events;
  // Most indexes are in the order of IDs. No event up to a checkpoint is later than that checkpoint.
  const before = db
    .selectFrom('checkpoint')
    .select('event_id')
    .where('at', '<', from)
    .orderBy('event_id', 'desc')
    .limit(1);
  return events.where('at', '>=', from).where('id', '>', sql<number>`coalesce(${before}, 0)`);
};

/** The events of a filter, in parts that don't overlap. Joined by `or`, they would all be read to find the newest. */
const filtered = (
  db: Kysely<Schema>,
  dialect: Dialect,
  filter: EventFilter,
  among: Events = db.selectFrom('event'),
): [Events, ...Events[]] => {
  const { kinds, cluster, clusterNodes = [], node, alert } = filter;
  let events = inRange(db, dialect, filter, among);
  if (kinds.length > 0) events = events.where('kind', 'in', kinds);
  if (node !== null) events = events.where('node', '=', node);
  if (alert != null) events = events.where(dialect.namesAlert(alert));
  if (cluster === null) return [events];
  const own = events.where('cluster', '=', cluster);
  if (clusterNodes.length === 0) return [own];
  // Most events have no cluster, so SQLite must not use that index.
  return [own, events.where('node', 'in', clusterNodes).where(sql`length(cluster)`, 'is', null)];
};

/** Clients may send an ID that is too large for the column. */
const idOf = (text: string): number => Math.min(Number(text), Number.MAX_SAFE_INTEGER);

/** The IDs of the first `limit` events that fit into a page, at least one, and whether there are more. */
const pageOf = async (
  parts: readonly Events[],
  limit: number,
  direction: 'asc' | 'desc',
): Promise<{ readonly ids: readonly number[]; readonly isCut: boolean }> => {
  const size = sql<number>`octet_length(title) + octet_length(detail)`.as('bytes');
  const found = await Promise.all(
    parts.map((part) =>
      part
        .select(['id', size])
        .orderBy('id', direction)
        .limit(limit + 1)
        .execute(),
    ),
  );
  const sizes = found.flat().sort((a, b) => (direction === 'asc' ? a.id - b.id : b.id - a.id));
  let total = 0;
  const tooLarge = sizes.findIndex(({ bytes }, i) => {
    total += bytes;
    return i > 0 && total > PAGE_BYTES;
  });
  const count = Math.min(limit, tooLarge === -1 ? sizes.length : tooLarge);
  return { ids: sizes.slice(0, count).map(({ id }) => id), isCut: sizes.length > count };
};

/** The reads of the state, in either database. */
export const stateReads = (db: Kysely<Schema>, dialect: Dialect): StateReader => ({
  readEvents: async (filter, limit, cursor, order = 'newest') => {
    const direction = order === 'newest' ? 'desc' : 'asc';
    // Of two bounds of the ID, SQLite searches by the first.
    const rest =
      cursor === null
        ? undefined
        : db.selectFrom('event').where('id', order === 'newest' ? '<' : '>', idOf(cursor));
    const parts = filtered(db, dialect, filter, rest);
    const { ids, isCut } = await pageOf(parts, limit, direction);
    const all = db.selectFrom('event').selectAll().orderBy('id', direction);
    const events: Event[] = [];
    for (const some of chunks(ids))
      events.push(...(await all.where('id', 'in', some).execute()).map(rowToEvent));
    return { events, next: isCut ? (events.at(-1)?.id ?? null) : null };
  },
  eventDensity: async (from, to, steps) => {
    const rows = await db
      .selectFrom('event')
      .select((column) => [
        sql<number>`floor((at - ${from}) * ${steps} / ${to - from})`.as('step'),
        'severity',
        column.fn.countAll<number>().as('count'),
      ])
      .where('at', '>=', from)
      .where('at', '<', to)
      .groupBy(['step', 'severity'])
      .execute();
    const density = Array.from({ length: steps }, () => ({ info: 0, warning: 0, critical: 0 }));
    for (const { step, severity, count } of rows) {
      const counts = density[step];
      if (counts !== undefined) counts[severityOf(severity)] = count;
    }
    return density;
  },
  countEvents: async (filter) => {
    let count = 0;
    for (const part of filtered(db, dialect, filter))
      count += (await part.select(db.fn.countAll<number>().as('count')).executeTakeFirst())?.count ?? 0;
    return count;
  },
  alertCounts: async (from, to, alertIds) => {
    const fired = await dialect.firings([...new Set(alertIds)], from, to).execute(db);
    const resolved = await dialect.resolutions(from, to).execute(db);
    return {
      fired: new Map(fired.rows.map(({ id, count }) => [id, count])),
      resolved: resolved.rows[0]?.count ?? 0,
    };
  },
  eventsAfter: async (id, limit) => {
    const rows = await db
      .selectFrom('event')
      .selectAll()
      .where('id', '>', idOf(id))
      .orderBy('id')
      .limit(limit)
      .execute();
    return rows.map(rowToEvent);
  },
  eventsUntil: async (id, to, kinds = [], subject = { cluster: null, node: null }) => {
    const [events] = filtered(db, dialect, { from: null, to, kinds, ...subject });
    // Only the IDs are sorted: with whole events, SQLite would copy them all into a temporary file.
    const ids = events.select('id').where('id', '>', idOf(id));
    const rows = await db
      .selectFrom('event')
      .selectAll()
      .where('id', 'in', ids.orderBy('id').limit(READ_LIMIT))
      .orderBy('id')
      .execute();
    return rows.map(rowToEvent);
  },
  lastEventId: async () => {
    const row = await db.selectFrom('event').select('id').orderBy('id', 'desc').limit(1).executeTakeFirst();
    return String(row?.id ?? 0);
  },
  checkpointBefore: async (at): Promise<Checkpoint | null> => {
    const row = await db
      .selectFrom('checkpoint')
      .selectAll()
      .where('at', '<=', at)
      .orderBy('event_id', 'desc')
      .limit(1)
      .executeTakeFirst();
    if (row === undefined) return null;
    const projection = checkpoints.memo(hash('sha256', row.projection), { context: row.projection });
    return { eventId: String(row.event_id), at: row.at, projection };
  },
  deletedUntil: async () => {
    const edge = await db
      .selectFrom('checkpoint')
      .select(['event_id', 'at'])
      .orderBy('event_id')
      .limit(1)
      .executeTakeFirst();
    if (edge === undefined) return null;
    const kept = await db
      .selectFrom('event')
      .select('id')
      .where('id', '<=', edge.event_id)
      .where('kind', 'not in', KEPT_KINDS)
      .limit(1)
      .executeTakeFirst();
    return kept === undefined ? edge.at : null;
  },
  pools: async () => {
    const rows = await db.selectFrom('pool').selectAll().execute();
    return Object.fromEntries(rows.map((row) => [row.name, row.state]));
  },
  ...changeReads(db),
});
