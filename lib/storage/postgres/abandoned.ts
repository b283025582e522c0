import { setTimeout as pause } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

import { closedSessionIds, TAG_PATTERN } from './network/session.ts';
import type { Session } from './network/session.ts';

/** How many abandoned sessions may ignore their termination, as on a stalled disk, before no new session is used. */
const MAX_STUCK = 4;
const EXIT_MS: Ms = 200;

/**
 * A session is abandoned if this thread has closed it, or if its statement is past the timeout in its tag, which covers
 * threads and processes that have ended. Behind a pooler, the backend isn't the one of the login, and idle backends
 * belong to the pooler.
 */
const TERMINATE = `select pg_terminate_backend(pid)
  from pg_stat_activity, regexp_match(query, $1) as tag
  where datname = current_database() and usename = current_user and backend_type = 'client backend'
    and pid <> pg_backend_pid() and tag is not null and (state <> 'idle' or pg_backend_pid() = $2)
    and (tag[1] = any (string_to_array($3, ',')) or clock_timestamp() - state_change >
      interval '1 millisecond' * (tag[2]::int + case when wait_event_type = 'Client' then 60000 else 1000 end))`;

/**
 * Terminates the sessions that Quorate has given up. A backend that waits for a lock or a synchronous standby doesn't
 * notice that its client has gone, so each retry would take another of the server's connections.
 * @param session a new session, which must not be used if this rejects
 * @throws Error if too many of them don't end
 */
export const endAbandonedSessions = async (session: Session, timeoutMs: Ms): Promise<void> => {
  const terminate = async (): Promise<number> => {
    const parameters = [TAG_PATTERN, session.loginPid, closedSessionIds().join()];
    return (await session.query(TERMINATE, parameters, timeoutMs)).rows.length;
  };
  if ((await terminate()) <= MAX_STUCK) return;
  await pause(EXIT_MS);
  const stuck = await terminate();
  if (stuck > MAX_STUCK) throw new Error(`${stuck} earlier sessions don’t end, so Quorate adds no more`);
};
