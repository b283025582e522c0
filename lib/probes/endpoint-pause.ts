import { isAbsent } from '#lib/model/targets/probe.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';

import { ENDED_FLIGHT, isTooLarge, repeatedFailure } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

/** Redis and ZooKeeper refuse a command in an ordinary reply. That of a login may come first. */
const REFUSED_COMMAND = /^(?:\+OK\r\n)?(?:-NOPERM |-ERR unknown command|\w{4} is not executed because)/;

/** How long to wait after a refusal that the pause of logins doesn't see; null: the answer is none. */
const waitAfter = (
  { status, body, error, isRepeated }: ProbeAnswer,
  { isVital, isAnonymous }: Endpoint,
): Wait | null => {
  if (isRepeated === true) return null;
  if (error !== null && status === 429) return 'passing';
  const isDenied =
    error === null
      ? status === null && body !== null && REFUSED_COMMAND.test(Buffer.from(body.subarray(0, 64)).toString())
      : isAnonymous && (status === 401 || status === 403);
  return isDenied ? (isVital ? 'passing' : 'denied') : null;
};

interface Endpoint {
  readonly url: string;
  /** The verdict needs it as soon as it is back. */
  readonly isVital: boolean;
  /** Its requests have no credentials. */
  readonly isAnonymous: boolean;
}

/**
 * Asks more rarely for an endpoint that isn't there, that is refused, or whose response is too large to read.
 */
export const withEndpointPause = (
  prober: Prober,
  attempts: Attempts,
  endpoint: Endpoint,
  { clock, caller }: ProberOptions,
): Prober => ({
  probe: (fresh, done) => {
    const { url, isVital } = endpoint;
    const standing = attempts.standing(url, clock.mono(), caller);
    if (standing !== null) {
      const repeated = repeatedFailure(clock, standing.error, standing.status ?? null);
      // The rules read a refusal that came as a reply.
      done(
        standing.cause instanceof Uint8Array
          ? { ...repeated, outcome: 'ok', error: null, body: standing.cause }
          : repeated,
      );
      return ENDED_FLIGHT;
    }
    return prober.probe(fresh, (answer) => {
      const { error, status, monoAt } = answer;
      const kind = waitAfter(answer, endpoint);
      if (kind !== null)
        attempts.refused(
          url,
          { kind, error: error ?? '', status, cause: error === null && answer.body },
          monoAt,
        );
      else if (error === null) attempts.accepted(url);
      else if (isTooLarge(error)) attempts.refused(url, { kind: 'too-large', error, status }, monoAt);
      else if (isAbsent(answer) && !isVital) attempts.refused(url, { kind: 'absent', error, status }, monoAt);
      done(answer);
    });
  },
  close: () => prober.close(),
});
