import { isDeepStrictEqual } from 'node:util';

import type { Kysely, Selectable, Transaction } from 'kysely';
import { z } from 'zod';

import type { Event, NewEvent } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { eventToRow, rowToEvent } from './event-rows.ts';
import type { Schema } from './schema.ts';
import { FORGOTTEN_KINDS, OUTBOX_STATES, VERSION_CHANGES, VERSION_TABLES } from './state-store.ts';
import type {
  Drafts,
  OutboxRow,
  Records,
  StateChange,
  StateReader,
  Version,
  VersionedKind,
  VersionTableName,
} from './state-store.ts';

/** Rules, alerts, receivers and messages in `state.db`. Stored JSON isn't validated, since it was written here. */

const INSERT_ROWS = 500;
const IDS = 500;

const changes = z.enum(VERSION_CHANGES);
const states = z.enum(OUTBOX_STATES);

/** Stores events in order. An event whose key exists is returned as it was stored. */
export const insertEvents = async (
  db: Transaction<Schema>,
  events: readonly NewEvent[],
): Promise<Event[]> => {
  const stored: Event[] = [];
  for (let from = 0; from < events.length; from += INSERT_ROWS) {
    const part = events.slice(from, from + INSERT_ROWS);
    await db
      .insertInto('event')
      .values(part.map(eventToRow))
      .onConflict((conflict) => conflict.column('key').doNothing())
      .execute();
    const rows = await db
      .selectFrom('event')
      .selectAll()
      .where(
        'key',
        'in',
        part.map((event) => event.key),
      )
      .orderBy('id')
      .execute();
    stored.push(...rows.map(rowToEvent));
  }
  return stored;
};

const chunks = (ids: readonly string[]): string[][] =>
  Array.from({ length: Math.ceil(ids.length / IDS) }, (_, i) => ids.slice(i * IDS, (i + 1) * IDS));

const applyAlerts = async (
  db: Transaction<Schema>,
  edits: NonNullable<StateChange['alerts']>,
): Promise<void> => {
  for (const ids of chunks(edits.remove)) await db.deleteFrom('alert').where('id', 'in', ids).execute();
  for (const alert of edits.put) {
    const text = JSON.stringify(alert);
    await db
      .insertInto('alert')
      .values({ id: alert.id, rule_id: alert.ruleId, alert: text })
      .onConflict((conflict) => conflict.column('id').doUpdateSet({ alert: text }))
      .execute();
  }
};

/** Earlier versions had no `inFlight`: they counted messages in flight as delivered. */
type StoredMemory = Omit<Records['group'], 'inFlight'> & Partial<Records['group']>;

const applyGroups = async (
  db: Transaction<Schema>,
  edits: NonNullable<StateChange['groups']>,
): Promise<void> => {
  for (const ids of chunks(edits.remove))
    await db.deleteFrom('notification_group').where('id', 'in', ids).execute();
  for (const group of edits.put) {
    const memory = JSON.stringify(group);
    await db
      .insertInto('notification_group')
      .values({ id: group.id, receiver: group.receiver, memory })
      .onConflict((conflict) => conflict.column('id').doUpdateSet({ memory }))
      .execute();
  }
};

const applyPings = async (
  db: Transaction<Schema>,
  edits: NonNullable<StateChange['pings']>,
): Promise<void> => {
  for (const ids of chunks(edits.remove)) await db.deleteFrom('ping').where('id', 'in', ids).execute();
  for (const ping of edits.put) {
    const record = JSON.stringify(ping);
    await db
      .insertInto('ping')
      .values({ id: ping.id, record })
      .onConflict((conflict) => conflict.column('id').doUpdateSet({ record }))
      .execute();
  }
};

const applyOutbox = async (db: Transaction<Schema>, change: StateChange): Promise<void> => {
  for (const row of change.outbox ?? []) {
    const values = {
      receiver: row.receiver,
      webhook: row.webhook,
      group_id: row.groupId,
      payload: row.payload,
      alerts: JSON.stringify(row.alerts),
      state: row.state,
      attempts: row.attempts,
      next_at: row.nextAt,
      created_at: row.createdAt,
      settled_at: row.settledAt,
      last_error: row.lastError,
    };
    await db
      .insertInto('outbox')
      .values({ key: row.key, ...values })
      .onConflict((conflict) =>
        conflict.column('key').doUpdateSet(values).where('outbox.state', '=', 'failed'),
      )
      .execute();
  }
  for (const attempt of change.attempts ?? [])
    await db
      .updateTable('outbox')
      .set({
        state: attempt.state,
        attempts: attempt.attempts,
        next_at: attempt.nextAt,
        settled_at: attempt.settledAt,
        last_error: attempt.lastError,
        ...(attempt.settledAt === null ? {} : { payload: new Uint8Array() }), // no longer needed, can be large
      })
      .where('key', '=', attempt.key)
      .execute();
  for (const keys of chunks(change.discarded ?? []))
    await db.deleteFrom('outbox').where('key', 'in', keys).execute();
};

const VERSIONED_KINDS = Object.keys(VERSION_TABLES) as VersionedKind[]; // the type of its keys
const tableOf = (kind: VersionedKind): VersionTableName => VERSION_TABLES[kind];

