import { codeOf } from '#lib/model/code-of.ts';
import type { StatementGate } from '#lib/probes/statement-gate.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';

import type { MysqlConnection } from './connection.ts';

/** A server says so while it joins its cluster or stops. What it says next must be read at once. */
const OF_ITS_STATE = /^ER_(?:UNKNOWN_COM_ERROR|SERVER_SHUTDOWN|CONNECTION_KILLED)/;
const PASSING =
  /^ER_(?:LOCK_|QUERY_|STATEMENT_TIMEOUT|OUT_?OF|DISK_FULL|RECORD_FILE_FULL|USER_LIMIT|CANT_CREATE)/;

/** How long to hold back a statement after this error; null: it is no refusal. */
export const waitAfter = (cause: unknown): Wait | null => {
  const code = String(codeOf(cause));
  if (!code.startsWith('ER_') || OF_ITS_STATE.test(code)) return null;
  return PASSING.test(code) ? 'passing' : 'absent';
};

/** For a part of a status that the rest can do without. */
export const unlessRefused = <T>(reading: Promise<T>, otherwise: T): Promise<T> =>
  reading.catch((cause: unknown) => (waitAfter(cause) === null ? Promise.reject(cause) : otherwise));

/** The same connection, with each statement passing the gate. */
export const gated = (connection: MysqlConnection, gate: StatementGate): MysqlConnection => {
  const through =
    <T>(run: (sql: string) => Promise<T>) =>
    (sql: string): Promise<T> =>
      gate.pass(sql, async (isRetry) => {
        // A session keeps the global privileges that its user had at the login.
        if (isRetry) await connection.logInAgain();
        return run(sql);
      });
  return { ...connection, rows: through(connection.rows), namedRows: through(connection.namedRows) };
};
