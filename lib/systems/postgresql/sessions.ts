import { z } from 'zod';

import type { WaitSeen } from '#lib/model/clusters/wait.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import { seriesOf } from '../activity.ts';
import type { Activity } from '../activity.ts';
import { lockQueues } from '../lock-queues.ts';
import type { Endings, LockSession } from '../lock-queues.ts';

/** Each call of `pg_blocking_pids` holds up the lock manager for a moment. */
const MAX_ASKED = 30;
/** Keeps the response small. */
const MAX_WAITERS = 500;

const msSince = (time: string): string => `(extract(epoch FROM clock_timestamp() - ${time}) * 1000)::bigint`;
/** The first word after any comments. The rest of a statement never leaves the server. */
const VERB = `substring(regexp_replace(query, '/[*]([^*]|[*]+[^*/])*[*]+/|--[^' || chr(10) || ']*', '', 'g') FROM '^[^A-Za-z]*([A-Za-z]{1,10})')`;

/**
 * All that the status needs of `pg_stat_activity`, which takes two milliseconds for a thousand sessions, and so is read once.
 *
 * To copy, rename, move or drop a database, a statement locks it, and waits five seconds for its sessions to end. Unless ours are
 * the last, leaving wouldn't help. Reading `pg_locks` holds up other sessions, so that comes last.
 */
export const SESSIONS = `(
  WITH others AS MATERIALIZED (
    SELECT pid, application_name, backend_type, state, wait_event_type, wait_event, xact_start, query_start, state_change,
      CASE WHEN state = 'active' THEN query END AS query
    FROM pg_stat_get_activity(NULL) WHERE pid <> pg_backend_pid()
  ), activity AS MATERIALIZED (
    SELECT * FROM others WHERE state = 'active' OR backend_type = 'startup'
  ), waiters AS MATERIALIZED (
    SELECT pid, CASE WHEN row_number() OVER (ORDER BY query_start NULLS FIRST) <= ${MAX_ASKED} THEN pg_blocking_pids(pid) END AS blockers
    FROM activity WHERE wait_event_type = 'Lock' AND wait_event <> 'advisory'
    AND (backend_type = 'startup' OR backend_type = 'client backend' AND query_start < now() - interval '0.5 s')
    ORDER BY query_start NULLS FIRST LIMIT ${MAX_WAITERS}
  ), commits AS (
    SELECT * FROM activity WHERE wait_event ~* '^(SyncRep|XactSync|WALSync|WALWrite(Lock)?)$' AND backend_type = 'client backend'
    AND state_change < now() - interval '0.5 s'
  )
  SELECT json_build_object(
    'count', (SELECT count(*) FROM pg_stat_get_backend_idset()),
    'activity', (
      SELECT json_build_object(
        'active', count(*) FILTER (WHERE state = 'active'),
        'inTransaction', count(*) FILTER (WHERE state LIKE 'idle in%'),
        'idle', count(*) FILTER (WHERE state = 'idle'),
        'lock', count(*) FILTER (WHERE wait_event_type = 'Lock'),
        'disk', count(*) FILTER (WHERE wait_event_type = 'IO' OR wait_event IN ('WALWrite', 'WALWriteLock')),
        'replicas', count(*) FILTER (WHERE wait_event = 'SyncRep'),
        'transaction', greatest(0, ${msSince('min(xact_start)')} / 1000.0)::float
      ) FROM others WHERE backend_type = 'client backend' AND application_name <> 'quorate'
    ),
    'replay', (SELECT wait_event FROM activity WHERE backend_type = 'startup'),
    'commit', (
      SELECT json_build_object('event', wait_event, 'id', concat(pid, ' ', xact_start), 'count', count(*) OVER (), 'ageMs', ${msSince('state_change')})
      FROM commits ORDER BY xact_start LIMIT 1
    ),
    'locks', (
      SELECT json_agg(json_build_object(
        'pid', pid, 'user', pg_get_userbyid(usesysid), 'application', application_name, 'type', backend_type, 'state', state, 'verb', ${VERB},
        'began', xact_start, 'ageMs', ${msSince('coalesce(xact_start, query_start)')}, 'waitedMs', ${msSince('query_start')},
        'lock', CASE WHEN waiters.pid IS NOT NULL THEN wait_event END, 'blockers', blockers
      ))
      FROM (SELECT pid AS id FROM waiters UNION SELECT unnest(blockers) FROM waiters) ids
      JOIN LATERAL pg_stat_get_activity(id) a ON true LEFT JOIN waiters USING (pid)
    ),
    'isInTheWay', CASE WHEN EXISTS (
      SELECT FROM activity WHERE application_name <> 'quorate' AND query ~* '(create|alter|drop)[[:space:]]+database'
    ) THEN EXISTS (
      SELECT FROM pg_locks l JOIN pg_database d ON d.oid = l.objid
      WHERE classid = 'pg_database'::regclass AND d.datname = current_database() AND granted AND mode IN ('ShareLock', 'AccessExclusiveLock')
      AND NOT EXISTS (
        SELECT FROM pg_stat_activity a
        WHERE datid = d.oid AND backend_type = 'client backend' AND application_name <> 'quorate' AND a.pid <> l.pid
      )
    ) END
  )
)`;

const READ_ONLY_DATABASES = `SELECT setdatabase FROM pg_db_role_setting
  WHERE setrole = 0 AND setconfig::text ~* 'default_transaction_read_only=(on|t|y|1)'`;

/**
 * Before PostgreSQL 15, reading these makes the server write them to a file, and waits for that. A session publishes its rollbacks
 * only once it has used a table, which a write to a read-only database never does, so those of the last second are counted here.
 */
