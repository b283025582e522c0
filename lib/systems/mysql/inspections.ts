import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import { withoutLiterals } from '#lib/model/evidence/redact.ts';

import { countsOf, propertiesOf, SAMPLES, settingsOf, syncFaultOf, tableOf } from '../inspection.ts';
import type { Inspection, Inspections } from '../inspection.ts';
import { sessionTable } from '../session-table.ts';
import type { NamedRow } from './channels.ts';
import {
  listedIn,
  lockSessionsOf,
  rowLocksQuery,
  SESSIONS_QUERY,
  sessionsIn,
  TABLE_LOCKS_QUERY,
  TRANSACTIONS_QUERY,
} from './sessions.ts';

const run = (request: string, ...statements: string[]): RequestKind => ({
  protocol: 'mysql',
  request,
  statements,
  isSql: true,
  parse: 'json',
});

const Results = z.array(z.array(z.record(z.string(), z.string())));
const rowsIn = (body: unknown): NamedRow[] => Results.parse(body)[0] ?? [];
const variablesIn = (body: unknown): Record<string, string> =>
  Object.fromEntries(rowsIn(body).map(({ Variable_name: name = '', Value: value = '' }) => [name, value]));

/** With the name of its distribution. `usageRules` has this field. */
const versionOf = (known: Readonly<Record<string, unknown>>): string => String(known.serverVersion ?? '');
const isMariadb = (known: Fields): boolean => versionOf(known).includes('MariaDB');
const hostOf = ({ host = '' }: NamedRow): string => host.replace(/:\d+$/, '');
const PROCESS = 'GRANT PROCESS ON *.* TO quorate';

const sessions: Inspection = {
  command: SESSIONS_QUERY,
  grant: PROCESS,
  request: (known) =>
    run('sessions', SESSIONS_QUERY, TRANSACTIONS_QUERY, TABLE_LOCKS_QUERY, rowLocksQuery(versionOf(known))),
  read: (body) => {
    const [listed = [], transactions = [], tableLocks = [], rowLocks = []] = Results.parse(body);
    const rows = sessionsIn(listedIn(listed), transactions);
    const all = lockSessionsOf({ sessions: rows, tableLocks, rowLocks });
    const blockers = new Set(all.flatMap(({ wait }) => wait?.blockers ?? []));
    const shown = all.flatMap(({ id, wait, ageMs, isIdle, transaction }, i) => {
      const row = rows[i] ?? {};
      const isAtRest =
        isIdle ||
        (/^(?:Slave_SQL|Connect|Query)$/.test(row.command ?? '') && row.info === '') ||
        row.info === 'Group replication applier module';
      if (isAtRest && transaction === '' && wait === null && !blockers.has(id)) return [];
      const state = isIdle ? (transaction === '' ? 'Sleep' : 'Sleep, in transaction') : (row.state ?? '');
      return {
        id,
        blockers: wait?.blockers ?? [],
        user: row.user ?? '',
        client: hostOf(row),
        state: `${wait?.for === 'row' ? 'LOCK WAIT' : state}${wait?.isGuessed === true ? ' (blocker guessed)' : ''}`,
        ageMs,
        statement: withoutLiterals(row.info ?? '', 'mysql'),
      };
    });
    return { table: sessionTable(shown) };
  },
};

const connections: Inspection = {
  command: SESSIONS_QUERY,
  grant: PROCESS,
  request: run('connections', SESSIONS_QUERY),
  read: (body) => ({
    table: countsOf(
      listedIn(rowsIn(body))
        .filter(({ user, command }) => user !== 'system user' && command !== 'Daemon')
        .map((row) => ({ user: row.user, host: hostOf(row), database: row.db, command: row.command })),
    ),
  }),
};

const PENDING = ['Innodb_data_pending_fsyncs', 'Innodb_os_log_pending_fsyncs'];
const SYNCED = ['Innodb_data_fsyncs', 'Innodb_os_log_fsyncs'];

const SYNCS = `SHOW GLOBAL STATUS WHERE Variable_name LIKE 'Innodb%fsyncs' OR Variable_name IN ('Innodb_lsn_current', 'Innodb_lsn_flushed')`;

/** MariaDB doesn't count the syncs of its redo log. By default it flushes that once a second, so it must move in two. */
const isLogStuck = (
  samples: readonly Record<string, string>[],
  flushSeconds: string | undefined,
): boolean => {
  const [{ Innodb_lsn_current: written, Innodb_lsn_flushed: flushed } = {}] = samples;
  return (
    flushSeconds === '1' &&
    Number(written) > Number(flushed) &&
    samples.every((each) => each.Innodb_lsn_flushed === flushed)
  );
};

