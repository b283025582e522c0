import type { Statement } from '#lib/consensus/readings/statement.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { compareTerm } from '#lib/model/clusters/term.ts';

import { leadershipOf } from './claims.ts';
import type { Claim, Leadership, LeadershipInput } from './claims.ts';
import type { LeadershipEvidence } from './followers.ts';

export const takesWrites = ({ states = [] }: Pick<Statement, 'states'>): boolean =>
  states.every(({ state }) => state?.stops !== 'writes');

/** Of several primaries, the one that most clients are likely to use. */
const firstOf = (primaries: readonly Statement[], last: NodeId | undefined): Statement | undefined =>
  primaries.toSorted(
    (a, b) =>
      Number(takesWrites(b)) - Number(takesWrites(a)) ||
      (a.term === null || b.term === null ? 0 : compareTerm(b.term, a.term)) ||
      Number(b.node === last) - Number(a.node === last) ||
      b.peers.length - a.peers.length ||
      a.node.localeCompare(b.node),
  )[0];

/**
 * A server with the role `peer` has a source, and takes writes too. Most of them are replicas that nobody made read-only. One
 * leads only if no primary takes writes, and it led before, its replication was switched off, or all servers have a source.
 */
const leadingPeerOf = (
  statements: readonly Statement[],
  { last, isComplete = false }: LeadershipEvidence,
): Statement | undefined => {
  const primaries = statements.filter(({ role }) => role === 'leader');
  if (primaries.some(takesWrites)) return undefined;
  const isCircular = isComplete && primaries.length === 0;
  const mayLead = ({ node, role, standby }: Statement): boolean =>
    role === 'peer' && (standby === 'unfit' || isCircular || (node === last?.node && primaries.length === 0));
  return firstOf(statements.filter(mayLead), last?.node);
};

const sourceOf = ({ role, leader }: Statement, all: readonly Statement[]): Pick<Statement, 'source'> => {
  const source = all.find((each) => each.node === leader && each.role !== 'leader');
  return role === 'leader' || source === undefined ? {} : { source: source.node };
};

/**
 * Completes statements of servers that are set up as a primary or as a replica. Replicas follow the primary, also through other
 * replicas. A second primary names itself only if both were seen to take writes at the same time.
 */
export const followPrimary = (
  stated: readonly Statement[],
  evidence: LeadershipEvidence,
): readonly Statement[] => {
  const { last, roleSince } = evidence;
  const peer = leadingPeerOf(stated, evidence);
  const statements = stated.map((each): Statement =>
    each.role === 'peer' ? { ...each, role: each === peer ? 'leader' : 'follower' } : each,
  );
  const primaries = statements.filter(({ role }) => role === 'leader');
  const current = primaries.filter(({ observedAt }) =>
    primaries.every(({ node }) => observedAt >= roleSince(node)),
  );
  const first = firstOf(current, last?.node);
  if (first === undefined) return statements;
  return statements.map((each) => ({
    ...each,
    ...sourceOf(each, statements),
    namedLeader: each.leader,
    // A primary may withhold its term.
    term: first.term && (each.term ?? first.term),
    leader: current.includes(each) && takesWrites(each) ? each.node : first.node,
  }));
};

/** The primary. If there are several, `split.ts` reports the others. A member that we can't read may be one. */
export const resolvePrimary = ({ fresh, voters, isAlive, last }: LeadershipInput): Leadership => {
  const primaries = fresh.filter(({ role }) => role === 'leader');
  const first = firstOf(
    primaries.filter(({ node, leader }) => leader === node),
    last?.node,
  );
  const claims = primaries.map(({ node, term, isRepeated }): Claim => {
    const valid = node === first?.node;
    const why = valid
      ? message('claim.primary')
      : message('claim.other-primary', { node: first?.node ?? null });
    return { node, term, valid, overtaken: !valid, isRepeated, why };
  });
  const isUnread = voters.some((voter) => isAlive(voter) && fresh.every(({ node }) => node !== voter));
  return leadershipOf(claims, isUnread);
};
