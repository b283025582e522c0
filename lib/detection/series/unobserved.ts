import type { Group } from '#lib/consensus/group.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { Witnesses } from '../witnesses.ts';

/** Whether the series of a node with `via` can't show that a problem has ended; null: we probe it ourselves. */
export const isNodeUnobserved = (
  { runtime, decision }: MonitoredNode,
  witnesses: Witnesses,
  at: Ms,
): boolean | null => {
  const { via } = runtime.plan;
  if (via === undefined) return null;
  return witnesses.steadyMs(via, at) === 0 || decision.state === 'unknown' || runtime.last() === null;
};

/** The same for a group. After a gap, that lasts until its slowest endpoint has been read again. */
export const isGroupUnobserved = (
  { plan, status }: Group,
  nodes: ReadonlyMap<string, MonitoredNode>,
  witnesses: Witnesses,
  at: Ms,
): boolean | null => {
  const first = nodes.get(plan.members[0]?.node ?? '')?.runtime.plan;
  if (first?.via === undefined || first.pool !== plan.id) return null;
  const readMs = Object.values(plan.adapter?.endpoints ?? {}).map((each) => each.intervalMs + each.timeoutMs);
  const { level = 'unknown', quorum, leader } = status() ?? {};
  if (level === 'unknown' || leader?.state === 'unknown') return true;
  if (witnesses.steadyMs(first.via, at) <= Math.max(0, ...readMs)) return true;
  // A restarted observer can't tell dead members from those out of its reach.
  const isInDoubt = (quorum?.margin.pessimistic ?? 0) < 0;
  return isInDoubt && plan.members.some(({ node }) => nodes.get(node)?.decision.state === 'unknown');
};