/** @throws if another change has already stored one of the versions */
const insertVersions = async (
  db: Transaction<Schema>,
  table: VersionTableName,
  versions: readonly Version<unknown>[] = [],
): Promise<void> => {
  for (const { draft, ...version } of versions) {
    const row = { ...version, draft: JSON.stringify(draft) };
    const stored = await db
      .selectFrom(table)
      .selectAll()
      .where('id', '=', row.id)
      .where('version', '>=', row.version)
      .orderBy('version')
      .execute();
    const [same] = stored;
    if (same === undefined) await db.insertInto(table).values(row).execute();
    else if (!isDeepStrictEqual({ ...same }, row))
      throw refusal(
        'version-mismatch',
        `"${row.id}" is at version ${stored.at(-1)?.version} now: somebody changed it meanwhile; read it again`,
      );
  }
};

/** Removes all versions of objects that were deleted before a time, if their kind isn't kept forever. */
export const forgetDeleted = async (db: Transaction<Schema>, before: Ms): Promise<void> => {
  for (const kind of FORGOTTEN_KINDS) {
    const table = tableOf(kind);
    const deleted = db
      .selectFrom(table)
      .select('id')
      .where('change', '=', 'deleted')
      .where('at', '<', before);
    await db.deleteFrom(table).where('id', 'in', deleted).execute();
  }
};

/** Applies a whole change within the caller's transaction. */
export const applyWithin = async (db: Transaction<Schema>, change: StateChange): Promise<Event[]> => {
  const events = await insertEvents(db, change.events ?? []);
  if (change.alerts !== undefined) await applyAlerts(db, change.alerts);
  if (change.groups !== undefined) await applyGroups(db, change.groups);
  if (change.pings !== undefined) await applyPings(db, change.pings);
  await applyOutbox(db, change);
  for (const kind of VERSIONED_KINDS) await insertVersions(db, tableOf(kind), change[kind]);
  return events;
};

const toVersion = <Kind extends VersionedKind>(
  row: Selectable<Schema[VersionTableName]>,
): Version<Drafts[Kind]> => ({
  ...row,
  change: changes.parse(row.change),
  draft: JSON.parse(row.draft) as Drafts[Kind], // written by insertVersions
});

const toOutboxRow = (row: Selectable<Schema['outbox']>): OutboxRow => ({
  key: row.key,
  receiver: row.receiver,
  webhook: row.webhook,
  groupId: row.group_id,
  payload: row.payload,
  alerts: JSON.parse(row.alerts) as string[], // written by applyOutbox
  state: states.parse(row.state),
  attempts: row.attempts,
  nextAt: row.next_at,
  createdAt: row.created_at,
  settledAt: row.settled_at,
  lastError: row.last_error,
});

type ChangeReads = Pick<
  StateReader,
  'latest' | 'versions' | 'alerts' | 'groups' | 'pings' | 'outbox' | 'waitingAt' | 'message' | 'recentOutbox'
>;

/** The read methods for these tables. */
export const changeReads = (db: Kysely<Schema>): ChangeReads => ({
  latest: async (kind, until = Number.MAX_SAFE_INTEGER) => {
    const rows = await db
      .selectFrom(tableOf(kind))
      .selectAll()
      .where('at', '<=', until)
      .orderBy('id')
      .orderBy('version', 'desc')
      .execute();
    return rows.filter((row, i) => row.id !== rows[i - 1]?.id).map(toVersion<typeof kind>);
  },
  versions: async (kind, id) => {
    const rows = await db
      .selectFrom(tableOf(kind))
      .selectAll()
      .where('id', '=', id)
      .orderBy('version', 'desc')
      .execute();
    return rows.map(toVersion<typeof kind>);
  },
  alerts: async () => {
    const rows = await db.selectFrom('alert').select('alert').orderBy('id').execute();
    return rows.map((row) => JSON.parse(row.alert) as Records['alert']); // written by applyAlerts
  },
  groups: async () => {
    const rows = await db.selectFrom('notification_group').select('memory').orderBy('id').execute();
    return rows.map((row) => {
      const memory = JSON.parse(row.memory) as StoredMemory; // written by applyGroups
      return { ...memory, inFlight: memory.inFlight ?? [] };
    });
  },
  pings: async () => {
    const rows = await db.selectFrom('ping').select('record').execute();
    return rows.map((row) => JSON.parse(row.record) as Records['ping']); // written by applyPings
  },
  outbox: async (state, limit) => {
    const rows = await db
      .selectFrom('outbox')
      .selectAll()
      .where('state', '=', state)
      .orderBy('created_at')
      .limit(limit)
      .execute();
    return rows.map(toOutboxRow);
  },
  waitingAt: (at) =>
    db
      .selectFrom('outbox')
      .select((column) => ['receiver', 'webhook', column.fn.countAll<number>().as('count')])
      .where('created_at', '<=', at)
      .where((column) => column.or([column('settled_at', 'is', null), column('settled_at', '>', at)]))
      .groupBy(['receiver', 'webhook'])
      .execute(),
  message: async (key) => {
    const row = await db.selectFrom('outbox').selectAll().where('key', '=', key).executeTakeFirst();
    return row === undefined ? null : toOutboxRow(row);
  },
  recentOutbox: async (limit) => {
    const rows = await db
      .selectFrom('outbox')
      .selectAll()
      .orderBy('created_at', 'desc')
      .limit(limit)
      .execute();
    return rows.map(toOutboxRow);
  },
});
