import { codeOf } from '#lib/model/code-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import { errorTextOf } from '../channels.ts';
import type { MysqlConnection } from './connection.ts';

/** The server counts and may log each denied query. */
const RETRY_MS: Ms = 300_000;

/** The first needs only `REPLICATION CLIENT`, but the server refuses it for the group's own channel. */
const QUERIES = [
  "SHOW REPLICA STATUS FOR CHANNEL 'group_replication_recovery'",
  `SELECT LAST_ERROR_MESSAGE AS Last_SQL_Error FROM performance_schema.replication_applier_status_by_worker
    WHERE CHANNEL_NAME = 'group_replication_applier' AND LAST_ERROR_NUMBER > 0 LIMIT 1`,
];

/** Reads why a server can't join or follow its group; null: it has no error, or doesn't show it to our user. */
export const createErrorReader = (
  { namedRows }: MysqlConnection,
  clock: Clock,
): (() => Promise<string | null>) => {
  const refusedAt = new Map<string, Ms>();
  return async () => {
    for (const query of QUERIES) {
      if (clock.mono() - (refusedAt.get(query) ?? -Infinity) < RETRY_MS) continue;
      try {
        const error = errorTextOf(await namedRows(query));
        if (error !== null) return error;
      } catch (cause) {
        if (!String(codeOf(cause)).startsWith('ER_')) throw cause;
        refusedAt.set(query, clock.mono());
      }
    }
    return null;
  };
};
