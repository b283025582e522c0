import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import type { FieldValue, Reading } from '#lib/model/clusters/reading.ts';
import { sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import type { Ms } from '#lib/model/time.ts';

import { POLICIES } from './leader/leadership-policy.ts';
import type { ViewOptions } from './view.ts';
import { createAliases } from '../readings/aliases.ts';
import { NO_STATEMENTS, eligibleStatements } from '../readings/eligible-statements.ts';
import { createReadings } from '../readings/readings.ts';
import { claimOf, statementOf, text } from '../readings/statement.ts';
import type { Statement } from '../readings/statement.ts';

/** Everything that the members of a group have reported about themselves and each other. */
export interface MemberReports extends Pick<
  ReturnType<typeof createReadings>,
  'isFresh' | 'freshUntil' | 'renew'
> {
  /** Returns false if a later reading of the same endpoint has already been taken. */
  take(reading: Reading): boolean;
  /** The latest values from a member's endpoints. */
  known(node: NodeId): Fields;
  /** The current statements of the members that count. */
  fresh(now: Ms, counts: (node: NodeId) => boolean): readonly Statement[];
  /** The statements that `fresh` last left out for their group id. */
  foreign(): readonly Statement[];
  /** Whether a member's statements are ignored, because it belongs to another group for example. */
  isRejected(node: NodeId): boolean;
  /** Why there is no current statement of a member. */
  readError(node: NodeId): string | null;
  /** What a member refuses to report, although it reports its status. */
  denial(node: NodeId): string | null;
  hasReported(node: NodeId): boolean;
  /** When a member last reported its status. */
  reportedAt(node: NodeId): Ms | null;
  /** The member that an id or name used by another member refers to. */
  resolve(name: string): NodeId;
  aliasesOf(node: NodeId): readonly string[];
}

interface Said {
  readonly leader: string | null;
  readonly term: Term | null;
  readonly isRepeated: boolean;
  /** The same report again only renews it. */
  at: Ms;
  readonly role: FieldValue | undefined;
  readonly roleSince: Ms;
}

/** Adds how much of the log a member has, if only its peers know. */
const withIndexes = (statements: readonly Statement[]): readonly Statement[] => {
  const known = new Map(statements.flatMap(({ peers }) => peers.map(({ id, index }) => [id, index ?? null])));
  return statements.map((statement) =>
    statement.appliedIndex === null && statement.commitIndex === null && known.get(statement.node) != null
      ? { ...statement, appliedIndex: known.get(statement.node) ?? null }
      : statement,
  );
};

/** Adds the states of a member that only its peers know. */
const withPeerStates = (statements: readonly Statement[]): readonly Statement[] => {
  const told = statements.flatMap(({ peers }) => peers.filter(({ states }) => states !== undefined));
  return statements.map((statement) => {
    const states = told.find(({ id }) => id === statement.node)?.states;
    return states === undefined
      ? statement
      : { ...statement, states: [...(statement.states ?? []), ...states] };
  });
};

/** Adds the states of each replica that show only beside the report of its leader. */
const withStatesBeside = (
  statements: readonly Statement[],
  statesBeside: NonNullable<ViewOptions['statesBeside']>,
  known: (node: NodeId) => Fields,
): readonly Statement[] =>
  statements.map((statement) => {
    const { node, role, states = [] } = statement;
    // In a split, it may follow the other primary.
    const leader =
      statements.find((each) => each.node === statement.namedLeader && each.leader === each.node) ??
      statements.find((each) => each.node === statement.leader);
    const found =
      role === 'leader' || leader === undefined
        ? []
        : statesBeside(known(node), known(leader.node), statement.namedLeader === leader.node);
    const isExplained = found.some(({ state }) => state?.advances === false);
    const own = states.filter(({ state }) => !isExplained || state?.is !== 'symptom');
    return found.length === 0 ? statement : { ...statement, states: [...found, ...own] };
  });

/** @param leader the last known leader */
export const createMemberReports = (
  {
    staleMs,
    slowestMs,
    ofCluster,
    members,
    termKind,
    leadership,
    indexPerTerm = false,
    statesBeside,
    restored,
  }: Pick<
    ViewOptions,
    | 'staleMs'
    | 'slowestMs'
    | 'ofCluster'
    | 'members'
    | 'termKind'
    | 'leadership'
    | 'indexPerTerm'
    | 'statesBeside'
    | 'restored'
  >,
  leader: () => { readonly node: NodeId; readonly term: Term | null } | null,
): MemberReports => {
  const readings = createReadings(staleMs, slowestMs, ofCluster);
  const aliases = createAliases(members);
  let eligible = { ...NO_STATEMENTS, groupId: restored?.lineage?.groupId ?? null };
  /** What each member last reported, whether it had named the same leader before, and since when it has its role. */
  const said = new Map<NodeId, Said>();

  const statementAt = (node: NodeId, now: Ms): Statement | null => {
    const stated = statementOf(readings.fresh(node, now), termKind, aliases.resolve);
    if (stated === null) return null;
    const isRepeated = said.get(node)?.isRepeated ?? false;
    const known = leader();
    const isOther = known !== null && stated.leader !== null && stated.leader !== known.node;
    const isTorn = !isRepeated && isOther && stated.term !== null && sameTerm(known.term, stated.term);
    return { ...stated, isRepeated, isTorn, followsUnknown: false };
  };

  const reportedAt = (node: NodeId): Ms | null => said.get(node)?.at ?? null;

  const learnNames = ({ node, fields }: Reading): void => {
    if (eligible.rejected.has(node)) return;
    aliases.learn(
      node,
      [text(fields.memberId), text(fields.otherId)].filter((id) => id !== null),
    );
    if (isMembers(fields.members)) aliases.meet(fields.members);
  };

  /** Behind a load balancer, or after addresses were reassigned, another listed member may answer. */
  const checked = (reading: Reading): Reading => {
    const id = text(reading.fields.memberId);
    const owners =
      id === null ? [] : members.filter(({ names }) => names.includes(id)).map(({ node }) => node);
    return owners.length === 0 || owners.includes(reading.node)
      ? reading
      : { ...reading, error: 'another member answers at its address', fields: {} };
  };

  return {
    take: (reading) => {
      if (!readings.take(checked(reading))) return false;
      learnNames(reading);
      const { node, fields } = reading;
      if (fields.role == null && fields.term == null) return true;
      const claim = claimOf(reading, termKind);
      const before = said.get(node);
      const isRepeated =
        before !== undefined && before.leader === claim.leader && sameTerm(before.term, claim.term);
      const { observedAt: at } = reading;
      const hasRole = before !== undefined && before.role === fields.role;
      if (hasRole && isRepeated && before.isRepeated) before.at = at;
      else
        said.set(node, {
          ...claim,
          role: fields.role,
          isRepeated,
          at,
          roleSince: hasRole ? before.roleSince : at,
        });
      return true;
    },
    known: readings.known,
    isFresh: readings.isFresh,
    renew: readings.renew,
    freshUntil: readings.freshUntil,
    fresh: (now, counts) => {
      eligible = eligibleStatements(
        readings.nodes().flatMap((node) => statementAt(node, now) ?? []),
        eligible,
      );
      const counted = eligible.counted.filter(({ node }) => counts(node));
      const followed = POLICIES[leadership].follow(withPeerStates(withIndexes(counted)), {
        last: leader(),
        roleSince: (node) => said.get(node)?.roleSince ?? 0,
        reportedAt,
        indexPerTerm,
        isComplete: members.every(({ node }) => counted.some((each) => each.node === node)),
      });
      return statesBeside === undefined ? followed : withStatesBeside(followed, statesBeside, readings.known);
    },
    foreign: () => eligible.foreign,
    isRejected: (node) => eligible.rejected.has(node),
    readError: (node) => eligible.rejected.get(node) ?? readings.error(node),
    denial: readings.denial,
    hasReported: (node) => said.has(node),
    reportedAt,
    resolve: aliases.resolve,
    aliasesOf: aliases.of,
  };
};
