import { findingIn } from '#lib/consensus/findings/lookup.ts';
import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import { nextStepFor } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, NodeStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';

import { isSilent } from '../troubles/troubles.ts';
import { explain } from './explain.ts';
import type { Cause } from './explain.ts';
import { accountOf } from './probed.ts';

/** Why a node is unwell, and what to do. It is about no other node. */
export const nodeCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  if (!isSilent(node) || node.flags.includes('flapping')) {
    const { why, step } = accountOf('condition', [node]);
    return { cause: why, next: node.conditions === undefined ? null : (step?.text ?? null) };
  }
  const nodeOf: NodeLookup = (id) => (id === node.id ? node : undefined);
  const all = clusters.map((cluster) => explain(cluster, nodeOf, { nodes: [node], clusters }));
  const root = all.find(({ causes, diagnosed }) => causes.some((each) => !diagnosed.includes(each)));
  if (root !== undefined) return root;
  const isJoining = clusters.some((each) => findingIn(each, 'recovering')?.subjects.includes(node.id));
  // The port of a member that receives a copy of the data is closed, but the others know that it is joining.
  if (isJoining)
    return {
      cause: [message('why.recovering', { nodes: node.name })],
      next: message('next.wait', { nodes: node.name }),
    };
  const [{ cause, next } = { cause: [], next: null }] = all;
  // A process that waits for its dependency looks frozen, and recovers with it.
  const [step = next] = isCrashed(node)
    ? []
    : clusters.flatMap((cluster) => {
        const lost = findingIn(cluster, 'dependency-lost') ?? findingIn(cluster, 'store-lost');
        return (lost && nextStepFor(lost, cluster)) ?? [];
      });
  return { cause, next: step };
};
