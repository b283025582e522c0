import type { Ms } from '#lib/model/time.ts';

import { groupsWithoutLeader, refusal } from './data.ts';
import { about, lastedMs, when } from './facts.ts';
import type { Finding, ReportedFacts } from './facts.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

/** Longer than an election or a pause hides the leader. */
const LEADER_UNREAD_MS: Ms = 10_000;

/** Why the votes can't be counted at all. */
const unknownVoters = ({ view }: ReportedFacts): Finding[] => {
  const { voters, rule } = view.writes.quorum;
  return [
    ...about('membership-unclear', view.dissenters),
    ...when(view.unmonitored > 0, 'unmonitored'),
    // A server needs no sentinels.
    ...when(
      voters === 0 && (!QUORUM[rule].hasSentinels || view.leader.state === 'unknown'),
      'voters-unknown',
    ),
  ];
};

/** Without its controllers, a cluster keeps serving, but can't replace what fails. */
const withoutControllers = ({ view: { writes } }: ReportedFacts): Finding[] => {
  const blocked = writes.replicas?.blocked ?? 'none';
  return [
    { kind: 'management-quorum-lost' },
    ...(blocked === 'none' ? [] : [refusal({ reason: 'unmanaged', writes: blocked })]),
  ];
};

const withoutQuorum = (facts: ReportedFacts): Finding[] => {
  const { writes, leader } = facts.view;
  const { rule } = writes.quorum;
  if (rule === 'controllers') return withoutControllers(facts);
  return [
    { kind: QUORUM[rule].isByView && leader.state === 'contested' ? 'several-components' : 'quorum-lost' },
  ];
};

const withQuorum = (facts: ReportedFacts): Finding[] => {
  const { writes, leader, leaderless, everRead, groups } = facts.view;
  const { rule, margin, voters, quorumSize } = writes.quorum;
  // Each member of a component knows how large it is.
  if (everRead < (QUORUM[rule].needsMajority && !QUORUM[rule].isByView ? quorumSize : Math.min(1, voters)))
    return [{ kind: 'first-reports-due' }];
  if (QUORUM[rule].isByView && leader.state === 'unknown' && margin.pessimistic < 0)
    return [{ kind: 'voters-unknown' }];
  if (leaderless)
    return [{ kind: rule === 'metadata' || rule === 'controllers' ? 'no-manager' : 'no-leader' }];
  const outage = groupsWithoutLeader(groups);
  if (outage.length > 0) return outage;
  // Where the leader goes on alone, or its election takes long, a missing one is worse than a missing replacement.
  const isLed = (QUORUM[rule].needsMajority && rule !== 'view') || leader.state === 'one';
  if (isLed && margin.pessimistic <= 0 && voters > 2)
    return [
      {
        kind:
          writes.rules.unlisted.length > 0 && margin.optimistic > margin.pessimistic
            ? 'few-known-voters'
            : 'no-spare',
      },
    ];
  if (leader.state !== 'unknown') return when(leader.state !== 'one', 'electing');
  const unreadMs = Math.max(lastedMs(facts, 'leader-unread'), lastedMs(facts, 'voters-unknown'));
  return [
    { kind: 'leader-unread', since: facts.now - unreadMs },
    ...when(unreadMs >= LEADER_UNREAD_MS, 'leader-long-unread'),
  ];
};

/** What follows from the leader and the votes, in a cluster that has both. */
export const checkVotes = (facts: ReportedFacts): Finding[] => {
  const { writes, groups } = facts.view;
  const { rule, margin } = writes.quorum;
  if (rule === 'controllers' && writes.areAllDown) return [{ kind: 'all-down' }];
  const unknown = unknownVoters(facts);
  if (unknown.length > 0) return unknown;
  const outage = rule === 'controllers' ? groupsWithoutLeader(groups) : [];
  if (outage.length > 0) return outage;
  return margin.optimistic < 0 ? withoutQuorum(facts) : withQuorum(facts);
};

/** A split, and voters that are unmonitored or were removed after a failure. */
export const checkMembership = ({ cluster, view }: ReportedFacts): Finding[] => {
  const { leader, quorum, size, splitLeaders = [] } = cluster;
  const { unlisted, assumes } = view.writes.rules;
  const missing = quorum === null ? [] : (size?.missing ?? []);
  const hasSpare = (quorum?.margin.pessimistic ?? 0) > 0;
  const isWorking = view.writes.quorum.margin.optimistic >= 0 && !view.leaderless;
  return [
    ...about('split', splitLeaders),
    ...when(unlisted.length > 0 && leader?.state === 'unknown', 'leader-unlisted'),
    ...when(unlisted.length > 0 && isWorking && leader?.state !== 'unknown', 'unlisted'),
    ...when(assumes !== null, 'assumption'),
    ...about(hasSpare ? 'voters-missing' : 'no-spare-since-removal', leader?.state === 'one' ? missing : []),
    ...about('removed', missing),
  ];
};
