import type { Group } from '#lib/consensus/group.ts';
import { integer } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Succession } from '#lib/model/evidence/evidence.ts';

/**
 * What each replica has of the log of a primary that is away. Undefined: it has a primary, or its members choose one by their
 * logs, which loses nothing that was committed.
 */
export const successionOf = (
  { plan: { adapter }, status, known }: Pick<Group, 'plan' | 'status' | 'known'>,
  isUp: (node: NodeId) => boolean,
): Succession | undefined => {
  const { members = [], leader } = status() ?? {};
  const [primary, another] = members.filter(({ node }) => known(node).role === 'leader');
  if (adapter?.protocol !== 'primary-backup' || primary === undefined || another !== undefined)
    return undefined;
  if (isUp(primary.node) || (leader?.node ?? primary.node) !== primary.node) return undefined;
  /** A replica applies all that it has received before it takes over. */
  const positionOf = (node: NodeId): bigint | null => {
    const { lastIndex, appliedIndex, commitIndex } = known(node);
    const all = [lastIndex, appliedIndex, commitIndex].flatMap((each) => integer(each) ?? []).map(BigInt);
    return all.length === 0 ? null : all.reduce((a, b) => (b > a ? b : a));
  };
  const end = positionOf(primary.node);
  const others = members.filter(({ node }) => node !== primary.node && positionOf(node) !== null);
  const replicas = others
    .filter(({ node }) => isUp(node))
    .map(({ node, role }) => ({ node, role, position: positionOf(node) ?? 0n }))
    .sort((a, b) => Number(b.position - a.position));
  if (replicas.length === 0) return undefined;
  return {
    primary: primary.node,
    unit: adapter.logUnit ?? 'entry',
    position: end === null ? null : String(end),
    replicas: replicas.map(({ node, role, position }) => ({
      node,
      position: String(position),
      missing: end === null ? null : Math.max(0, Number(end - position)),
      isFit: role !== 'learner' && known(node).standby !== 'unfit',
    })),
    unread: others.flatMap(({ node }) => (isUp(node) ? [] : node)),
  };
};
