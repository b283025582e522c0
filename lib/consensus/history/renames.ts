import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import type { ClusterPlan } from '../view/cluster-plan.ts';

/** New ids by former ones. Null: it was only a seed, and nothing tells which member answered there. */
export type Renames = ReadonlyMap<NodeId, NodeId | null>;

/** What a member is called in a plan. Before it had a name, it went by its id or its address. */
export const nameIn = ({ members }: ClusterPlan, node: NodeId): NodeId =>
  (
    members.find((member) => member.node === node) ??
    members.find(({ names, address }) => names.includes(node) || address === node)
  )?.node ?? node;

/**
 * The members and leaders of an earlier status that a plan calls differently.
 * @param seeds those that the plan has replaced, with the id that each reported: a proxy or a DNS name hides its address
 */
export const renamesOf = (
  earlier: ClusterStatus | null,
  plan: ClusterPlan,
  seeds: ReadonlyMap<NodeId, string | null>,
): Renames => {
  const planned = new Set(plan.members.map(({ node }) => node));
  const renames = new Map<NodeId, NodeId | null>();
  const shown = earlier?.members.flatMap(({ node, leader }) => [node, leader ?? node]) ?? [];
  // A seed may have learned its leader's name before the plan did, so the id is only in the statuses before that.
  const aliases = seeds.size > 0 ? plan.members.flatMap(({ names }) => names) : [];
  for (const former of new Set([...shown, ...aliases])) {
    if (planned.has(former)) continue;
    const name = [former, seeds.get(former) ?? former]
      .map((id) => nameIn(plan, id))
      .find((id) => planned.has(id));
    if (name !== undefined || seeds.has(former)) renames.set(former, name ?? null);
  }
  return renames;
};

/** The same leadership under the leader's new id; null if that is unknown. */
export const renamedLeader = (leader: ClusterStatus['leader'], renames: Renames): ClusterStatus['leader'] => {
  const node = renames.get(leader?.node ?? '');
  if (leader === null || node === undefined) return leader;
  return node === null ? null : { ...leader, node };
};
