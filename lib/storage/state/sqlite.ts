import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { promisify } from 'node:util';
import { zstdCompress, zstdDecompressSync } from 'node:zlib';

import { sql } from 'kysely';
import type { SelectQueryBuilder } from 'kysely';

import { beforeMigration } from '../sqlite/migration.ts';
import { copyDatabaseTo } from '../sqlite/repair.ts';
import { applyWithin, changeReads, forgetDeleted, insertEvents } from './changes.ts';
import { connect } from './connection.ts';
import { rowToEvent, severityOf } from './event-rows.ts';
import { ALERT_ID, IS_FIRING, IS_RESOLUTION, migrate, STATE_SCHEMA, stateSchemaOf } from './schema.ts';
import type { Schema } from './schema.ts';
import type { Checkpoint, EventFilter, Records, StateReader, StateWriter } from './state-store.ts';

const compress = promisify(zstdCompress);
const READ_LIMIT = 1_000_000;

/** Pages of the event log end early rather than exceed this, since a single event may name thousands of alerts. */
const PAGE_BYTES = 4 * 1024 * 1024;

const filtered = <O>(
  query: SelectQueryBuilder<Schema, 'event', O>,
  filter: EventFilter,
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
  if (filter.alert != null)
    narrowed = narrowed.where(
      // The text is searched first, which is much faster than parsing it.
      sql<boolean>`instr(detail, ${JSON.stringify(filter.alert)}) > 0 and (${ALERT_ID} = ${filter.alert}
        or ${filter.alert} in (select value from json_each(detail, '$.alerts')))`,
    );
  return narrowed;
};

const openMigrated = async (name: string): Promise<DatabaseSync> => {
  const file = new DatabaseSync(name, { timeout: 5000 });
  try {
    beforeMigration(file, name, stateSchemaOf(file), STATE_SCHEMA);
    file.exec('PRAGMA journal_mode=wal; PRAGMA synchronous=full; PRAGMA foreign_keys=on');
    await migrate(file);
    file.exec('PRAGMA wal_checkpoint(truncate)'); // a schema that is only in the WAL is lost if the WAL is torn
    return file;
  } catch (cause) {
    file.close();
    throw cause;
  }
};

/**
 * Opens `state.db` of a data folder for writing, creating or migrating it. Only one writer is allowed per folder.
 */
export const openStateWriter = async (
  folder: string,
): Promise<StateWriter & { copyTo(file: string): void }> => {
  const file = await openMigrated(path.join(folder, 'state.db'));
  const db = connect(file);
  return {
    appendEvents: (events) => db.transaction().execute((transaction) => insertEvents(transaction, events)),
    hasEvents: async ([first]) =>
      first !== undefined &&
      (await db.selectFrom('event').select('id').where('key', '=', first.key).executeTakeFirst()) !==
        undefined,
    commit: (change) => db.transaction().execute((transaction) => applyWithin(transaction, change)),
    putCheckpoint: async (checkpoint) => {
      const projection = await compress(JSON.stringify(checkpoint.projection));
      await db
        .insertInto('checkpoint')
        .values({ event_id: Number(checkpoint.eventId), at: checkpoint.at, projection })
        .onConflict((conflict) => conflict.column('event_id').doUpdateSet({ at: checkpoint.at, projection }))
        .execute();
    },
    putPools: (pools) =>
      db.transaction().execute(async (transaction) => {
        for (const [name, state] of Object.entries(pools))
          await transaction
            .insertInto('pool')
            .values({ name, state })
            .onConflict((conflict) => conflict.column('name').doUpdateSet({ state }))
            .execute();
      }),
    retain: (before) =>
      db.transaction().execute(async (transaction) => {
        await transaction.deleteFrom('outbox').where('settled_at', '<', before).execute();
        await forgetDeleted(transaction, before);
        const edge = await transaction
          .selectFrom('checkpoint')
          .select(['event_id', 'at'])
          .where('at', '<=', before)
          .orderBy('event_id', 'desc')
          .executeTakeFirst();
        if (edge === undefined) return; // without a checkpoint, the state at the cutoff couldn't be rebuilt
        await transaction.deleteFrom('event').where('id', '<=', edge.event_id).execute();
        await transaction.deleteFrom('checkpoint').where('event_id', '<', edge.event_id).execute();
      }),
    copyTo: (copy) => copyDatabaseTo(file, copy),
    close: async () => {
      try {
        file.exec('PRAGMA wal_checkpoint(truncate)');
      } finally {
        file.close();
      }
    },
  };
};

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

/**
 * Reads `state.db` in any thread while another one writes. The first read opens the file, which must exist by then.
 * @param placeOf its path or URI. It throws while that isn't known; the read then fails, and the next one asks again
 */
export const readStateAt = (placeOf: () => string): StateReader & { close(): Promise<void> } => {
  const db = connect(() => new DatabaseSync(placeOf(), { readOnly: true, timeout: 5000 }));
  return {
    readEvents: async (filter, limit, cursor, order = 'newest') => {
      let query = filtered(db.selectFrom('event').selectAll(), filter);
      if (cursor !== null) query = query.where('id', order === 'newest' ? '<' : '>', Number(cursor));
      query = query.orderBy('id', order === 'newest' ? 'desc' : 'asc');
      const { count, isCut } = await pageSize(query, limit);
      const events = (await query.limit(count).execute()).map(rowToEvent);
      return { events, next: isCut ? (events.at(-1)?.id ?? null) : null };
    },
    eventDensity: async (from, to, steps) => {
      const rows = await db
        .selectFrom('event')
        .select((column) => [
          sql<number>`cast((at - ${from}) * ${steps} / ${to - from} as integer)`.as('step'),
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
      return (await filtered(counted, filter).executeTakeFirst())?.count ?? 0;
    },
    alertCounts: async (from, to, alertIds) => {
      const fired = await sql<{ id: string; count: number }>`
        select asked.value as id, count(*) as count
        from json_each(${JSON.stringify([...new Set(alertIds)])}) as asked cross join event indexed by event_firing
        where ${IS_FIRING} and ${ALERT_ID} = +asked.value and at between ${from} and ${to}
        group by asked.value`.execute(db);
      const resolved = await sql<{ count: number }>`
        select count(*) as count from event indexed by event_resolved
        where ${IS_RESOLUTION} and at between ${from} and ${to}`.execute(db);
      return {
        fired: new Map(fired.rows.map(({ id, count }) => [id, count])),
        resolved: resolved.rows[0]?.count ?? 0,
      };
    },
    eventsAfter: async (id, limit) => {
      const rows = await db
        .selectFrom('event')
        .selectAll()
        .where('id', '>', Number(id))
        .orderBy('id')
        .limit(limit)
        .execute();
      return rows.map(rowToEvent);
    },
    eventsUntil: async (id, to, kinds = []) => {
      const filter = { from: null, to, kinds, cluster: null, node: null };
      // Only the IDs are sorted: with whole events, SQLite would copy them all into a temporary file.
      const ids = filtered(db.selectFrom('event').select('id'), filter).where('id', '>', Number(id));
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
    close: () => db.destroy(),
  };
};

/** Reads the `state.db` of a data folder. */
export const openStateReader = (folder: string): ReturnType<typeof readStateAt> =>
  readStateAt(() => path.join(folder, 'state.db'));
