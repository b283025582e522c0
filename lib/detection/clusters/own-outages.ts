import type { Group } from '#lib/consensus/group.ts';
import type { Ms } from '#lib/model/time.ts';

import type { SelfMonitoring } from '../self/self-monitoring.ts';

/**
 * A server may give up on a client check if we have waited for only so little of this time. Short stalls count as waiting:
 * a busy monitor has them all the time, and they postpone the check's timeout instead.
 */
const WINDOW_MS: Ms = 3000;
const WAITED_MS: Ms = 1500;
/** How long it takes to notice that our network or an observer is gone. */
export const NOTICED_MS: Ms = 4000;

/** Remembers the last time in which this monitor stalled or had no network. A cluster may be evaluated much later. */
export const createOwnOutages = (health: Pick<SelfMonitoring, 'waited' | 'isResting'>) => {
  let awakeAt: Ms = Infinity;
  let last: { readonly from: Ms; readonly to: Ms } | null = null;
  return {
    /** Call it in each round. @param isBehind postponed first probes are in the stall log too, but fail no check */
    follow: (at: Ms, isBehind: boolean): void => {
      if (health.isResting(at) || (!isBehind && health.waited(at - WINDOW_MS, at) < WAITED_MS))
        last = { from: awakeAt - NOTICED_MS, to: at };
      else awakeAt = at;
    },
    excuse: ({ clientChecks }: Pick<Group, 'clientChecks'>): void => {
      if (last !== null) clientChecks?.excuseBetween(last.from, last.to);
    },
  };
};
