import { isAbsent } from '#lib/model/targets/probe.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';

import { ENDED_FLIGHT, isTooLarge, repeatedFailure } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

/**
 * Asks more rarely for an endpoint that isn't there, or whose response is too large to read.
 * @param isVital the verdict needs it as soon as it is back
 */
export const withEndpointPause = (
  prober: Prober,
  attempts: Attempts,
  { url, isVital }: { readonly url: string; readonly isVital: boolean },
  { clock, caller }: ProberOptions,
): Prober => ({
  probe: (fresh, done) => {
    const standing = attempts.standing(url, clock.mono(), caller);
    if (standing !== null) {
      done(repeatedFailure(clock, standing.error, standing.status ?? null));
      return ENDED_FLIGHT;
    }
    return prober.probe(fresh, (answer) => {
      const { error, status, monoAt } = answer;
      if (error === null) attempts.accepted(url);
      else if (isTooLarge(error)) attempts.refused(url, { kind: 'too-large', error, status }, monoAt);
      else if (isAbsent(answer) && !isVital) attempts.refused(url, { kind: 'absent', error, status }, monoAt);
      done(answer);
    });
  },
  close: () => prober.close(),
});
