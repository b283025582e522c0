import { ClientError } from '#lib/probes/client-attempt.ts';
import type { ClientRequest } from '#lib/probes/client-attempt.ts';

const FORWARDED = 'a forwarded write';
const NO_ANSWER = 'no answer in time';

/**
 * Closes a request at its timeout, unless it went to the active node. A standby can't take over while a request that it has
 * forwarded is open, and closing the connection cancels that.
 */
export const closedAtStandby =
  (request: ClientRequest): ClientRequest =>
  async (attempt) => {
    const { connector, target, signal, clock, caller } = attempt;
    if (target.isLeader === true) return request(attempt);
    const closing = { ...attempt, keepOpen: undefined };
    // Nothing else would show when writes to the user's address work again.
    if (target.write === null || target.write.address !== null) return request(closing);
    // The active node may go on with a cancelled write, so the next one has to wait.
    const attempts = connector.gate.attempts(`${target.host}:${target.port}`, null);
    if (attempts.standing(FORWARDED, clock.mono(), caller) !== null)
      throw new ClientError('failed', NO_ANSWER);
    try {
      const result = await request(closing);
      attempts.accepted(FORWARDED);
      return result;
    } catch (cause) {
      if (signal.aborted && !(cause instanceof ClientError))
        attempts.refused(FORWARDED, { kind: 'cancelled', error: NO_ANSWER }, clock.mono());
      throw cause;
    }
  };
