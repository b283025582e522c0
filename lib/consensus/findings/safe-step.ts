import type { ClusterStatus, NodeStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

export type NodeLookup = (id: NodeId) => NodeStatus | undefined;

/** A next step that stops, restarts or erases nodes. */
interface StoppingStep {
  readonly text: Text;
  readonly stops: readonly NodeId[];
  /** What to advise while a cluster may need them. */
  readonly otherwise: Text;
}

/** Whether the process of a node is known to have ended, so that there is nothing left to stop. */
export const isCrashed = (node: NodeStatus | undefined): boolean =>
  node?.state === 'down' && node.certainty.kind === 'certain' && node.failure === undefined;

/**
 * Every next step that stops something passes here. It is given only if each cluster of its nodes can do without them.
 * The nodes of a job have no votes, and none is advised to stop while it responds.
 */
export const safeStep = (
  { text, stops, otherwise }: StoppingStep,
  clusters: readonly Pick<ClusterStatus, 'system' | 'stoppable'>[],
  nodeOf: NodeLookup,
): Text => {
  const running = stops.filter((id) => !isCrashed(nodeOf(id)));
  const isSafe = clusters.every(
    ({ system, stoppable = [] }) => system === 'heartbeats' || running.every((id) => stoppable.includes(id)),
  );
  return isSafe ? text : otherwise;
};
