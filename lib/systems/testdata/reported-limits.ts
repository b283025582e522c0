import type { MemberMetrics } from '#lib/consensus/readings/member-metrics.ts';

import type { System } from '../system.ts';
import { simulate } from './simulate.ts';
import type { Simulation } from './simulate.ts';

/** What the only member of a simulated cluster has reported in the end. */
export const reportedBy = (
  system: System,
  respond: Simulation['respond'],
  more: Partial<Simulation> = {},
): Pick<MemberMetrics, 'limits' | 'risks' | 'version'> => {
  let last: MemberMetrics | undefined;
  simulate(system, {
    port: 7000,
    members: 1,
    endMs: 1000,
    respond,
    ...more,
    inspect: ({ groups }) => void ([last] = groups.get('simulated')?.metrics() ?? []),
  });
  const { limits = [], risks = [], version = null } = last ?? {};
  return { limits, risks, version };
};
