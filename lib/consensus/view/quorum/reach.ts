import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterState, ClusterStatus, MemberStatus } from '#lib/events/projection.ts';
import { cutsOf } from '#lib/model/clusters/cuts.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

/**
 * Who is cut off. Broken links show it at once. Systems that report none only show that a member doesn't follow the leader, as
 * it also does while it starts, so that must last.
 */

type Cluster = Pick<ClusterStatus, 'members' | 'brokenLinks' | 'leader' | 'quorum'>;
type StateOf = (node: NodeId) => NodeState;

const isUp = (state: NodeState): boolean => state === 'up' || state === 'recovering';
const isVoter = ({ membership }: MemberStatus): boolean => membership === 'voter';
const votersIn = (members: readonly MemberStatus[]): number => members.filter(isVoter).length;

interface Connected {
  readonly nodes: readonly NodeId[];
  /** It is the leader that they reach. */
  readonly isLed: boolean;
}

/** The voters that `quorum.alive` counts; null: another side is as large, and nothing tells which is at fault. */
const connectedOf = (
  { members, brokenLinks, leader, quorum }: Cluster,
  running: readonly NodeId[],
): Connected | null => {
  if (quorum === null || running.length <= quorum.alive.optimistic) return { nodes: running, isLed: false };
  if (QUORUM[quorum.rule].isByView && quorum.alive.optimistic === 0) return { nodes: [], isLed: false };
  if (QUORUM[quorum.rule].isByView || QUORUM[quorum.rule].hasStandbys) {
    const outside = new Set(members.filter(({ agrees }) => agrees === false).map(({ node }) => node));
    return { nodes: running.filter((node) => !outside.has(node)), isLed: false };
  }
  const isCut = cutsOf(brokenLinks);
  const [best = { nodes: [], isLed: false }, ...others] = running
    .map((hub) => ({
      nodes: running.filter((node) => !isCut(hub, node)),
      isLed: leader?.state === 'one' && leader.node === hub,
    }))
    .sort((a, b) => b.nodes.length - a.nodes.length || Number(b.isLed) - Number(a.isLed));
  const isRival = ({ nodes }: Connected): boolean =>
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
  return {
    cutOff: running.filter((node) => isUp(stateOf(node)) && !nodes.includes(node)),
    isLed,
    isTied: false,
  };
};

const isAstray = ({ agrees, role }: MemberStatus): boolean => agrees === false || role === 'candidate';

/** Whether a single report suggests it. That is enough not to count on a member while others stop. */
export const seemsCutOff = (
  cluster: Cluster,
  statedBy: ReadonlyMap<NodeId, Statement>,
  stated: Statement,
): boolean => {
  const { node, role, standby } = stated;
  const leader = cluster.leader?.node ?? null;
  const member = cluster.members.find((each) => each.node === node);
  if ((member !== undefined && isAstray(member)) || role === 'candidate' || standby === 'detached')
    return true;
  if (leader === null || leader === node) return false;
  // Some systems list only their voters.
  if (member === undefined && (stated.leader ?? leader) !== leader) return true;
  const misses = (from: NodeId, to: NodeId): boolean =>
    statedBy.get(from)?.peers.some(({ id, up }) => id === to && up === false) === true;
  return misses(leader, node) || misses(node, leader);
};

/** Notes in the status which members have lost the leader that the others follow. @param hasLasted it has seemed cut off for a while */
export const withCutOff = (cluster: ClusterState, hasLasted: (node: NodeId) => boolean): ClusterState => ({
  ...cluster,
  members: cluster.members.map((member) =>
    cluster.leader?.state === 'one' && hasLasted(member.node) && isAstray(member)
      ? { ...member, isCutOff: true }
      : member,
  ),
});

/** The members that are shown as cut off, now or at a past time. */
export const cutOffIn = (cluster: Cluster, stateOf: StateOf): NodeId[] => [
  ...reachOf(cluster, stateOf).cutOff,
  ...cluster.members.flatMap(({ node, isCutOff }) => (isCutOff === true && isUp(stateOf(node)) ? node : [])),
];

type Judged = Cluster & Pick<ClusterStatus, 'level' | 'splitLeaders'>;

/** One side of a partition. */
interface Side {
  readonly nodes: NodeId[];
  readonly voters: number;
  /** Null: the cluster doesn't work by a quorum. */
  readonly quorum: 'held' | 'lost' | 'unknown' | null;
}

const partsOf = (cluster: Cluster, stateOf: StateOf): MemberStatus[][] => {
  const isCut = cutsOf(cluster.brokenLinks);
  // A member that we don't hear may be down, or on any side.
  const heard = cluster.members.filter(({ node, role }) => isUp(stateOf(node)) && role !== 'unknown');
  // Often nothing is reported about the links of non-voters, which would then seem to join the sides.
  const core = heard.some(isVoter) ? heard.filter(isVoter) : heard;
  let parts: MemberStatus[][] = [];
  for (const member of core) {
    const reached = parts.filter((part) => part.some(({ node }) => !isCut(node, member.node)));
    parts = [...parts.filter((part) => !reached.includes(part)), [...reached.flat(), member]];
  }
  const partOf = (member: MemberStatus): MemberStatus[] | undefined => {
    const open = parts.filter((part) => part.every(({ node }) => !isCut(node, member.node)));
    return open.length === 1 ? open[0] : undefined;
  };
  const others = heard.filter((member) => !core.includes(member));
  return parts.map((part) => [...part, ...others.filter((member) => partOf(member) === part)]);
};

const quorumOn = (
  { quorum, leader, level, splitLeaders = [] }: Judged,
  part: readonly MemberStatus[],
  parts: readonly (readonly MemberStatus[])[],
): Side['quorum'] => {
  if (quorum === null || QUORUM[quorum.rule].hasStandbys) return null;
  if (level === 'unknown' || splitLeaders.length > 0) return 'unknown';
  const { rule, margin, quorumSize, voters } = quorum;
  // Enough voters aren't proof: links that nobody reports on may be broken as well.
  const works = (members: readonly MemberStatus[]): boolean => {
    if (QUORUM[rule].isByView) return members.some(({ agrees }) => agrees === true);
    if (leader === null || QUORUM[rule].hasSentinels) return true;
    return leader.state === 'one' && members.some(({ node }) => node === leader.node);
  };
  const holders = parts.filter(
    (each) => margin.pessimistic >= 0 && votersIn(each) >= quorumSize && works(each),
  );
  if (holders.length === 1) return holders[0] === part ? 'held' : 'lost';
  if (margin.optimistic < 0 && !QUORUM[rule].hasSentinels) return 'lost';
  // Arbitrators vote without being members.
  if (QUORUM[rule].isByView && works(part)) return 'unknown';
  const unplaced = voters - votersIn(parts.flat());
  return votersIn(part) + unplaced < quorumSize ? 'lost' : 'unknown';
};

/**
 * The sides between which every link is reported broken, the one with the quorum or the most voters first. Empty if
 * there is no partition. Members whose side isn't known are on none.
 */
export const sidesOf = (cluster: Judged, stateOf: StateOf): Side[] => {
  const parts = cluster.brokenLinks.length === 0 ? [] : partsOf(cluster, stateOf);
  if (parts.length < 2) return [];
  return parts
    .map((part) => ({
      nodes: part.map(({ node }) => node),
      voters: votersIn(part),
      quorum: quorumOn(cluster, part, parts),
    }))
    .sort((a, b) => Number(b.quorum === 'held') - Number(a.quorum === 'held') || b.voters - a.voters);
};
