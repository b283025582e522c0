import { LoginRefused, refusedRead } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';

import { NotPermitted } from './client-errors.ts';

const READ = 'the read check';

/**
 * A read for a port that gets no heartbeats. The server logs each denial, so a denied read is repeated ever more rarely.
 * @param connectOnly shows in between, without a login, that the port takes connections
 * @param isOwnLogin see `refusedRead`
 */
export const readOrConnect =
  (read: ClientRequest, connectOnly: ClientRequest, isOwnLogin: boolean): ClientRequest =>
  async (attempt) => {
    const { target, clock, connector } = attempt;
    const attempts = connector.gate.attempts(`${target.host}:${target.port}`, target.access);
    const standing = attempts.standing(READ, clock.mono(), attempt.caller);
    if (standing !== null) return { ...(await connectOnly(attempt)), ...refusedRead(standing, isOwnLogin) };
    try {
      const result = await read(attempt);
      if (result.did !== 'connect') attempts.accepted(READ);
      return result;
    } catch (cause) {
      if (!(cause instanceof LoginRefused || cause instanceof NotPermitted)) throw cause;
      const refusal: Refusal = {
        kind: cause instanceof LoginRefused ? 'login' : 'permission',
        error: cause.message,
      };
      attempts.refused(READ, refusal, clock.mono());
      return refusedRead(refusal, isOwnLogin);
    }
  };
