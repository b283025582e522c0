import type { WaitSeen } from '#lib/model/clusters/wait.ts';

import { changesSchema, lockQueues } from '../lock-queues.ts';
import type { Endings, LockSession } from '../lock-queues.ts';
import type { NamedRow } from './channels.ts';

/** Without the privilege PROCESS, it lists only our own. For `information_schema.PROCESSLIST`, the server writes a table to its disk. */
export const SESSIONS_QUERY = 'SHOW PROCESSLIST';
export const GRANTS_QUERY = 'SHOW GRANTS';

/** The following hold up InnoDB or read much, so they are sent only while something may wait. */
export const TRANSACTIONS_QUERY = `SELECT trx_mysql_thread_id AS id, trx_started AS began, trx_state AS trxState, trx_rows_locked AS locked,
  trx_rows_modified AS modified, TIMESTAMPDIFF(SECOND, CONVERT_TZ(trx_started, 'SYSTEM', @@time_zone), NOW()) AS age
  FROM information_schema.INNODB_TRX`;
const OBJECT = "CONCAT_WS('.', OBJECT_TYPE, OBJECT_SCHEMA, OBJECT_NAME)";
export const TABLE_LOCKS_QUERY = `SELECT PROCESSLIST_ID AS id, ${OBJECT} AS object, LOCK_TYPE AS type, LOCK_STATUS AS status
  FROM performance_schema.metadata_locks JOIN performance_schema.threads ON THREAD_ID = OWNER_THREAD_ID
  WHERE ${OBJECT} IN (SELECT ${OBJECT} FROM performance_schema.metadata_locks WHERE LOCK_STATUS = 'PENDING') LIMIT 2000`;
/** MySQL 8 has moved these out of `information_schema`. */
const ROW_LOCKS_QUERIES = {
  performance: `SELECT r.PROCESSLIST_ID AS id, b.PROCESSLIST_ID AS blocker FROM performance_schema.data_lock_waits
    JOIN performance_schema.threads r ON r.THREAD_ID = REQUESTING_THREAD_ID JOIN performance_schema.threads b ON b.THREAD_ID = BLOCKING_THREAD_ID LIMIT 500`,
  information: `SELECT r.trx_mysql_thread_id AS id, b.trx_mysql_thread_id AS blocker FROM information_schema.INNODB_LOCK_WAITS
    JOIN information_schema.INNODB_TRX r ON r.trx_id = requesting_trx_id JOIN information_schema.INNODB_TRX b ON b.trx_id = blocking_trx_id LIMIT 500`,
} as const;

export const rowLocksQuery = (version: string): string =>
  ROW_LOCKS_QUERIES[/^5\.|MariaDB/.test(version) ? 'information' : 'performance'];

const OF_SERVER = /^(?:Daemon|Binlog Dump|Slave_IO)/;
const WAITS_FOR_TABLE = /^Waiting for (?:.*lock|table flush)$/;
const COMMITS = /^(?:waiting for handler commit|query end|commit|writing to binlog|waiting for disk space)/i;
/** A wait for a row has no state of its own. */
const WRITES = /^(?:INSERT|UPDATE|DELETE|REPLACE|CALL)$/i;
/** These locks let all ordinary statements pass. */
const WEAK =
  /^(?:SHARED_(?:READ|WRITE|WRITE_LOW_PRIO|HIGH_PRIO|UPGRADABLE)|INTENTION_EXCLUSIVE|BACKUP_(?:\w*DML|DDL|COMMIT))$/;
/** Writing this many rows to the binary log may take long. */
const LARGE_ROWS = 10_000;

const ENDINGS: Endings = { session: (id) => `KILL ${id}`, statement: (id) => `KILL QUERY ${id}` };
/** The administrator of Amazon RDS or Aurora may lack the privilege to end the sessions of others. */
const RDS_ENDINGS: Endings = {
  session: (id) => `CALL mysql.rds_kill(${id})`,
  statement: (id) => `CALL mysql.rds_kill_query(${id})`,
};

/** Amazon's own user is always connected. */
export const endingsAmong = (listed: readonly NamedRow[]): Endings =>
  listed.some(({ user }) => user === 'rdsadmin') ? RDS_ENDINGS : ENDINGS;

