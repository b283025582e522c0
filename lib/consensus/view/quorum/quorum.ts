import type { BrokenLink, QuorumStatus } from '#lib/events/projection.ts';
import type { NodeId, NodeState } from '#lib/model/clusters/node.ts';
import { majorityOf } from '#lib/model/clusters/quorum-rules.ts';

import { groupsMargin } from '#lib/consensus/readings/voter-groups.ts';
import type { VoterGroups } from '#lib/consensus/readings/voter-groups.ts';

/** How many voters a quorum needs, at least. */
export const quorumSizeOf = (voters: number, groups: VoterGroups | null): number =>
  groups === null ? majorityOf(voters) : -groupsMargin(groups, new Set<NodeId>());

export interface VoterLiveness {
  readonly node: NodeId;
  readonly zone: string | null;
  readonly state: NodeState;
}

/** Whether two voters can exchange messages in both directions; null: all of them can. */
type Exchange = ((a: NodeId, b: NodeId) => boolean) | null;

/** With more voters, we don't try every set of failures but use the margin of the best-connected voter. */
const MAX_TRIED = 9;

/** The most voters that a single voter can exchange messages with, including itself: a leader needs a majority. */
const agreeing = (voters: readonly NodeId[], exchange: Exchange): number =>
  exchange === null
    ? voters.length
    : Math.max(0, ...voters.map((voter) => voters.filter((other) => exchange(voter, other)).length));

/** Whether a quorum remains, whichever `failures` of these voters fail. */
const survives = (
  voters: readonly NodeId[],
  failures: number,
  quorumSize: number,
  exchange: Exchange,
): boolean =>
  agreeing(voters, exchange) >= quorumSize &&
  (failures === 0 ||
    voters.every((failed) =>
      survives(
        voters.filter((voter) => voter !== failed),
        failures - 1,
        quorumSize,
        exchange,
      ),
    ));

/** How many failures the quorum survives, whichever voters fail; negative: how many voters are missing. */
const marginOf = (voters: readonly NodeId[], quorumSize: number, exchange: Exchange): number => {
  const missing = agreeing(voters, exchange) - quorumSize;
  if (missing < 0 || exchange === null || voters.length > MAX_TRIED) return missing;
  let margin = 0;
  while (margin < voters.length - quorumSize && survives(voters, margin + 1, quorumSize, exchange))
    margin += 1;
  return margin;
};

/** A server that leads, or could take over. */
export interface Server extends VoterLiveness {
  /** Null: unknown. */
  readonly isReady: boolean | null;
}

export interface FailoverInput {
  /** The nodes that appoint a leader; null if that needs no votes. */
  readonly sentinels: readonly VoterLiveness[] | null;
  /** How many of them must agree, if that is more than a majority. */
  readonly votesNeeded?: number;
  readonly servers: readonly Server[];
  readonly leader: { readonly state: 'one' | 'none' | 'contested' | 'unknown'; readonly node: NodeId | null };
  readonly broken: readonly Pick<BrokenLink, 'from' | 'to'>[];
}

/**
 * How many failures a group tolerates whose leader serves alone: its other servers only take over when it fails.
 * Negative: it has no leader, and none can take over.
 * @param votes by how many sentinels their majority is exceeded
 */
const failuresLeft = (votes: number, hasLeader: boolean, others: number, needed: number): number =>
  hasLeader
    ? Math.min(Math.max(votes, -1) + 1, Math.max(0, others - needed + 1))
    : Math.min(votes, others - needed);

/**
 * Whether a group whose leader serves alone can replace it. Votes are needed only for that, so that losing them doesn't
 * stop the group while its leader is up.
 */
