import type { ClusterStatus, NodeStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { isUnmanaged, mayBeReplaced, rejoinStep } from './one-writer.ts';
import type { Writers } from './one-writer.ts';
import type { Step } from './step.ts';

export type NodeLookup = (id: NodeId) => NodeStatus | undefined;

/** What a step is tried on. */
export type Tried = Writers & Pick<ClusterStatus, 'stoppable'>;

/** Whether the process of a node is known to have ended, so that there is nothing left to stop. */
export const isCrashed = (node: NodeStatus | undefined): boolean =>
  node?.state === 'down' && node.certainty.kind === 'certain' && node.failure === undefined;

/** The nodes of a job have no votes, and none is advised to stop while it responds. */
const canStop = ({ system, stoppable = [] }: Tried, nodes: readonly NodeId[], nodeOf: NodeLookup): boolean =>
  system === 'heartbeats' || nodes.every((id) => isCrashed(nodeOf(id)) || stoppable.includes(id));

/** Whether the cluster works without the members that are away, so that it has all that they have acknowledged. */
const hasOtherCopy = ({ quorum, leader }: Tried): boolean =>
  (quorum?.margin.pessimistic ?? 0) >= 0 && (leader?.state ?? 'one') === 'one';

const hasWriter = ({ leader }: Tried, besides: readonly NodeId[]): boolean =>
  leader?.state === 'one' && !besides.includes(leader.node ?? '');

const RESTARTS = ['next.restart', 'next.restart.host'];

/**
 * Every next step passes here. It is shown only if it loses no quorum, makes no second writer and erases no only copy in any
 * cluster of its nodes. Otherwise, a harmless one takes its place.
 */
export const safeStep = (
  step: Step,
  nodes: readonly NodeId[],
  clusters: readonly Tried[],
  nodeOf: NodeLookup,
): Text => {
  const { text } = step;
  const rejoinIn = (some: readonly Tried[]): Text | undefined =>
    some.flatMap((cluster) => rejoinStep(cluster, nodes, nodeOf) ?? [])[0];
  // Where nothing fails over, nothing tells a former primary that it was replaced.
  const started = (own: Text): Text => rejoinIn(clusters.filter(isUnmanaged)) ?? own;
  const mayStop = (): boolean => clusters.every((cluster) => canStop(cluster, nodes, nodeOf));
  switch (step.does) {
    case 'look':
      return text;
    case 'start':
      return started(text);
    case 'stop':
      return mayStop() ? text : step.otherwise;
    case 'erase':
      return mayStop() && clusters.every(hasOtherCopy) ? text : step.otherwise;
    case 'promote':
      return clusters.some((cluster) => hasWriter(cluster, nodes)) ? step.otherwise : text;
    case 'restart': {
      if (!mayStop()) return started(step.otherwise);
      const isOfPrimary = RESTARTS.includes(text.code) && clusters.some((each) => mayBeReplaced(each, nodes));
      return rejoinIn(clusters) ?? (isOfPrimary ? { ...text, code: 'next.restart-primary' } : text);
    }
  }
};
