import { errorTextOf } from '../channels.ts';
import type { MysqlConnection } from './connection.ts';
import { unlessRefused } from './gated.ts';

/** The first needs only `REPLICATION CLIENT`, but the server refuses it for the group's own channel. */
const QUERIES = [
  "SHOW REPLICA STATUS FOR CHANNEL 'group_replication_recovery'",
  `SELECT LAST_ERROR_MESSAGE AS Last_SQL_Error FROM performance_schema.replication_applier_status_by_worker
    WHERE CHANNEL_NAME = 'group_replication_applier' AND LAST_ERROR_NUMBER > 0 LIMIT 1`,
];

/** Reads why a server can't join or follow its group; null: it has no error, or doesn't show it to our user. */
export const readGroupError = async ({ namedRows }: MysqlConnection): Promise<string | null> => {
  for (const query of QUERIES) {
    const error = errorTextOf(await unlessRefused(namedRows(query), []));
    if (error !== null) return error;
  }
  return null;
};
