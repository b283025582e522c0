import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';

import { worstFirst } from './answer.ts';
import type { Answer, ClusterAnswer } from './answer.ts';
import { answersOf } from './cluster-answer.ts';
import { placesOf, select } from './places.ts';

export interface StopAnswer {
  readonly answer: Answer;
  readonly nodes: readonly NodeId[];
  /** The names of the hosts that stop as a whole. */
  readonly hosts: readonly string[];
  /** Those that lose a member, worst first. */
  readonly clusters: readonly ClusterAnswer[];
}

/**
 * Whether all clusters keep working if the selected nodes stop now, together with those in maintenance.
 * @param at monotonic
 * @throws `not-found` if a name matches nothing
 */
export const okToStop = (
  state: MonitorState,
  selection: NodeSelection,
  maintained: ReadonlySet<NodeId>,
  at: Ms,
): StopAnswer => {
  const { nodes, hosts } = select(placesOf(state), selection);
  const clusters = [...state.groups.values()]
    .filter(({ plan }) => plan.members.some(({ node }) => nodes.has(node)))
    .map((group) => answersOf(state, group, maintained, at)(nodes))
    .sort(worstFirst);
  return { answer: clusters[0]?.answer ?? 'yes', nodes: [...nodes], hosts, clusters };
};
