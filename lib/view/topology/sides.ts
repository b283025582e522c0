import type { ClusterDto, ClusterRowDto } from '#lib/status/schema.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

export type Member = Pick<
  ClusterDto['members'][number],
  'node' | 'membership' | 'role' | 'state' | 'leader' | 'source' | 'agrees' | 'isLagging'
>;

/** What the picture needs to know of a cluster. */
export interface Wiring extends Pick<ClusterDto, 'brokenLinks' | 'splitLeaders'> {
  readonly quorum: ClusterRowDto['quorum'];
  readonly members: readonly Member[];
  readonly peers: readonly Pick<ClusterDto['peers'][number], 'from' | 'to' | 'up'>[];
  readonly leader: Pick<NonNullable<ClusterDto['leader']>, 'state' | 'node'> | null;
  readonly verdict: Pick<ClusterDto['verdict'], 'level'>;
}

/** One side of a partition. */
export interface Side {
  readonly nodes: readonly string[];
  readonly voters: number;
  /** Null: the cluster doesn't work by a quorum. */
  readonly quorum: 'held' | 'lost' | 'unknown' | null;
}

/** Whether messages between two members are lost in at least one direction. */
export const cutsOf = ({ brokenLinks }: Wiring): ((a: string, b: string) => boolean) => {
  const cut = new Set(brokenLinks.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  return (a, b) => cut.has(`${a} ${b}`);
};

const isVoter = ({ membership }: Member): boolean => membership === 'voter';
const votersIn = (members: readonly Member[]): number => members.filter(isVoter).length;

const partsOf = (cluster: Wiring): Member[][] => {
  const isCut = cutsOf(cluster);
  // A member that we don't hear may be down, or on any side.
  const heard = cluster.members.filter(
    ({ state, role }) => (state === 'up' || state === 'recovering') && role !== 'unknown',
  );
  // Often nothing is reported about the links of non-voters, which would then seem to join the sides.
  const core = heard.some(isVoter) ? heard.filter(isVoter) : heard;
  let parts: Member[][] = [];
  for (const member of core) {
    const reached = parts.filter((part) => part.some(({ node }) => !isCut(node, member.node)));
    parts = [...parts.filter((part) => !reached.includes(part)), [...reached.flat(), member]];
  }
  const partOf = (member: Member): Member[] | undefined => {
    const open = parts.filter((part) => part.every(({ node }) => !isCut(node, member.node)));
    return open.length === 1 ? open[0] : undefined;
  };
  const others = heard.filter((member) => !core.includes(member));
  return parts.map((part) => [...part, ...others.filter((member) => partOf(member) === part)]);
};

const quorumOf = (
  { quorum, leader, verdict, splitLeaders }: Wiring,
  part: readonly Member[],
  parts: readonly (readonly Member[])[],
): Side['quorum'] => {
  if (quorum === null || QUORUM[quorum.rule].hasStandbys) return null;
  if (verdict.level === 'unknown' || splitLeaders.length > 0) return 'unknown';
  const { rule, margin, quorumSize, voters } = quorum;
  // Enough voters aren't proof: links that nobody reports on may be broken as well.
  const works = (members: readonly Member[]): boolean => {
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
export const sidesOf = (cluster: Wiring): Side[] => {
  const parts = cluster.brokenLinks.length === 0 ? [] : partsOf(cluster);
  if (parts.length < 2) return [];
  return parts
    .map((part) => ({
      nodes: part.map(({ node }) => node),
      voters: votersIn(part),
      quorum: quorumOf(cluster, part, parts),
    }))
    .sort((a, b) => Number(b.quorum === 'held') - Number(a.quorum === 'held') || b.voters - a.voters);
};