export const COUNTERS = `CASE WHEN current_setting('server_version_num')::int >= 150000 THEN (
  SELECT json_build_object(
    'begun', txid_snapshot_xmax(txid_current_snapshot()),
    'done', sum(pg_stat_get_db_tuples_inserted(oid) + pg_stat_get_db_tuples_updated(oid) + pg_stat_get_db_tuples_deleted(oid)),
    'committed', sum(pg_stat_get_db_xact_commit(oid)),
    'rolledBack', sum(pg_stat_get_db_xact_rollback(oid)),
    'toReadOnly', CASE WHEN EXISTS (${READ_ONLY_DATABASES}) THEN (
      SELECT count(*) FROM pg_stat_get_activity(NULL) WHERE datid IN (${READ_ONLY_DATABASES})
      AND state_change > now() - interval '1 s' AND query ~* '^[^a-z]*(insert|update|delete)'
    ) END
  ) FROM pg_database
) END`;

const Locking = z.object({
  pid: z.number(),
  user: z.string().nullable(),
  application: z.string().nullable(),
  type: z.string().nullable(),
  state: z.string().nullable(),
  verb: z.string().nullable(),
  began: z.string().nullable(),
  ageMs: z.number().nullable(),
  waitedMs: z.number().nullable(),
  lock: z.string().nullable(),
  blockers: z.array(z.number()).nullable(),
});

export const Sessions = z.object({
  count: z.number().optional(),
  activity: z.record(z.string(), z.number()).optional(),
  /** What the process that replays the log waits for. */
  replay: z.string().nullish(),
  commit: z
    .object({ event: z.string(), id: z.string(), count: z.number(), ageMs: z.number().optional() })
    .nullish(),
  locks: z.array(Locking).nullish(),
  isInTheWay: z.boolean().nullish(),
});

/** A statement that copies our database waits five seconds for us to leave. */
const LONGEST_PAUSE_MS: Ms = 2900;
const PAUSE_MS_PER_SESSION = 3;

/** For how long the sessions needn't be read again. Those that wait tell since when, so they are reported no later. */
export const pauseAfter = ({ count = 0, commit, locks }: z.infer<typeof Sessions>): Ms =>
  commit == null && locks == null ? Math.min(LONGEST_PAUSE_MS, count * PAUSE_MS_PER_SESSION) : 0;

const ENDINGS: Endings = {
  session: (pid) => `SELECT pg_terminate_backend(${pid})`,
  statement: (pid) => `SELECT pg_cancel_backend(${pid})`,
};

const sessionOf = (row: z.infer<typeof Locking>): LockSession => {
  const { pid, type, state, lock, waitedMs, blockers } = row;
  const ofClient = /^(?:tuple|transactionid|spectoken)$/.test(lock ?? '') ? 'row' : 'table';
  return {
    id: String(pid),
    transaction: row.began ?? '',
    names: {
      user: row.user ?? '',
      application: row.application || (type === 'client backend' ? '' : (type ?? '')),
    },
    verb: type === 'autovacuum worker' ? 'VACUUM' : (row.verb ?? ''),
    isIdle: state?.startsWith('idle') === true,
    ageMs: row.ageMs ?? 0,
    wait:
      // It may have got its lock since.
      lock === null || blockers?.length === 0
        ? null
        : {
            for: type === 'startup' ? 'log' : ofClient,
            ms: waitedMs ?? 0,
            blockers: blockers?.map(String) ?? null,
          },
  };
};

/**
 * What the sessions of a server wait for.
 * @param position how much of its WAL is on disk; null: it doesn't tell
 */
export const waitsOf = ({ commit, locks }: z.infer<typeof Sessions>, position: number | null): WaitSeen[] => {
  const queues = lockQueues((locks ?? []).map(sessionOf), ENDINGS);
  if (commit == null) return queues;
  const { event, id, ...queue } = commit;
  if (event === 'SyncRep') return [{ for: 'replicas', ...queue, head: id }, ...queues];
  // Amazon Aurora tells no position, but waits like this only to commit.
  if (event === 'XactSync') return [{ for: 'disk', ...queue, head: id }, ...queues];
  // A long transaction may wait for the disk again and again, but then the position moves.
  return position === null ? queues : [{ for: 'disk', ...queue, head: String(position) }, ...queues];
};

/** For a server whose status isn't read by SQL. Only a primary has clients that write. */
export const TRAFFIC = `CASE WHEN NOT pg_is_in_recovery() AND pg_has_role('pg_read_all_stats', 'USAGE') THEN json_build_object(
  'position', pg_current_wal_flush_lsn() - '0/0', 'sessions', ${SESSIONS}, 'counters', ${COUNTERS}
) END`;

export const Counters = z.object({
  begun: z.number(),
  done: z.number(),
  committed: z.number().optional(),
  rolledBack: z.number(),
  toReadOnly: z.number().nullable(),
});

/** What the clients of a server do. */
export const activityOf = (
  sessions: z.infer<typeof Sessions> | null | undefined,
  counters: z.infer<typeof Counters> | null | undefined,
): Activity => ({
  ...sessions?.activity,
  ...(counters?.committed !== undefined && { commits: counters.committed, rollbacks: counters.rolledBack }),
});

const Traffic = z.object({ position: z.number(), sessions: Sessions, counters: Counters.nullable() });

/** Converts the value of `TRAFFIC`; undefined if it has none. */
export const trafficOf = (value: unknown): ClientResult['traffic'] => {
  const { position, sessions, counters } = Traffic.safeParse(value).data ?? {};
  if (sessions === undefined) return undefined;
  return {
    waiting: waitsOf(sessions, position ?? null),
    ...(counters && { counters }),
    series: seriesOf(activityOf(sessions, counters)),
  };
};
