import type { Group } from '#lib/consensus/group.ts';
import type { Ms } from '#lib/model/time.ts';

import type { SelfMonitoring } from '../self/self-monitoring.ts';

/** A client check may time out by our fault if we could receive for only so little of this time. */
const WINDOW_MS: Ms = 3000;
const AWAKE_MS: Ms = 1000;
/** How long it takes to notice that our network or an observer is gone. */
export const NOTICED_MS: Ms = 4000;

/** Remembers the last time in which this monitor stalled or had no network. A cluster may be evaluated much later. */
export const createOwnOutages = (health: Pick<SelfMonitoring, 'heardNobodyFor' | 'isResting'>) => {
  let awakeAt: Ms = Infinity;
  let last: { readonly from: Ms; readonly to: Ms } | null = null;
  return {
    /** Call it in each round. @param isBehind postponed first probes are in the stall log too, but fail no check */
    follow: (at: Ms, isBehind: boolean): void => {
      if (health.isResting(at) || (!isBehind && health.heardNobodyFor(at - WINDOW_MS, at) < AWAKE_MS))
        last = { from: awakeAt - NOTICED_MS, to: at };
      else awakeAt = at;
    },
    excuse: ({ clientChecks }: Pick<Group, 'clientChecks'>): void => {
      if (last !== null) clientChecks?.excuseBetween(last.from, last.to);
    },
  };
};
