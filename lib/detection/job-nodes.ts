import type { NodeId } from '#lib/model/clusters/node.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';

import { qualifiedName } from './plan-jobs.ts';
import type { MonitorState } from './state.ts';

/** A node that is shown by its job: it is the only one, or Quorate made its id up to tell it from another job's. */
export interface JobNode {
  readonly id: NodeId;
  readonly job: string;
  readonly isOnly: boolean;
  /** The address that its id stands for; null: somebody gave it a name. */
  readonly address: string | null;
  /** With a masked query. Null: it pushes, or is only scraped. */
  readonly url: string | null;
}

const jobNodes = ({ groups, nodes, probes }: MonitorState): JobNode[] =>
  [...groups.values()].flatMap(({ plan: { id: job, system, members } }) =>
    (system === 'heartbeats' ? members : []).flatMap(({ node }): JobNode[] => {
      const plan = nodes.get(node)?.runtime.plan;
      if (plan?.pool !== job) return [];
      const { id, name, address, liveness, isSecondary } = plan;
      const isOnly = members.length === 1;
      const isMadeUp = address !== null && name === qualifiedName(job, address);
      if (!isOnly && !isMadeUp) return [];
      const url = isSecondary === true ? undefined : probes().get(liveness ?? '')?.url;
      return [
        {
          id,
          job,
          isOnly,
          address: isMadeUp || name === address ? address : null,
          url: url === undefined ? null : maskQuery(url),
        },
      ];
    }),
  );

/** Returns a function to call after each new plan. It reports the nodes if they aren't those of its last report. */
export const createJobNodeReports = (
  report?: (nodes: readonly JobNode[]) => void,
): ((state: MonitorState) => void) => {
  let reported: string | null = null;
  return (state) => {
    const nodes = jobNodes(state);
    const text = JSON.stringify(nodes);
    if (text !== reported) report?.(nodes);
    reported = text;
  };
};
