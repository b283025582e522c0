import { DatabaseError } from 'pg';

import { ClientError, LoginRefused } from '#lib/probes/client-attempt.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';

/** SQLSTATEs about our login, database, schema, table or limits (PostgreSQL documentation, "Error Codes"). */
const OF_THE_CHECK = /^(?:0A|22|23|28|3D|3F|42|44|P0|53400|55000)/;
const INVALID_AUTHORIZATION = '28';
const LOCK_TIMEOUT = '55P03';

const isOfTheCheck = ({ code = '', routine, message }: DatabaseError): boolean =>
  OF_THE_CHECK.test(code) ||
  // The role's own connection limit has the same code as that of the server.
  routine === 'InitializeSessionUserId' ||
  // PgBouncer has one code for all errors.
  (code === '08P01' && /auth|no such|not allowed|login rejected|SSL required/i.test(message));

/** Turns an error of the server into a `ClientError` that says whose fault it is. Other errors stay as they are. */
export const translated = (cause: unknown): unknown => {
  if (!(cause instanceof DatabaseError)) return cause;
  if (cause.code === LOCK_TIMEOUT) return new ClientError('failed', 'no answer in time');
  // The name of a temporary file differs each time.
  const text = cause.message.replace(/ "[^"]*pgsql_tmp[^"]*"/, '').slice(0, 200);
  if (cause.code?.startsWith(INVALID_AUTHORIZATION) === true) return new LoginRefused(text);
  return new ClientError(isOfTheCheck(cause) ? 'denied' : 'failed', text);
};

/** The server is there, but takes no new client at the moment, or rejects a query. */
export const isAlive = ({ code = '' }: DatabaseError): boolean => !/^(?:08|57P0[12])/.test(code);

/** A conflict, a lack of resources, a timeout or an I/O error. */
const PASSING = /^(?:40|53|55P03|57|58)/;

/** How long to hold back a statement after this error; null: the connection has failed. */
export const waitAfter = (cause: unknown): Wait | null => {
  if (!(cause instanceof DatabaseError) || !isAlive(cause)) return null;
  return PASSING.test(cause.code ?? '') ? 'passing' : 'absent';
};
