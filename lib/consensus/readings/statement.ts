import type { FieldName } from '#lib/model/clusters/fields.ts';
import type { StateSeen } from '#lib/model/clusters/member-state.ts';
import type { Membership, NodeId, QuorumRule, Role } from '#lib/model/clusters/node.ts';
import { ROLES } from '#lib/model/clusters/node.ts';
import { isMembers, isPeers, statesIn } from '#lib/model/clusters/reading.ts';
import type { FieldValue, PeerSeen, Reading } from '#lib/model/clusters/reading.ts';
import { sameTerm } from '#lib/model/clusters/term.ts';
import type { Term } from '#lib/model/clusters/term.ts';
import { majorityOf, QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import { voterGroupsOf } from './voter-groups.ts';
import type { VoterGroups } from './voter-groups.ts';

/** A peer as reported by a member, with the peer's node id. */
export interface StatedPeer extends PeerSeen {
  /** The member's own name for the peer. */
  readonly as: string;
  readonly observedAt: Ms;
  readonly source: string;
}

/** The first entry that is known to have a term. Earlier entries may have it too. */
export interface TermStart {
  readonly term: bigint;
  readonly from: bigint;
}

/** What a single response says about the terms of the entries in a member's log. */
export interface LogTerms {
  /** Oldest first. Each term lasts until the next one starts, and the last one until the end of the log. */
  readonly starts: readonly TermStart[];
  /** It has committed at least this much. */
  readonly commitIndex: bigint;
  readonly lastIndex: bigint;
}

/** A member's own report, unmodified. It isn't a fact about the group. */
export interface Statement {
  readonly node: NodeId;
  /** The id of the responding member in its own system. */
  readonly memberId: string | null;
  /** The id of the whole group, if the system has one. */
  readonly groupId: string | null;
  readonly observedAt: Ms;
  readonly role: Role;
  readonly nativeRole: string | null;
  /** Those that aren't normal. */
  readonly states?: readonly StateSeen[];
  readonly lastError?: string | null;
  readonly term: Term | null;
  readonly leader: string | null;
  /** The other replica through which it follows that leader. */
  readonly source?: NodeId;
  /** The server that it names itself, where `leader` was completed from other statements. */
  readonly namedLeader?: string | null;
  readonly commitIndex: string | null;
  readonly appliedIndex: string | null;
  /** The oldest entry that the member still has in its log; null: not reported. */
  readonly firstIndex?: string | null;
  readonly lastIndex: string | null;
  /** Null: not reported. */
  readonly log?: LogTerms | null;
  readonly voters: readonly string[] | null;
  readonly learners: readonly string[] | null;
  /** When it was asked for its voters. */
  readonly listedAt?: Ms | undefined;
  /** Null: every majority of the voters is a quorum, as far as the member reports. */
  readonly voterGroups?: VoterGroups | null;
  readonly peers: readonly StatedPeer[];
  readonly pending: { readonly count: number; readonly at: Ms };
  /**
   * Whether a follower could take over: `detached` if it has lost its leader, which is no obstacle once the leader is
   * gone. Null: not reported.
   */
  readonly standby: 'ready' | 'detached' | 'unfit' | null;
  /**
   * How many members its component has, how many of them it can't reach at the moment, and its own weight in a vote; null: not
   * reported.
   */
  readonly component?: {
    readonly size: number;
    readonly unreachable: number;
    readonly weight: number;
  } | null;
  /** How many members are up, with itself, as far as it knows; null: not reported. */
  readonly size?: number | null;
  readonly isUnanswered?: boolean;
  /** Alarms that the system itself reports. */
  readonly alarms: readonly string[];
  /** Names a different leader in a term whose leader we know, but only once: the response mixes two terms. */
  readonly isTorn: boolean;
  /** The previous response had the same leader and term. */
  readonly isRepeated: boolean;
  /** It follows a leader, but we don't know which one. */
  readonly followsUnknown: boolean;
}

const STANDBY = ['ready', 'detached', 'unfit'] as const;

/** An id or a number as text. */
export const text = (value: FieldValue | undefined): string | null =>
  typeof value === 'string' ? value : typeof value === 'number' ? String(value) : null;
/** A 64-bit integer as a decimal string; null if the value isn't an integer. */
export const integer = (value: FieldValue | undefined): string | null => {
  const written = text(value);
  return written !== null && /^\d+$/.test(written) ? written : null;
};
export const isStrings = (value: FieldValue | undefined): value is readonly string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string');

/** The leader and term that a member reports in one response. */
export const claimOf = (
  { fields }: Reading,
  termKind: Term['kind'],
): { readonly leader: string | null; readonly term: Term | null } => {
  const major = integer(fields.term);
  const minor = integer(fields.termMinor);
  return {
    leader: text(fields.leader),
    term: major === null ? null : { kind: termKind, text: text(fields.termText) ?? major, major, minor },
  };
};

const peersOf = (readings: readonly Reading[], resolve: (id: string) => NodeId): Statement['peers'] => {
  const peers = new Map<NodeId, Statement['peers'][number]>();
  for (const { fields, observedAt, endpoint } of readings)
    for (const peer of isPeers(fields.peers) ? fields.peers : []) {
      const id = resolve(peer.id);
      const before = peers.get(id);
      peers.set(id, {
        id,
        as: before?.as ?? peer.id,
        source: before?.source ?? endpoint,
        up: before?.up ?? peer.up,
        lastHeardMs: before?.lastHeardMs ?? peer.lastHeardMs,
        rttMs: before?.rttMs ?? peer.rttMs,
        rtts: before?.rtts ?? peer.rtts,
        index: before?.index ?? peer.index ?? null,
        ...((before?.states ?? peer.states) && { states: before?.states ?? peer.states ?? [] }),
        observedAt: before?.observedAt ?? observedAt,
      });
    }
  return [...peers.values()];
};

const componentOf = ({
  componentSize: size,
  unreachable,
  weight,
}: Reading['fields']): NonNullable<Statement['component']> | null =>
  typeof size === 'number'
    ? {
        size,
        unreachable: typeof unreachable === 'number' ? unreachable : 0,
        weight: typeof weight === 'number' ? weight : 1,
      }
    : null;

/** Comparing two logs takes the square of their terms. Conflicts are at the end, so older terms are left out. */
const MAX_TERMS = 32;

/** Null if a part is missing, or if the parts contradict each other. */
const logTermsOf = (fields: Reading['fields']): LogTerms | null => {
  const { logTerms, logTermStarts, lastTerm } = fields;
  const [last, commit] = [integer(fields.lastIndex), integer(fields.commitIndex)];
  const [terms, indexes] =
    isStrings(logTerms) && isStrings(logTermStarts) ? [logTerms, logTermStarts] : [[lastTerm], [last]];
  if (last === null || commit === null || terms.length !== indexes.length) return null;
  const starts: TermStart[] = [];
  for (let i = Math.max(0, terms.length - MAX_TERMS); i < terms.length; i += 1) {
    const [term, from] = [integer(terms[i]), integer(indexes[i])];
    if (term === null || from === null) return null;
    const start = { term: BigInt(term), from: BigInt(from) };
    const before = starts.at(-1);
    if (start.from > BigInt(last)) return null;
    if (before !== undefined && (start.term <= before.term || start.from <= before.from)) return null;
    starts.push(start);
  }
  // After a snapshot was installed, the applied index is the first to show it.
  const [committed, applied] = [BigInt(commit), BigInt(integer(fields.appliedIndex) ?? 0)];
  return { starts, commitIndex: applied > committed ? applied : committed, lastIndex: BigInt(last) };
};

/**
 * Combines the readings of a member's endpoints. Role, leader and term come from a single response, all other
 * fields from the first response that has them. Null if no fresh response contains the member's own role or term.
 * @param resolve maps a member's name for another member to its node
 */
export const statementOf = (
  readings: readonly Reading[],
  termKind: Term['kind'],
  resolve: (id: string) => NodeId,
): Omit<Statement, 'isTorn' | 'isRepeated' | 'followsUnknown'> | null => {
  const own = readings.find(({ fields }) => fields.role != null || fields.term != null);
  if (own === undefined) return null;
  const first = (name: FieldName): FieldValue | undefined =>
    readings.find(({ fields }) => fields[name] != null)?.fields[name];
  const { leader, term } = claimOf(own, termKind);
  const members = first('members');
  const voters = first('voters');
  const learners = first('learners');
  const waiting = readings.find(({ fields }) => typeof fields.pending === 'number');
  const named = (isLearner: boolean, list: FieldValue | undefined): NodeId[] | null =>
    isMembers(members)
      ? members.filter((member) => member.isLearner === isLearner).map((member) => resolve(member.id))
      : isStrings(list)
        ? list.map(resolve)
        : null;
  const { memberId, groupId } = own.fields;
  const size = first('size');
  const listIn = (name: FieldName): readonly string[] => {
    const list = first(name);
    return isStrings(list) ? list : [];
  };
  const voterGroups = listIn('voterGroups');
  const weights = listIn('weights');
  const weightOf = new Map(listIn('weighted').map((id, i): [string, number] => [id, Number(weights[i])]));
  return {
    node: own.node,
    memberId: text(memberId),
    groupId: text(groupId),
    isUnanswered: readings.some(({ fields }) => fields.isUnanswered === true),
    alarms: readings.flatMap(({ fields: { alarms } }) =>
      isStrings(alarms) ? alarms : typeof alarms === 'string' ? alarms : [],
    ),
    component: componentOf(own.fields),
    size: typeof size === 'number' ? size : null,
    standby: STANDBY.find((each) => each === own.fields.standby) ?? null,
    observedAt: own.observedAt,
    role: ROLES.find((role) => role === own.fields.role) ?? 'unknown',
    nativeRole: text(own.fields.nativeRole),
    states: readings.flatMap(({ fields }) => statesIn(fields.states)),
    lastError: text(first('lastError') ?? first('storageError')),
    term,
    leader: leader === null ? null : resolve(leader),
    commitIndex: integer(first('commitIndex')),
    appliedIndex: integer(first('appliedIndex')),
    firstIndex: integer(first('firstIndex')),
    lastIndex: integer(first('lastIndex')),
    log: logTermsOf(own.fields),
    voters: named(false, voters),
    learners: named(true, learners),
    listedAt: readings.find(({ fields }) => (fields.members ?? fields.voters) != null)?.sentAt,
    voterGroups: voterGroups.length === 0 ? null : voterGroupsOf(voterGroups, weightOf, resolve),
    peers: peersOf(readings, resolve),
    pending: {
      count: typeof waiting?.fields.pending === 'number' ? waiting.fields.pending : 0,
      at: waiting?.observedAt ?? 0,
    },
  };
};

export interface Roster {
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
}

export const sameSet = (a: readonly string[], b: readonly string[]): boolean =>
  a.length === b.length && new Set(a).symmetricDifference(new Set(b)).size === 0;

/** Which roles show that a member has no vote, or that it has one. */
const ROSTER_ROLES: Readonly<
  Record<'majority' | 'sentinels', { readonly observing: readonly Role[]; readonly voting: readonly Role[] }>
> = {
  majority: { observing: ['learner', 'observer'], voting: ['leader', 'follower'] },
  sentinels: { observing: ['leader', 'follower', 'candidate'], voting: ['sentinel'] },
};

/** Without a member list: members that report to only observe have no vote, and neither do servers of sentinels. */
export const rosterByRole = (statements: readonly Statement[], known: Roster, rule: QuorumRule): Roster => {
  const { observing, voting } = ROSTER_ROLES[QUORUM[rule].hasSentinels ? 'sentinels' : 'majority'];
  const roles = new Map(statements.map(({ node, role }) => [node, role]));
  const observes = (node: NodeId): boolean => {
    const role = roles.get(node) ?? 'unknown';
    return observing.includes(role) || (known.learners.includes(node) && !voting.includes(role));
  };
  const all = [...known.voters, ...known.learners];
  const learners = all.filter(observes);
  return sameSet(learners, known.learners)
    ? known
    : { voters: all.filter((node) => !observes(node)), learners };
};

/** Whether a member that doesn't list the voters itself follows a leader that does. */
const followsOneOf = (leaders: readonly Statement[], { voters, leader, term }: Statement): boolean =>
  voters === null && leaders.some((each) => each.node === leader && sameTerm(each.term, term));

/**
 * The membership that a majority of its own voters reports, or follows the leader that reports it; otherwise the last
 * known one. Sentinels never forget each
 * other, so the list that most of them report is right even if it's only one.
 */
export const rosterOf = (
  statements: readonly Statement[],
  known: Roster,
  rule: QuorumRule = 'majority',
): Roster => {
  if (statements.every(({ voters }) => voters === null)) return rosterByRole(statements, known, rule);
  const alike = Map.groupBy(statements, ({ voters }) => JSON.stringify(voters?.toSorted() ?? []));
  for (const reporters of [...alike.values()].sort((a, b) => b.length - a.length)) {
    const { voters = null, learners = null } = reporters[0] ?? {};
    const own = new Set(voters);
    const backers = statements.filter(
      (each) => own.has(each.node) && (reporters.includes(each) || followsOneOf(reporters, each)),
    );
    const needed = QUORUM[rule].hasSentinels ? 1 : majorityOf(voters?.length ?? 0);
    if (voters !== null && backers.length >= needed)
      return { voters, learners: learners ?? known.learners.filter((node) => !own.has(node)) };
  }
  return known;
};

/**
 * Voters that follow a leader and report other members than the roster, while no majority confirms the roster. The
 * membership has probably changed, but we can't reach enough members to be sure.
 */
export const dissenters = (statements: readonly Statement[], { voters }: Roster): NodeId[] => {
  const own = statements.filter((each) => each.voters !== null && voters.includes(each.node));
  const others = own.filter((each) => !sameSet(each.voters ?? [], voters));
  const isConfirmed = own.length - others.length >= Math.floor(voters.length / 2) + 1;
  return isConfirmed ? [] : others.filter(({ leader }) => leader !== null).map(({ node }) => node);
};

export const membershipOf = (roster: Roster, node: NodeId, rule: QuorumRule): Membership =>
  roster.learners.includes(node) ? (QUORUM[rule].hasSentinels ? 'server' : 'learner') : 'voter';
