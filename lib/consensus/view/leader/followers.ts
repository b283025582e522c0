import type { Statement } from '#lib/consensus/readings/statement.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { compareTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

interface KnownLeader {
  readonly node: NodeId;
  readonly term: Term | null;
}

export interface LeadershipEvidence {
  /** The last known leader. */
  readonly last: KnownLeader | null;
  /** Since when a member has reported its current role. */
  readonly roleSince: (node: NodeId) => Ms;
  /** When a member last reported its status; null: never. */
  readonly reportedAt: (node: NodeId) => Ms | null;
  /** Log indexes begin again in every term. */
  readonly indexPerTerm: boolean;
  /** Every member has a current statement. */
  readonly isComplete?: boolean;
}

const isNewer = (a: Term | null, b: Term | null): boolean =>
  a !== null && (b === null || compareTerm(a, b) > 0);

const newestLeader = (statements: readonly Statement[]): KnownLeader | null =>
  statements
    .filter(({ role }) => role === 'leader')
    .reduce<KnownLeader | null>(
      (best, { node, term }) => (best === null || isNewer(term, best.term) ? { node, term } : best),
      null,
    );

/**
 * Completes statements of members that don't name their leader. A member that just began to follow may follow a leader
 * whose previous statement we still have, so all others must have reported since. If the leader doesn't respond to us,
 * its followers show that it still leads. Their own term is that of their last write. If it is older, they have no entry
 * of the leader's term yet.
 */
export const followNewest = (
  statements: readonly Statement[],
  { last, roleSince, reportedAt, indexPerTerm }: LeadershipEvidence,
): readonly Statement[] => {
  const isSilent = last !== null && statements.every(({ node }) => node !== last.node);
  // A leader that was frozen goes on claiming its term for a moment. A rebuilt cluster elects its leader anew.
  const isReplaced = ({ node, term }: Statement): boolean =>
    isSilent && isNewer(last.term, term) && roleSince(node) <= (reportedAt(last.node) ?? -Infinity);
  const leader = newestLeader(statements.filter((each) => !isReplaced(each))) ?? (isSilent ? last : null);
  return statements.map((statement) => {
    const { node, role, term } = statement;
    if (role === 'leader') return { ...statement, leader: node };
    if (role !== 'follower' && role !== 'observer') return statement;
    const since = roleSince(node);
    const isKnown =
      leader !== null &&
      !isNewer(term, leader.term) &&
      (reportedAt(leader.node) ?? 0) >= since &&
      statements.every((other) => other.observedAt >= since);
    if (!isKnown) return { ...statement, followsUnknown: true };
    const followed = { ...statement, leader: leader.node, term: leader.term };
    return indexPerTerm && isNewer(leader.term, term) && statement.appliedIndex !== null
      ? { ...followed, commitIndex: '0', appliedIndex: '0' }
      : followed;
  });
};

/** Completes statements of servers, which don't know the term in which a sentinel appointed their leader. */
export const followAppointed = (
  statements: readonly Statement[],
  { last }: LeadershipEvidence,
): readonly Statement[] => {
  const termOf = (leader: NodeId): Term | null =>
    statements.reduce<Term | null>(
      (best, each) =>
        each.role === 'sentinel' && each.leader === leader && isNewer(each.term, best) ? each.term : best,
      last?.node === leader ? last.term : null,
    );
  return statements.map((statement) => {
    if (statement.role === 'sentinel') return statement;
    const leader = statement.role === 'leader' ? statement.node : statement.leader;
    return { ...statement, leader, term: leader === null ? null : termOf(leader) };
  });
};

/**
 * Completes statements of members that follow the holder of a lock. Only one of them can hold it: a member that began to
 * hold it after another one last claimed to do so has taken it over.
 */
export const followHolder = (
  statements: readonly Statement[],
  { roleSince }: LeadershipEvidence,
): readonly Statement[] => {
  const holder = statements
    .filter(({ role }) => role === 'leader')
    .reduce<NodeId | null>(
      (best, { node }) => (best === null || roleSince(node) > roleSince(best) ? node : best),
      null,
    );
  if (holder === null) return statements;
  return statements.map((statement) => {
    const { node, role, observedAt } = statement;
    const isHolder = role === 'leader' && (node === holder || observedAt >= roleSince(holder));
    return { ...statement, leader: isHolder ? node : holder };
  });
};

/**
 * As `followHolder`, but a holder that was frozen goes on claiming its lease after another one has taken it. If we have
 * known a holder before, the last one that began to claim it is right.
 */
export const followLease = (
  statements: readonly Statement[],
  evidence: LeadershipEvidence,
): readonly Statement[] => {
  const { last, roleSince } = evidence;
  const since = Math.max(
    ...statements.flatMap(({ node, role }) => (role === 'leader' ? roleSince(node) : [])),
  );
  const holder = statements.find(({ node, role }) => role === 'leader' && roleSince(node) === since);
  return last === null || holder === undefined
    ? followHolder(statements, evidence)
    : statements.map((statement) => ({ ...statement, leader: holder.node }));
};

/** Completes statements of members that name their leader, but may not report its term. */
export const followNamed = (
  statements: readonly Statement[],
  { last }: LeadershipEvidence,
): readonly Statement[] => {
  const termOf = (leader: NodeId): Term | null =>
    statements.find(({ node, role }) => node === leader && role === 'leader')?.term ??
    (last?.node === leader ? last.term : null);
  return statements.map((statement) => {
    const { leader, term } = statement;
    return leader === null || term !== null ? statement : { ...statement, term: termOf(leader) };
  });
};

/** As `followNamed`, but a follower that may not tell us its leader follows the newest one that hears it. */
export const followControllers = (
  statements: readonly Statement[],
  evidence: LeadershipEvidence,
): readonly Statement[] => {
  const mayBeHidden = statements.every(({ node, role }) => role !== 'leader' && node !== evidence.last?.node);
  const completed = statements.map((statement) => {
    if (statement.role !== 'follower' || statement.leader !== null) return statement;
    const leader = newestLeader(
      statements.filter(({ peers }) => peers.some(({ id, up }) => id === statement.node && up === true)),
    );
    return { ...statement, leader: leader?.node ?? null, followsUnknown: mayBeHidden };
  });
  return followNamed(completed, evidence);
};

/** As `followNamed` if members name their leader; otherwise as `followNewest`. */
export const followEither = (
  statements: readonly Statement[],
  evidence: LeadershipEvidence,
): readonly Statement[] =>
  statements.some(({ role, leader }) => role !== 'leader' && leader !== null)
    ? followNamed(statements, evidence)
    : followNewest(statements, evidence);
/** Members of which we only know whom they name: one that names itself leads. */
export const followPlacement = (
  statements: readonly Statement[],
  evidence: LeadershipEvidence,
): readonly Statement[] =>
  followNamed(
    statements.map((statement) =>
      statement.role === 'peer'
        ? { ...statement, role: statement.leader === statement.node ? 'leader' : 'follower' }
        : statement,
    ),
    evidence,
  );
