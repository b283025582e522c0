import type { Group } from '#lib/consensus/group.ts';
import type { NodeLiveness } from '#lib/consensus/liveness.ts';
import type { NodeId, NodeState } from '#lib/model/node.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * A member that is known by its series is up while they are recent. Their absence doesn't show that it is down.
 * @param probed its state by our own connections, if it is a scrape target
 * @param at monotonic
 */
export const seriesLiveness = (
  group: Group,
  node: NodeId,
  probed: NodeState | undefined,
  at: Ms,
): NodeLiveness => {
  const age = at - (group.report(node)?.at ?? -Infinity);
  const { role, isOut } = age <= (group.plan.seriesMs ?? 0) ? group.known(node) : {};
  if (isOut === true) return { state: 'down', withheld: false };
  if (role != null) return { state: 'up', withheld: false };
  return probed === 'down' && group.plan.adapter?.liveness === 'metrics'
    ? { state: 'down', withheld: false }
    : { state: 'unknown', withheld: false, failure: { kind: 'unreached', error: 'no recent samples' } };
};
