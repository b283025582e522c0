import type { MemberReports } from '#lib/consensus/view/member-reports.ts';
import { dissenters, rosterByRole, rosterOf, sameSet } from '#lib/consensus/readings/statement.ts';
import type { Roster, Statement } from '#lib/consensus/readings/statement.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import type { NodeId, QuorumRule } from '#lib/model/clusters/node.ts';
import { isMembers } from '#lib/model/clusters/reading.ts';
import type { MemberSeen } from '#lib/model/clusters/reading.ts';
import { majorityOf, QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import type { Ms } from '#lib/model/time.ts';

import type { VoterGroups } from '#lib/consensus/readings/voter-groups.ts';

/** Follows who belongs to a group, by the reports of its members. */
export interface Membership {
  roster(): Roster;
  /** The roster without voters that never started; null until the members have confirmed one. */
  confirmed(): Roster | null;
  /** Voters that were added, but have never run. */
  unstarted(): readonly NodeId[];
  /** The member list that a majority of its voters agrees on; null if there is none. */
  listed(): readonly MemberSeen[] | null;
  /** Null: every majority of the voters is a quorum, as far as we know. */
  voterGroups(): VoterGroups | null;
  /** Returns the members that report other voters than the majority. */
  follow(fresh: readonly Statement[], now: Ms): readonly NodeId[];
  /** Whether members have reported different voters for at least `ms`. */
  isDisputedFor(ms: Ms, now: Ms): boolean;
}

/** How long members have for a response before a minority may go on without them. */
const RESPONSE_MS: Ms = 10_000;

/** A member publishes its name and client address when it first starts. */
const isUnstarted = ({ name, urls, peerUrls, isLearner }: MemberSeen): boolean =>
  !isLearner && name === null && urls.length === 0 && peerUrls.length > 0;

/** The larger roster that all known voters report. They may be no majority of it, and new ones aren't probed yet. */
const grown = (fresh: readonly Statement[], known: Roster): Roster => {
  const own = fresh.filter(({ node }) => known.voters.includes(node));
  const voters = own[0]?.voters ?? [];
  const isAgreed =
    own.length === known.voters.length &&
    own.every((each) => voters.includes(each.node) && sameSet(each.voters ?? [], voters));
  return isAgreed ? { voters, learners: own[0]?.learners ?? [] } : known;
};

/**
 * @param configured the members by configuration, in case that none reports a list
 * @param restored the status before this monitor restarted
 * @param isListed whether members report who belongs to the group, so that it may differ from the configuration
 * @param listsNeighbors whether each lists only a part, so that all their lists count
 */
export const createMembership = (
  reports: MemberReports,
  configured: readonly NodeId[],
  restored: ClusterStatus | null,
  rule: QuorumRule,
  isListed: boolean,
  listsNeighbors = false,
): Membership => {
  const known = (isVoter: boolean): NodeId[] =>
    restored?.members
      .filter(({ membership }) => (membership === 'voter') === isVoter)
      .map(({ node }) => reports.resolve(node)) ?? [];
  const before: Roster = { voters: known(true), learners: known(false) };
  let roster: Roster =
    before.voters.some((node) => configured.includes(node)) &&
    (isListed || sameSet([...before.voters, ...before.learners], configured))
      ? before
      : { voters: configured, learners: [] };
  let listed: readonly MemberSeen[] | null = null;
  let disputedSince: Ms | null = null;
  let groups: VoterGroups | null = null;
  const isRemembered = roster === before && restored?.size !== undefined;
  let isConfirmed = false;
  let begunAt: Ms | null = null;
  let unstarted: readonly NodeId[] = [];

  /** Whether the voters that a roster leaves out are a majority that may go on by itself. */
  const isSecession = ({ voters }: Roster, fresh: readonly Statement[], isEarly: boolean): boolean =>
    roster.voters.filter((node) => {
      if (voters.includes(node)) return false;
      const stated = fresh.find((each) => each.node === node);
      if (stated === undefined)
        return isEarly && !reports.hasReported(node) && reports.readError(node) !== 'refused';
      return (
        !voters.includes(stated.leader ?? '') &&
        (stated.voters?.includes(node) ?? (isEarly || stated.leader !== null))
      );
    }).length >= majorityOf(roster.voters.length);

  const isOnlyLate = (node: NodeId, now: Ms): boolean =>
    reports.readError(node) === 'timeout' && now - (reports.reportedAt(node) ?? -Infinity) < RESPONSE_MS;

  /** Sentinels also list those that are long gone, so the ones that a roster leaves out needn't be a majority. */
  const isOutnumbered = ({ voters }: Roster, fresh: readonly Statement[], now: Ms): boolean => {
    const answering = roster.voters.filter(
      (node) =>
        fresh.find((each) => each.node === node)?.voters?.includes(node) ??
        (reports.hasReported(node) && (reports.readError(node) === null || isOnlyLate(node, now))),
    );
    const dropped = answering.filter((node) => !voters.includes(node));
    return dropped.length > 0 && 2 * dropped.length >= answering.length;
  };

  const nextRoster = (fresh: readonly Statement[], now: Ms): Roster => {
    begunAt ??= now;
    if (!isListed) return rosterByRole(fresh, roster, rule);
    const next = rosterOf(fresh, roster, rule);
    if (!(QUORUM[rule].needsMajority || QUORUM[rule].hasSentinels) || !(isConfirmed || isRemembered))
      return next;
    if (next === roster) return QUORUM[rule].hasSentinels ? roster : grown(fresh, roster);
    if (QUORUM[rule].hasSentinels && isOutnumbered(next, fresh, now)) return roster;
    return isSecession(next, fresh, now - begunAt < RESPONSE_MS) ? roster : next;
  };

  const listOf = ({ node }: Statement): (readonly MemberSeen[])[] => {
    const { members } = reports.known(node);
    return isMembers(members) ? [members] : [];
  };
  return {
    roster: () => roster,
    confirmed: () =>
      isConfirmed ? { ...roster, voters: roster.voters.filter((node) => !unstarted.includes(node)) } : null,
    unstarted: () => unstarted,
    listed: () => listed,
    voterGroups: () =>
      groups?.flat().every(({ node }) => roster.voters.includes(node)) === true ? groups : null,
    follow: (fresh, now) => {
      const next = nextRoster(fresh, now);
      isConfirmed ||= isListed && next !== roster && fresh.some(({ voters }) => voters !== null);
      if (next !== roster || listed === null || !isListed || unstarted.length > 0) {
        roster = next;
        const lists = fresh
          .filter(({ voters }) => voters !== null && (!isListed || sameSet(voters, next.voters)))
          .flatMap(listOf);
        // A sentinel that has lost its files meets the other sentinels again, but perhaps none of their servers.
        if (QUORUM[rule].hasSentinels) lists.sort((a, b) => a.length - b.length);
        listed = (listsNeighbors && lists.length > 0 ? lists.flat() : lists.at(-1)) ?? listed;
      }
      unstarted = (listed ?? [])
        .filter(isUnstarted)
        .map(({ id }) => reports.resolve(id))
        .filter((node) => !reports.hasReported(node));
      groups = fresh.find(({ voterGroups }) => voterGroups != null)?.voterGroups ?? groups;
      const others = isListed && QUORUM[rule].needsMajority ? dissenters(fresh, roster) : [];
      disputedSince = others.length === 0 ? null : (disputedSince ?? now);
      return others;
    },
    isDisputedFor: (ms, now) => disputedSince !== null && now - disputedSince >= ms,
  };
};
