import { zstdDecompressSync } from 'node:zlib';

import { sql } from 'kysely';
import type { Kysely, SelectQueryBuilder } from 'kysely';

import { changeReads } from './changes.ts';
import type { Dialect } from './dialect.ts';
import { rowToEvent, severityOf } from './event-rows.ts';
import type { Schema } from './schema.ts';
import type { Checkpoint, EventFilter, Records, StateReader } from './state-store.ts';

export type OpenReader = StateReader & { close(): Promise<void> };

const READ_LIMIT = 1_000_000;

/** Pages of the event log end early rather than exceed this, since a single event may name thousands of alerts. */
const PAGE_BYTES = 4 * 1024 * 1024;

const filtered = <O>(
  query: SelectQueryBuilder<Schema, 'event', O>,
  filter: EventFilter,
  dialect: Dialect,
): SelectQueryBuilder<Schema, 'event', O> => {
  let narrowed = query;
  if (filter.from !== null) narrowed = narrowed.where('at', '>=', filter.from);
  if (filter.to !== null) narrowed = narrowed.where('at', '<=', filter.to);
  if (filter.kinds.length > 0) narrowed = narrowed.where('kind', 'in', filter.kinds);
  const { cluster, clusterNodes = [] } = filter;
  if (cluster !== null)
    narrowed = narrowed.where((is) =>
      is.or([
        is('cluster', '=', cluster),
        ...(clusterNodes.length === 0
          ? []
          : [is.and([is('cluster', 'is', null), is('node', 'in', clusterNodes)])]),
      ]),
    );
  if (filter.node !== null) narrowed = narrowed.where('node', '=', filter.node);
  if (filter.alert != null) narrowed = narrowed.where(dialect.namesAlert(filter.alert));
  return narrowed;
};

/** Clients may send an ID that is too large for the column. */
const idOf = (text: string): number => Math.min(Number(text), Number.MAX_SAFE_INTEGER);

/** How many of the first `limit` events fit into a page, at least one, and whether there are more. */
const pageSize = async <O>(
  query: SelectQueryBuilder<Schema, 'event', O>,
  limit: number,
): Promise<{ readonly count: number; readonly isCut: boolean }> => {
  const sizes = await query
    .clearSelect()
    .select(sql<number>`octet_length(title) + octet_length(detail)`.as('bytes'))
    .limit(limit + 1)
    .execute();
  let total = 0;
  const tooLarge = sizes.findIndex(({ bytes }, i) => {
    total += bytes;
    return i > 0 && total > PAGE_BYTES;
  });
  const count = Math.min(limit, tooLarge === -1 ? sizes.length : tooLarge);
  return { count, isCut: sizes.length > count };
};

/** The reads of the state, in either database. */
export const stateReads = (db: Kysely<Schema>, dialect: Dialect): StateReader => ({
  readEvents: async (filter, limit, cursor, order = 'newest') => {
    let query = filtered(db.selectFrom('event').selectAll(), filter, dialect);
    if (cursor !== null) query = query.where('id', order === 'newest' ? '<' : '>', idOf(cursor));
    query = query.orderBy('id', order === 'newest' ? 'desc' : 'asc');
    const { count, isCut } = await pageSize(query, limit);
    const events = (await query.limit(count).execute()).map(rowToEvent);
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
    const counted = db.selectFrom('event').select((column) => column.fn.countAll<number>().as('count'));
    return (await filtered(counted, filter, dialect).executeTakeFirst())?.count ?? 0;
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
  eventsUntil: async (id, to, kinds = []) => {
    const filter = { from: null, to, kinds, cluster: null, node: null };
    // Only the IDs are sorted: with whole events, SQLite would copy them all into a temporary file.
    const ids = filtered(db.selectFrom('event').select('id'), filter, dialect).where('id', '>', idOf(id));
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
    const projection = JSON.parse(zstdDecompressSync(row.projection).toString()) as Records['projection']; // written by putCheckpoint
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