const verbOf = ({ info = '' }: NamedRow): string =>
  /[a-z]+/i.exec(info.replace(/^\s*\/\*.*?\*\//s, ''))?.[0] ?? '';
const isApplier = ({ user }: NamedRow): boolean => user === 'system user';
/** The end of a migration may take long by itself. */
export const isCommitting = (row: NamedRow): boolean =>
  !isApplier(row) &&
  !changesSchema({ verb: verbOf(row) }) &&
  (COMMITS.test(row.state ?? '') || /^COMMIT$/i.test(verbOf(row)));

/** Those of replication and of the server itself are as old as their connection. */
export const isClient = (row: NamedRow): boolean => !isApplier(row) && !OF_SERVER.test(row.command ?? '');
export const ownUserIn = (listed: readonly NamedRow[]): string | undefined =>
  listed.find(({ info }) => info === SESSIONS_QUERY)?.user;
export const waitsForTable = ({ state = '' }: NamedRow): boolean => WAITS_FOR_TABLE.test(state);
export const waitsForRow = ({ trxState }: NamedRow): boolean => trxState === 'LOCK WAIT';

/** Whether the rows of `GRANTS_QUERY` have that privilege. Asking for what needs it would be logged. */
export const seesSessions = (grants: readonly NamedRow[]): boolean =>
  grants
    .flatMap(Object.values)
    .some((grant) => /^GRANT .*\b(?:PROCESS|ALL PRIVILEGES)\b.* ON \*\.\* /.test(grant));

/** The rows of `SESSIONS_QUERY`, with their names in lower case. */
export const listedIn = (rows: readonly NamedRow[]): NamedRow[] =>
  rows.map((row) =>
    Object.fromEntries(Object.entries(row).map(([name, value]) => [name.toLowerCase(), value])),
  );

/** Whether a listed session is worth a closer look. */
export const mayWait = (row: NamedRow): boolean =>
  Number(row.time) > 0 &&
  (waitsForTable(row) ||
    isCommitting(row) ||
    (isApplier(row) ? changesSchema({ verb: verbOf(row) }) : WRITES.test(verbOf(row))));

/** The listed sessions that may wait or hold a lock, each with its transaction. */
export const sessionsIn = (listed: readonly NamedRow[], transactions: readonly NamedRow[]): NamedRow[] => {
  const byId = new Map(transactions.map((row) => [row.id, row]));
  const own = ownUserIn(listed);
  return listed
    .map((row): NamedRow => ({ ...row, ...byId.get(row.id) }))
    .filter(
      ({ user, command = '', time, began }) =>
        !OF_SERVER.test(command) &&
        (began !== undefined || (Number(time) > 0 && !(user === own && command === 'Sleep'))),
    );
};

/** The hosts of the replicas among the listed sessions. `SHOW REPLICAS` would need a privilege that also allows reading all changes. */
export const replicasIn = (listed: readonly NamedRow[]): string[] =>
  listed.flatMap(({ command = '', host = '' }) => (command.startsWith('Binlog Dump') ? host : [])).sort();

/** The results of the queries for a closer look. Those about locks have no rows if the login may not see them. */
export interface CloserLook {
  readonly sessions: readonly NamedRow[];
  readonly tableLocks: readonly NamedRow[];
  readonly rowLocks: readonly NamedRow[];
}

const sessionOf = (row: NamedRow): LockSession => {
  const { id = '', began = '', user = '', host = '', command, time, age = '' } = row;
  const lock = waitsForTable(row) ? 'table' : waitsForRow(row) ? 'row' : null;
  return {
    id,
    transaction: began,
    names: { user, host: host.replace(/:\d+$/, '') },
    verb: verbOf(row),
    isIdle: command === 'Sleep',
    ageMs: 1000 * Math.max(Number(time), Number(age)),
    wait: lock && { for: isApplier(row) ? 'log' : lock, ms: 1000 * Number(time), blockers: [] },
  };
};

const tableHolders = (id: string, locks: readonly NamedRow[]): string[] => {
  const wanted = locks.find((each) => each.id === id && each.status === 'PENDING');
  const others = locks.filter((each) => each.id !== id && each.object === wanted?.object);
  const isStrong = ({ type = '' }: NamedRow): boolean => !WEAK.test(type);
  // A weak request also waits behind a strong one that waits itself.
  const ahead = others.filter((each) =>
    wanted && isStrong(wanted) ? each.status === 'GRANTED' : isStrong(each),
  );
  return ahead.map((each) => each.id ?? '');
};

/** Who fits best as the holder of a lock, by what the sessions do and how old they are. */
const likelyHolders = (
  waiter: LockSession,
  isForRow: boolean,
  all: readonly LockSession[],
  rows: readonly NamedRow[],
): string[] => {
  const longestMs = (waiters: readonly LockSession[]): number =>
    Math.max(...waiters.map(({ wait }) => wait?.ms ?? 0));
  const waiters = all.filter(({ wait }) => wait !== null);
  const [front] = waiters.filter(changesSchema).sort((a, b) => (b.wait?.ms ?? 0) - (a.wait?.ms ?? 0));
  if (!isForRow && front !== undefined && front !== waiter) return [front.id];
  const older = rows.flatMap((row, i) => {
    const session = all[i];
    const isOlder = session?.wait === null && session.ageMs + 1000 >= longestMs(waiters);
    return isOlder && !isApplier(row) ? { ...session, row } : [];
  });
  if (isForRow) return older.filter(({ row }) => Number(row.locked) > 0).map(({ id }) => id);
  const atWork = older.filter(({ isIdle, transaction }) => !isIdle || transaction !== '');
  // `mysqldump` marks its statements.
  const locking = atWork.filter(
    (each) => changesSchema(each) || each.row.info?.includes('SQL_NO_CACHE') === true,
  );
  // After `LOCK TABLES`, the holder looks like any idle connection of a pool.
  const found =
    front !== undefined && atWork.length > 0
      ? atWork
      : locking.length > 0 || older.length > 1
        ? locking
        : older;
  return found.map(({ id }) => id);
};

/** A replica applies a change of the schema alone. Its `TIME` is that since the source began it. */
const migrationsIn = (rows: readonly NamedRow[]): WaitSeen[] =>
  rows
    .filter((row) => isApplier(row) && !waitsForTable(row))
    .map(sessionOf)
    .filter(changesSchema)
    .map(({ id, verb, ageMs }) => ({
      for: 'replay',
      count: 1,
      head: id,
      blocker: { session: id, ageMs, statement: verb.toUpperCase(), isIdle: false, command: '' },
    }));

/** Each session with those that it waits for. */
export const lockSessionsOf = ({ sessions: rows, tableLocks, rowLocks }: CloserLook): LockSession[] => {
  const all = rows.map(sessionOf);
  return all.map((session, i): LockSession => {
    const { id, wait } = session;
    if (wait === null) return session;
    const isForRow = !waitsForTable(rows[i] ?? {});
    const named = isForRow
      ? rowLocks.flatMap((each) => (each.id === id ? (each.blocker ?? []) : []))
      : tableHolders(id, tableLocks);
    if (named.length > 0) return { ...session, wait: { ...wait, blockers: named } };
    return {
      ...session,
      wait: { ...wait, blockers: likelyHolders(session, isForRow, all, rows), isGuessed: true },
    };
  });
};

/** What the sessions of a server wait for. */
export const waitsOf = (look: CloserLook, endings = ENDINGS): WaitSeen[] => {
  const { sessions: rows } = look;
  const commits = rows.filter(
    (row) => Number(row.time) > 0 && isCommitting(row) && !(Number(row.modified) > LARGE_ROWS),
  );
  const [first] = commits.toSorted((a, b) => Number(b.time) - Number(a.time) || Number(a.id) - Number(b.id));
  const queues = [...lockQueues(lockSessionsOf(look), endings), ...migrationsIn(rows)];
  return first === undefined
    ? queues
    : [
        { for: 'commit', count: commits.length, head: first.id ?? '', ageMs: 1000 * Number(first.time) },
        ...queues,
      ];
};
