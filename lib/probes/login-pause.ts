import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { refusalBy } from '#lib/runtime/network/gate/credentials.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';
import type { Caller } from '#lib/runtime/network/gate/waits.ts';

import { ENDED_FLIGHT, repeatedFailure } from './probe-result.ts';
import type { Flight, Prober } from './probe-result.ts';

/** How often a server is checked while its refusal fails the probe anyway. */
const STAND_IN_MS: Ms = 5000;

export interface LoginPauseOptions {
  readonly clock: Clock;
  readonly caller: Caller | undefined;
  readonly attempts: Attempts;
  /** Identifies the request among those with this login at this address. */
  readonly request: string;
  /** Null: the answer doesn't refuse our credentials. */
  readonly refusalIn: (answer: ProbeAnswer) => Refusal | null;
  /**
   * Finds out without credentials whether the server is still there. Null: it would hold that against us too.
   * @param isHeartbeat its refusal counts as a heartbeat, so the request itself must be sent
   */
  readonly standIn: ((isHeartbeat: boolean) => Prober) | null;
}

/** What the status of an answer says about our credentials. */
export const refusalByStatus = ({ status, error }: ProbeAnswer): Refusal | null =>
  refusalBy(status, error ?? `it answered ${status}`);

const hadNoConnection = ({ outcome }: ProbeAnswer, flight: Flight): boolean =>
  outcome === 'refused' ||
  outcome === 'unreachable' ||
  (outcome === 'timeout' && flight.hasReachedServer?.() === false);

/**
 * Sends credentials that a server refuses ever more rarely. In between, its refusal stands as long as the server is
 * still there, which probes without credentials find out.
 */
export const withLoginPause = (prober: Prober, options: LoginPauseOptions): Prober => {
  const { clock, attempts, request, refusalIn } = options;
  /** The last answer, if it was a refusal. */
  let refused: ProbeAnswer | null = null;
  let standIn: Prober | null = null;
  /** When the server was last there. */
  let heardAt: Ms = -Infinity;
  /** The last request got no connection. Such tries count against nobody, and only they can show that the server is gone. */
  let isUnreached = false;
  const closeStandIn = (): void => {
    standIn?.close();
    standIn = null;
  };
  const note = (answer: ProbeAnswer): void => {
    const refusal = refusalIn(answer);
    refused = refusal === null ? null : answer;
    heardAt = refusal === null ? -Infinity : answer.monoAt;
    if (refusal !== null) attempts.refused(request, refusal, answer.monoAt);
    else if (answer.outcome === 'ok' || answer.status !== null) attempts.accepted(request);
  };
  return {
    probe: (fresh, done) => {
      const standing =
        isUnreached && options.standIn === null
          ? null
          : attempts.standing(request, clock.mono(), options.caller);
      if (standing === null) {
        closeStandIn();
        let flight = ENDED_FLIGHT;
        // The connection may have been lost during the wait, and there is only this one try.
        flight = prober.probe(fresh || refused !== null, (answer) => {
          isUnreached = hadNoConnection(answer, flight);
          note(answer);
          done(answer);
        });
        return flight;
      }
      const { outcome, error, status, body } =
        refused ??
        repeatedFailure(
          clock,
          standing.error,
          standing.status ?? (standing.kind === 'handshake' ? null : 401),
        );
      const isHeartbeat = outcome === 'ok';
      const isDue = isHeartbeat || fresh || clock.mono() - heardAt >= STAND_IN_MS;
      if (options.standIn === null || !isDue) {
        const repeated = repeatedFailure(clock, error ?? standing.error, status);
        done(isHeartbeat ? repeated : { ...repeated, outcome });
        return ENDED_FLIGHT;
      }
      return (standIn ??= options.standIn(isHeartbeat)).probe(fresh, (answer) => {
        // It may come back with other accounts.
        if (answer.outcome === 'refused') attempts.reset();
        const isThere = isHeartbeat
          ? refusalIn(answer) !== null
          : answer.outcome === 'ok' || answer.status !== null;
        heardAt = isThere ? answer.monoAt : -Infinity;
        done(
          isThere
            ? { ...answer, outcome, error, status, body, ...(!isHeartbeat && { isStandIn: true }) }
            : answer,
        );
      });
    },
    close: () => {
      closeStandIn();
      prober.close();
    },
  };
};
