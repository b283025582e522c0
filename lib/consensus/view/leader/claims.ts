import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { LeadershipClaim } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { compareTerm, sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import { message } from '#lib/messages/message.ts';

export interface Leadership {
  readonly state: 'one' | 'none' | 'contested' | 'unknown';
  readonly node: NodeId | null;
  readonly term: Term | null;
  readonly claims: readonly LeadershipClaim[];
}

const newer = (a: Term | null, b: Term | null): boolean => a !== null && b !== null && compareTerm(a, b) > 0;

export type Claim = LeadershipClaim & { readonly overtaken: boolean; readonly isRepeated: boolean };

export interface LeadershipInput {
  /** Current statements, without those of members that are down. */
  readonly fresh: readonly Statement[];
  readonly voters: readonly NodeId[];
  /** How many voters are a majority. */
  readonly quorumSize: number;
  /** False if a member is known to be down, even if others still name it. */
  readonly isAlive: (node: NodeId) => boolean;
  /** The last known leader. */
  readonly last: { readonly node: NodeId; readonly term: Term | null } | null;
}

/**
 * The leadership that follows from all claims. They are never resolved by their order.
 * @param isUnsure whether a leader may exist that we can't see
 */
export const leadershipOf = (all: readonly Claim[], isUnsure: boolean): Leadership => {
  const claims = all.toSorted((a, b) => (a.node < b.node ? -1 : 1));
  const status = claims.map(({ node, term, valid, why }) => ({ node, term, valid, why }));
  const valid = claims.filter((claim) => claim.valid);
  const [only] = valid;
  if (valid.length === 1 && only !== undefined)
    return { state: 'one', node: only.node, term: only.term, claims: status };
  const newest = claims
    .filter((claim) => !claim.overtaken)
    .reduce<Term | null>(
      (best, claim) => (best === null || newer(claim.term, best) ? claim.term : best),
      null,
    );
  const rivals = claims.filter(
    (claim) => claim.isRepeated && !claim.overtaken && sameTerm(claim.term, newest),
  );
  const nobody = { node: null, term: null, claims: status };
  if (valid.length > 1 || rivals.length > 1) return { state: 'contested', ...nobody };
  return { state: isUnsure ? 'unknown' : 'none', ...nobody };
};

/** A leader that doesn't respond to us, but that a majority of voters names in the same term. */
const claimOfSilent = (
  byVoters: readonly Statement[],
  voters: readonly NodeId[],
  quorumSize: number,
  canLead: (node: NodeId) => boolean,
): Claim[] => {
  for (const { leader, term } of byVoters) {
    if (leader === null || !canLead(leader)) continue;
    const backers = byVoters.filter((voter) => voter.leader === leader && sameTerm(voter.term, term)).length;
    if (backers < quorumSize) continue;
    const why = message('claim.named', { backers, voters: voters.length });
    return [{ node: leader, term, valid: true, why, overtaken: false, isRepeated: true }];
  }
  return [];
};

/**
 * Determines the leader from what all members report about themselves and their leader. A leader role is only a
 * claim: it is valid if a majority of voters names that member in its term. Competing claims are never resolved by
 * their order, and torn statements (see `isTorn`) don't count.
 */
export const resolveLeader = ({ fresh, voters, quorumSize, isAlive }: LeadershipInput): Leadership => {
  const byVoters = fresh.filter((statement) => voters.includes(statement.node) && !statement.isTorn);
  const silent = claimOfSilent(
    byVoters,
    voters,
    quorumSize,
    (node) => voters.includes(node) && isAlive(node) && fresh.every((statement) => statement.node !== node),
  );
  const spoken = fresh
    .filter((statement) => statement.role === 'leader' && !statement.isTorn)
    .map((claim): Claim => {
      const backers = byVoters.filter(
        (voter) => voter.leader === claim.node && sameTerm(voter.term, claim.term),
      ).length;
      const overtaken = byVoters.filter((voter) => newer(voter.term, claim.term)).length >= quorumSize;
      const valid = backers >= quorumSize && !overtaken;
      return {
        node: claim.node,
        term: claim.term,
        valid,
        overtaken,
        isRepeated: claim.isRepeated,
        why: valid
          ? message('claim.backed', { backers, voters: voters.length })
          : overtaken
            ? message('claim.old', { term: claim.term?.text ?? null })
            : message('claim.unbacked', { backers, quorumSize }),
      };
    });
  // The voters whose leader we don't know may complete a majority.
  const unread = voters.filter(
    (voter) =>
      isAlive(voter) && byVoters.every(({ node, followsUnknown }) => node !== voter || followsUnknown),
  ).length;
  const disclaimed = new Set(
    fresh.filter(({ role, isTorn }) => role !== 'leader' && !isTorn).map(({ node }) => node),
  );
  // A leader that stepped down may be named for seconds. One that was just elected may not have reported it yet.
  const stillCounts = ({ leader, isRepeated }: Statement): boolean =>
    !isRepeated || leader === null || !disclaimed.has(leader);
  const backersOf = ({ leader, term }: Statement): number =>
    leader === null || !isAlive(leader)
      ? 0
      : byVoters.filter(
          (voter) => voter.leader === leader && sameTerm(voter.term, term) && stillCounts(voter),
        ).length;
  const most = Math.max(0, ...byVoters.map(backersOf));
  return leadershipOf([...silent, ...spoken], most + unread >= quorumSize);
};
