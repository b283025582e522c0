import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { FRESH_MS } from '#lib/detection/witnesses.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Hindered, Obstacle } from './answer.ts';
import { isCurrent, obstacleOfNode, obstaclesIn } from './obstacles.ts';
import { isDataUnseen, lacksReplicas, listsGroups } from './replicas.ts';

export interface Progress {
  /** The nodes that aren't back, or haven't caught up. */
  readonly waiting: readonly Hindered[];
  /** The age of the oldest response that shows one of the others to be back. */
  readonly ageMs: Ms;
}

/** Finds why a member that takes part hasn't caught up all the same. */
const catchingUp = (group: Group): ((node: NodeId) => Obstacle | null) => {
  const [status, outlook] = [group.status(), group.outlook()];
  if (group.plan.system === 'auto') return () => 'unread';
  if ((status?.leader?.state ?? 'one') !== 'one') return () => 'cut-off';
  // The replica of a shard reports itself whether it is in sync.
  if (outlook === null || outlook.groups?.unit === 'shard' || isDataUnseen(group)) return () => null;
  if ((outlook.groups ?? group.memory.recovery.data(outlook.at))?.reportedAt === null) return () => 'unread';
  // A single node has no place for the replicas that it lacks.
  if (!listsGroups(group))
    return () => (group.plan.members.length > 1 && lacksReplicas(group, outlook) ? 'behind' : null);
  const placements = outlook.groups?.placements() ?? null;
  if (placements === null) return () => 'unread';
  const behind = new Set(
    placements.flatMap(({ replicas, inSync }) => replicas.filter((node) => !inSync.includes(node))),
  );
  // A replica that we can't name may be any of them.
  const isUnmatched = !behind.isSubsetOf(new Set(group.plan.members.map(({ node }) => node)));
  return (node) => (behind.has(node) ? 'behind' : isUnmatched ? 'unread' : null);
};

const heardAt = ({ nodes }: MonitorState, node: NodeId, at: Ms): Ms | null | undefined => {
  const runtime = nodes.get(node)?.runtime;
  return runtime?.plan.via === undefined
    ? runtime?.lastHeard()
    : at - FRESH_MS - (runtime.silenceMs(at) ?? 0);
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
    if (state.nodes.has(node)) note(node, obstacleOfNode(state, node, at), heardAt(state, node, at));
  for (const group of state.groups.values()) {
    const own = group.plan.members.filter(({ node }) => nodes.has(node));
    if (own.length === 0) continue;
    const [obstacleOf, lagOf, outlook] = [obstaclesIn(state, group, at), catchingUp(group), group.outlook()];
    for (const { node } of own)
      note(
        node,
        isCurrent(state, group, at) ? (obstacleOf(node) ?? lagOf(node)) : 'unread',
        outlook?.statedBy.get(node)?.observedAt,
        (outlook?.groups ?? group.memory.recovery.data(at))?.reportedAt,
      );
  }
  return {
    waiting: Array.from(waiting, ([node, obstacle]) => ({ node, obstacle })),
    ageMs: Math.ceil(at - readAt),
  };
};
