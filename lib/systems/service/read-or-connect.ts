import { LoginRefused } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

import { NotPermitted } from './client-errors.ts';

const READ = 'the read check';

/**
 * A read for a port that gets no heartbeats. The server logs each denial, so a denied read is repeated ever more rarely.
 * @param connectOnly shows in between, without a login, that the port takes connections
 */
export const readOrConnect =
  (read: ClientRequest, connectOnly: ClientRequest): ClientRequest =>
  async (attempt) => {
    const { target, clock, connector } = attempt;
    const attempts = connector.logins.at(`${target.host}:${target.port}`, target.access);
    const standing = attempts.standing(READ, clock.mono());
    if (standing !== null) return { ...(await connectOnly(attempt)), did: 'connect', error: standing.error };
    try {
      return await read(attempt);
    } catch (cause) {
      if (!(cause instanceof LoginRefused || cause instanceof NotPermitted)) throw cause;
      const kind = cause instanceof LoginRefused ? 'login' : 'permission';
      attempts.refused(READ, { kind, error: cause.message }, clock.mono());
      return { did: 'connect', error: cause.message };
    }
  };
