import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import { stepOf } from '#lib/consensus/findings/stored.ts';
import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { ShownFinding } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ClusterAnswer } from './answer.ts';
import { answersOf } from './cluster-answer.ts';
import { withDependencies } from './dependencies.ts';

/** The sets of members that a next step may want to stop: those that may be frozen, and the subjects of some findings. */
const candidatesIn = (state: MonitorState, group: Group): (readonly NodeId[])[] => {
  const { nodes } = state.projection();
  const status = group.status();
  if (status === null) return [];
  const { members, findings = [] } = status;
  const stops = (finding: ShownFinding): boolean =>
    ['stop', 'erase'].includes(stepOf(finding, status, (id) => nodes.get(id))?.does ?? '');
  return [
    ...['down', 'suspect'].map((silent) =>
      members.flatMap(({ node }) =>
        nodes.get(node)?.state === silent && !isCrashed(nodes.get(node)) ? node : [],
      ),
    ),
    ...findings.filter(stops).map(({ subjects }) => subjects),
  ].filter((set) => set.length > 0);
};

/**
 * The failing members of a cluster that ok-to-stop allows to stop, all of them together.
 * @param at monotonic
 */
export const stoppableIn = (
  state: MonitorState,
  group: Group,
  maintained: ReadonlySet<NodeId>,
  at: Ms,
): NodeId[] => {
  const mayStop = (nodes: ReadonlySet<NodeId>): boolean => {
    const answerOf = (each: Group): ClusterAnswer => answersOf(state, each, maintained, at)(nodes);
    const own = answerOf(group);
    return (
      own.answer === 'yes' &&
      withDependencies([own], state.groups, answerOf).every(({ answer }) => answer === 'yes')
    );
  };
  let stoppable = new Set<NodeId>();
  for (const candidates of candidatesIn(state, group)) {
    const together = stoppable.union(new Set(candidates));
    if (mayStop(together)) stoppable = together;
  }
  return [...stoppable];
};
