import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import { withoutLiterals } from '#lib/model/evidence/redact.ts';

import { Row, SAMPLES, settingsOf, syncFaultOf, tableOf } from '../inspection.ts';
import type { Inspected, Inspection, Inspections } from '../inspection.ts';
import { sessionTable } from '../session-table.ts';
import { message } from './status.ts';

const TIMEOUT_MS = 2000;
const MAX_SESSIONS = 300;
/** Each call of `pg_blocking_pids` holds up the lock manager for a moment. */
const MAX_ASKED = 50;

const select = (request: string, query: string): RequestKind => ({
  protocol: 'postgresql',
  request,
  statements: [message(TIMEOUT_MS, `(SELECT coalesce(json_agg(r), '[]') FROM (${query}) r)`)],
  isSql: true,
  parse: 'json',
});

const rowsIn = <T>(row: z.ZodType<T>, body: unknown): T[] => z.tuple([z.array(row)]).parse(body)[0];
const asTable = (body: unknown): Inspected => ({ table: tableOf(rowsIn(Row, body)) });

const Session = z.object({
  pid: z.number(),
  user: z.string().nullable(),
  client: z.string().nullable(),
  state: z.string(),
  ageMs: z.number().nullable(),
  query: z.string().nullable(),
  blockers: z.array(z.number()).nullable(),
});

const WAL_END = `CASE WHEN pg_is_in_recovery() THEN pg_last_wal_replay_lsn() ELSE pg_current_wal_lsn() END`;

/** A replica has the settings of its own role, and our session some of its own. */
const SETTINGS = `SELECT name, setting || CASE WHEN setting ~ '^(-1|0)$' THEN '' WHEN unit ~ '^[0-9]' THEN ' × ' || unit ELSE coalesce(' ' || unit, '') END AS value
  FROM pg_settings WHERE source NOT IN ('client', 'session') AND context <> 'internal'
  UNION ALL SELECT 'default_transaction_read_only.databases', coalesce(string_agg(datname, ', ' ORDER BY datname), '')
  FROM pg_db_role_setting JOIN pg_database d ON d.oid = setdatabase
  WHERE setrole = 0 AND setconfig::text ~* 'default_transaction_read_only=(on|t|y|1)'`;

/** All of them need only `pg_monitor`. */
export const inspections = {
  sessions: {
    command: 'SELECT *, pg_blocking_pids(pid) FROM pg_stat_activity',
    request: select(
      'sessions',
      `SELECT pid, usename AS "user", coalesce(nullif(application_name, ''), host(client_addr), backend_type) AS client,
        concat_ws(', ', state, CASE WHEN wait_event_type <> 'Client' THEN wait_event_type || ':' || wait_event END) AS state,
        (extract(epoch FROM clock_timestamp() - coalesce(xact_start, query_start)) * 1000)::bigint AS "ageMs", left(query, 1000) AS query,
        CASE WHEN wait_event_type = 'Lock' AND row_number() OVER (PARTITION BY wait_event_type ORDER BY query_start NULLS FIRST) <= ${MAX_ASKED}
          THEN pg_blocking_pids(pid) END AS blockers
      FROM pg_stat_activity WHERE pid <> pg_backend_pid() AND application_name <> 'quorate'
      AND (state <> 'idle' AND backend_type <> 'walsender' OR wait_event_type = 'Lock')
      ORDER BY coalesce(xact_start, query_start) NULLS FIRST LIMIT ${MAX_SESSIONS}`,
    ),
    read: (body) => ({
      table: sessionTable(
        rowsIn(Session, body).map(({ pid, user, client, state, ageMs, query, blockers }) => ({
          id: String(pid),
          blockers: blockers?.map(String) ?? [],
          user: user ?? '',
          client: client ?? '',
          state,
          ageMs: ageMs ?? 0,
          statement: withoutLiterals(query ?? '', 'postgresql'),
        })),
      ),
    }),
  },
  connections: {
    command:
      'SELECT count(*), usename, application_name, client_addr, state FROM pg_stat_activity GROUP BY 2, 3, 4, 5',
    request: select(
      'connections',
      `SELECT count(*), usename AS "user", application_name AS application, host(client_addr) AS host, datname AS database, state
      FROM pg_stat_activity WHERE backend_type = 'client backend' AND application_name <> 'quorate'
      GROUP BY 2, 3, 4, 5, 6 ORDER BY 1 DESC LIMIT 50`,
    ),
    read: asTable,
  },
  storage: {
    command: "SELECT pid, backend_type, wait_event FROM pg_stat_activity WHERE wait_event ~* 'sync$'",
    // The position on disk moves with each sync of the WAL, so it tells one from the next.
    request: select(
      'storage',
      `SELECT pid, backend_type, wait_event,
        CASE WHEN pg_is_in_recovery() THEN pg_last_wal_receive_lsn() ELSE pg_current_wal_flush_lsn() END AS flushed
      FROM pg_stat_activity WHERE wait_event ~* '^WALSync$' ORDER BY pid LIMIT 1`,
    ),
    samples: SAMPLES,
    read: (_last, samples) => {
      const syncs = samples.map((body) => rowsIn(Row, body)[0]);
      const fault = syncFaultOf(syncs.map((row) => (row === undefined ? null : JSON.stringify(row))));
      return { fault, table: tableOf(fault === undefined ? [] : syncs.filter((row) => row !== undefined)) };
    },
  },
  replication: {
    command: 'SELECT * FROM pg_stat_replication; SELECT * FROM pg_stat_wal_receiver',
    request: select(
      'replication',
      `SELECT 'to ' || concat_ws(' ', application_name, host(client_addr)) AS stream, state, sync_state AS sync, flush_lsn AS flushed,
        replay_lsn AS replayed, date_trunc('second', now() - reply_time) AS silent, NULL AS slot FROM pg_stat_replication
      UNION ALL SELECT 'from ' || sender_host, status, NULL, pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn(),
        date_trunc('second', now() - last_msg_receipt_time), slot_name FROM pg_stat_wal_receiver LIMIT 50`,
    ),
    read: asTable,
  },
  slots: {
    command: 'SELECT * FROM pg_replication_slots',
    request: select(
      'slots',
      `SELECT slot_name AS slot, slot_type AS type, active, to_json(s) ->> 'wal_status' AS wal_status,
        pg_size_pretty(${WAL_END} - restart_lsn) AS retained, greatest(age(xmin), age(catalog_xmin)) AS xmin_age
      FROM pg_replication_slots s ORDER BY restart_lsn LIMIT 50`,
    ),
    read: asTable,
  },
  settings: {
    command: 'SELECT name, setting FROM pg_settings',
    request: select('settings', SETTINGS),
    read: (body) =>
      settingsOf(
        Object.fromEntries(
          rowsIn(z.object({ name: z.string(), value: z.string() }), body).map(({ name, value }) => [
            name,
            value,
          ]),
        ),
        /^transaction_/,
      ),
  },
} satisfies Inspections;

/** For a system that manages PostgreSQL, if Quorate has a login for the database. */
export const managedInspections: Inspections = Object.fromEntries(
  Object.entries(inspections).map(([name, each]: [string, Inspection]) => [
    name,
    { ...each, isOfClients: true },
  ]),
);
