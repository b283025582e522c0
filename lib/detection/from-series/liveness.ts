import type { Group } from '#lib/consensus/group.ts';
import type { NodeLiveness } from '#lib/consensus/view/liveness.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * A member that is known by its series is up while they are recent. Their absence doesn't show that it is down.
 * @param downMs how long it has been down by our own connections; null: it isn't, or is no scrape target
 * @param at monotonic
 */
export const seriesLiveness = (group: Group, node: NodeId, downMs: Ms | null, at: Ms): NodeLiveness => {
  const age = at - (group.report(node)?.at ?? -Infinity);
  const { role, isOut } = age <= (group.plan.seriesMs ?? 0) ? group.known(node) : {};
  // A scrape through a proxy may succeed although we can't connect, so the later one counts.
  const isDown =
    downMs !== null && group.plan.adapter?.liveness === 'metrics' && (role == null || downMs < age);
  if (isDown || isOut === true) return { state: 'down', withheld: false };
  return role == null
    ? { state: 'unknown', withheld: false, failure: { kind: 'unreached', error: 'no recent samples' } }
    : { state: 'up', withheld: false };
};
