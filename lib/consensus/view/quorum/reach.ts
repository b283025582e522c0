import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

type Cluster = Pick<ClusterStatus, 'members' | 'brokenLinks' | 'leader' | 'quorum'>;
type StateOf = (node: NodeId) => NodeState;

interface Side {
  readonly nodes: readonly NodeId[];
  /** It is the leader that they reach. */
  readonly isLed: boolean;
}

/** The voters that `quorum.alive` counts; null: another side is as large, and nothing tells which is at fault. */
const connectedOf = (
  { members, brokenLinks, leader, quorum }: Cluster,
  running: readonly NodeId[],
): Side | null => {
  if (quorum === null || running.length <= quorum.alive.optimistic) return { nodes: running, isLed: false };
  if (QUORUM[quorum.rule].isByView && quorum.alive.optimistic === 0) return { nodes: [], isLed: false };
  if (QUORUM[quorum.rule].isByView || QUORUM[quorum.rule].hasStandbys) {
    const outside = new Set(members.filter(({ agrees }) => agrees === false).map(({ node }) => node));
    return { nodes: running.filter((node) => !outside.has(node)), isLed: false };
  }
  const cut = new Set(brokenLinks.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const [best = { nodes: [], isLed: false }, ...others] = running
    .map((hub) => ({
      nodes: running.filter((node) => !cut.has(`${hub} ${node}`)),
      isLed: leader?.state === 'one' && leader.node === hub,
    }))
    .sort((a, b) => b.nodes.length - a.nodes.length || Number(b.isLed) - Number(a.isLed));
  const isRival = ({ nodes }: Side): boolean =>
    nodes.length === best.nodes.length && nodes.some((node) => !best.nodes.includes(node));
  return !best.isLed && others.some(isRival) ? null : best;
};

/** The voters that are up, but don't count toward the quorum, and whether the others reach a leader. A tie blames nobody. */
export const reachOf = (
  cluster: Cluster,
  stateOf: StateOf,
): { readonly cutOff: readonly NodeId[]; readonly isLed: boolean; readonly isTied: boolean } => {
  if (cluster.quorum === null) return { cutOff: [], isLed: false, isTied: false };
  const running = cluster.members
    .filter(({ node, membership }) => membership === 'voter' && stateOf(node) !== 'down')
    .map(({ node }) => node);
  const connected = connectedOf(cluster, running);
  if (connected === null) return { cutOff: [], isLed: false, isTied: true };
  const { nodes, isLed } = connected;
  const isUp = (node: NodeId): boolean => ['up', 'recovering'].includes(stateOf(node));
  return { cutOff: running.filter((node) => isUp(node) && !nodes.includes(node)), isLed, isTied: false };
};
