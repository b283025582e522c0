import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Hindered, Obstacle } from './answer.ts';
import { isCurrent, obstacleOfNode, obstaclesIn } from './obstacles.ts';

export interface Progress {
  /** The nodes that aren't back, or haven't caught up. */
  readonly waiting: readonly Hindered[];
  /** The age of the oldest response that shows one of the others to be back. */
  readonly ageMs: Ms;
}

/** Finds why a member that takes part hasn't caught up all the same. */
const catchingUp = (group: Group): ((node: NodeId) => Obstacle | null) => {
  const [status, groups] = [group.status(), group.outlook()?.groups];
  if ((status?.leader?.state ?? 'one') !== 'one') return () => 'cut-off';
  if (groups == null) return () => null;
  if (groups.reportedAt === null) return () => 'unread';
  const placements = groups.placements();
  if (placements === null)
    return () => ((group.numbers().groups?.underReplicated ?? 0) > 0 ? 'behind' : null);
  return (node) =>
    placements.some(({ replicas, inSync }) => replicas.includes(node) && !inSync.includes(node))
      ? 'behind'
      : null;
};

/**
 * Whether nodes are back in all of their clusters. Those that are no longer monitored aren't waited for.
 * @param at monotonic
 */
export const progressOf = (state: MonitorState, nodes: ReadonlySet<NodeId>, at: Ms): Progress => {
  const waiting = new Map<NodeId, Obstacle>();
  let readAt = at;
  const note = (node: NodeId, obstacle: Obstacle | null, ...times: (Ms | null | undefined)[]): void => {
    if (obstacle === null) readAt = Math.min(readAt, ...times.map((time) => time ?? at));
    else if (!waiting.has(node)) waiting.set(node, obstacle);
  };
  for (const node of nodes)
    if (state.nodes.has(node))
      note(node, obstacleOfNode(state, node, at), state.nodes.get(node)?.runtime.lastHeard());
  for (const group of state.groups.values()) {
    const own = group.plan.members.filter(({ node }) => nodes.has(node));
    if (own.length === 0) continue;
    const [obstacles, lagOf, outlook] = [obstaclesIn(state, group, at), catchingUp(group), group.outlook()];
    for (const { node } of own)
      note(
        node,
        isCurrent(state, group, at) ? (obstacles.get(node) ?? lagOf(node)) : 'unread',
        outlook?.statedBy.get(node)?.observedAt,
        outlook?.groups?.reportedAt,
      );
  }
  return {
    waiting: Array.from(waiting, ([node, obstacle]) => ({ node, obstacle })),
    ageMs: Math.ceil(at - readAt),
  };
};