const storage: Inspection = {
  command: "SHOW GLOBAL STATUS LIKE 'Innodb%'",
  request: run('storage', SYNCS, 'SELECT @@innodb_flush_log_at_timeout AS seconds'),
  samples: SAMPLES,
  read: (last, bodies) => {
    const samples = bodies.map(variablesIn);
    const syncs = samples.map((each) =>
      PENDING.some((name) => Number(each[name]) > 0) ? SYNCED.map((name) => each[name]).join() : null,
    );
    const fault = isLogStuck(samples, Results.parse(last)[1]?.[0]?.seconds)
      ? 'sync-slow'
      : syncFaultOf(syncs);
    return { fault, table: propertiesOf(fault === undefined ? {} : variablesIn(last)) };
  },
};

const ERROR_LOG = `SELECT UNIX_TIMESTAMP(LOGGED) * 1000 AS at, PRIO AS level, ERROR_CODE AS code, LEFT(DATA, 600) AS text
  FROM performance_schema.error_log WHERE PRIO IN ('Error', 'Warning') ORDER BY LOGGED DESC LIMIT 300`;

const errors: Inspection = {
  command: 'SELECT * FROM performance_schema.error_log',
  grant: 'GRANT SELECT ON performance_schema.error_log TO quorate',
  request: (known) =>
    isMariadb(known) || versionOf(known).startsWith('5.') ? null : run('errors', ERROR_LOG),
  read: (body) => ({
    lines: rowsIn(body).map(({ at, level = '', code, text }) => ({
      at: Number(at),
      level: level === 'Error' ? 'error' : 'warn',
      line: `[${level.toUpperCase()}] [${code}] ${text}`,
    })),
  }),
};

const settings: Inspection = {
  command: 'SHOW GLOBAL VARIABLES',
  request: run('settings', 'SHOW GLOBAL VARIABLES'),
  read: (body) =>
    settingsOf(
      variablesIn(body),
      /^(?:gtid_(?:\w+_pos|binlog_state|executed|owned|purged)|version\w*|wsrep_start_position|timestamp|innodb_buffer_pool_(?:dump|load)_(?:now|abort))$/,
    ),
};

/** Those of any server. */
const common = { sessions, connections, storage, errors, settings } satisfies Inspections;

/** MySQL 8.0.22 has renamed the statement and its columns. */
const CHANNEL =
  /^(?:(?:Source|Master)_(?:Host|Port)|Channel_Name|Connection_name|(?:Replica|Slave)_(?:IO|SQL)_(?:State|Running\w*)|Seconds_Behind_\w+|Last_(?:IO|SQL)_Error)$/;

export const replicationInspections: Inspections = {
  ...common,
  replication: {
    command: 'SHOW REPLICA STATUS',
    request: (known) => {
      if (known.role === 'leader') return null;
      const isOld = /^(?:5\.|8\.0\.(?:1?\d|2[01])\b)/.test(versionOf(known));
      return run(
        'replication',
        `SHOW ${isMariadb(known) ? 'ALL SLAVES' : isOld ? 'SLAVE' : 'REPLICA'} STATUS`,
      );
    },
    read: (body) => ({
      table: propertiesOf(
        Object.fromEntries(Object.entries(rowsIn(body)[0] ?? {}).filter(([name]) => CHANNEL.test(name))),
      ),
    }),
  },
};

export const groupInspections: Inspections = {
  ...common,
  members: {
    command: 'SELECT * FROM performance_schema.replication_group_members',
    request: run(
      'members',
      `SELECT MEMBER_HOST AS host, MEMBER_PORT AS port, MEMBER_STATE AS state, MEMBER_ROLE AS role, MEMBER_VERSION AS version
      FROM performance_schema.replication_group_members`,
    ),
    read: (body) => ({ table: tableOf(rowsIn(body)) }),
  },
};

const WSREP =
  /^wsrep_(?:cluster_(?:status|size|state_uuid)|local_state_comment|local_(?:recv|send)_queue|flow_control_(?:active|paused)|last_committed|incoming_addresses|evs_delayed|ready)$/;

export const galeraInspections: Inspections = {
  ...common,
  members: {
    command: "SHOW GLOBAL STATUS LIKE 'wsrep%'",
    request: run('members', "SHOW GLOBAL STATUS LIKE 'wsrep%'"),
    read: (body) => ({
      table: propertiesOf(
        Object.fromEntries(Object.entries(variablesIn(body)).filter(([name]) => WSREP.test(name))),
      ),
    }),
  },
};