export const failoverQuorum = ({
  sentinels,
  votesNeeded = 0,
  servers,
  leader,
  broken,
}: FailoverInput): QuorumStatus => {
  const extra = Math.max(0, votesNeeded - majorityOf(sentinels?.length ?? 0));
  // Without sentinels, the standbys themselves have to confirm a successor.
  const standbysNeeded = sentinels === null ? Math.max(1, votesNeeded) : 1;
  const isUp = ({ state }: VoterLiveness): boolean => state === 'up' || state === 'recovering';
  const isLeader = ({ node }: VoterLiveness): boolean => node === leader.node;
  const among = (isIncluded: (voter: VoterLiveness) => boolean): Pick<QuorumStatus, 'alive' | 'margin'> => {
    const votes =
      sentinels === null
        ? null
        : quorumOf(
            sentinels.map((each) => (isIncluded(each) ? each : { ...each, state: 'down' })),
            broken,
          );
    const known = servers.filter(isIncluded);
    const possible = known.filter(
      (each) => each.state !== 'down' && (isLeader(each) || each.isReady !== false),
    );
    const certain = known.filter((each) => isUp(each) && (isLeader(each) || each.isReady === true));
    // If we don't know the leader, any of them may be it.
    const mayLead = leader.state === 'unknown' ? possible.length > 0 : possible.some(isLeader);
    const leads = certain.some(isLeader);
    return {
      alive: votes?.alive ?? { optimistic: possible.length, pessimistic: certain.length },
      margin: {
        optimistic: failuresLeft(
          (votes?.margin.optimistic ?? Infinity) - extra,
          mayLead,
          possible.length - Number(mayLead),
          standbysNeeded,
        ),
        pessimistic: failuresLeft(
          (votes?.margin.pessimistic ?? Infinity) - extra,
          leads,
          certain.length - Number(leads),
          standbysNeeded,
        ),
      },
    };
  };
  const voters = sentinels ?? servers;
  const zones = [...new Set([...voters, ...servers].flatMap(({ zone }) => zone ?? []))].sort();
  return {
    voters: voters.length,
    quorumSize: sentinels === null ? 1 : majorityOf(voters.length) + extra,
    rule: sentinels === null ? 'standby' : 'sentinels',
    ...among(() => true),
    zones: zones.map((zone) => ({
      zone,
      losesQuorum: among((each) => each.zone !== zone).margin.optimistic < 0,
    })),
  };
};

/** Computes the quorum of one group, and caches it until a voter or link changes. */
export const createQuorum = (groupsNow: () => VoterGroups | null = () => null): typeof quorumOf => {
  let last: { readonly key: string; readonly quorum: QuorumStatus } | null = null;
  return (voters, broken = []) => {
    const groups = groupsNow();
    const key = JSON.stringify([voters, broken, groups]);
    if (last?.key !== key) last = { key, quorum: quorumOf(voters, broken, groups) };
    return last.quorum;
  };
};

/** The quorum of the known membership, with margins that cover every membership that may be in force instead. */
export const covering = (known: QuorumStatus, possible: readonly QuorumStatus[]): QuorumStatus => {
  const margins = [known, ...possible].map(({ margin }) => margin);
  return {
    ...known,
    margin: {
      optimistic: Math.max(...margins.map(({ optimistic }) => optimistic)),
      pessimistic: Math.min(...margins.map(({ pessimistic }) => pessimistic)),
    },
  };
};

/**
 * Whether a majority of voters can still agree, how many more may fail, and which zones the quorum depends on. Only
 * voters that can exchange messages count together, so a running but isolated voter doesn't help. A suspect voter
 * counts as alive in the optimistic estimate only. So does a voter we never heard from, until a majority of the
 * others is down.
 * @param broken directed broken links between voters, as reported by members
 * @param groups null: every majority is a quorum
 */
export const quorumOf = (
  voters: readonly VoterLiveness[],
  broken: readonly Pick<BrokenLink, 'from' | 'to'>[] = [],
  groups: VoterGroups | null = null,
): QuorumStatus => {
  const quorumSize = quorumSizeOf(voters.length, groups);
  const down = voters.filter((voter) => voter.state === 'down').length;
  const unknownCounts = down <= (voters.length - 1) / 2;
  const lives = (voter: VoterLiveness): boolean =>
    voter.state !== 'down' && (voter.state !== 'unknown' || unknownCounts);
  const isUp = ({ state }: VoterLiveness): boolean => state === 'up' || state === 'recovering';
  const cut = new Set(broken.flatMap(({ from, to }) => [`${from} ${to}`, `${to} ${from}`]));
  const exchange: Exchange = cut.size === 0 ? null : (a, b) => !cut.has(`${a} ${b}`);
  const nodesOf = (counts: (voter: VoterLiveness) => boolean): NodeId[] =>
    voters.filter(counts).map(({ node }) => node);
  const [living, certain] = [nodesOf(lives), nodesOf(isUp)];
  const marginAmong = (nodes: readonly NodeId[]): number => {
    if (groups === null) return marginOf(nodes, quorumSize, exchange);
    const connected =
      exchange === null ? [nodes] : nodes.map((node) => nodes.filter((other) => exchange(node, other)));
    return Math.max(-quorumSize, ...connected.map((some) => groupsMargin(groups, new Set(some))));
  };
  const zones = [...new Set(voters.flatMap((voter) => (voter.zone === null ? [] : [voter.zone])))].sort();
  return {
    voters: voters.length,
    quorumSize,
    rule: groups === null ? 'majority' : 'hierarchical',
    alive: { optimistic: agreeing(living, exchange), pessimistic: agreeing(certain, exchange) },
    margin: {
      optimistic: marginAmong(living),
      pessimistic: marginAmong(certain),
    },
    zones: zones.map((zone) => ({
      zone,
      losesQuorum: marginAmong(nodesOf((voter) => lives(voter) && voter.zone !== zone)) < 0,
    })),
  };
};
