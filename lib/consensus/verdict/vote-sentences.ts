import type { QuorumStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

import type { ReportedFacts } from '../findings/facts.ts';
import { reachOf } from '../view/quorum/reach.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

const quorumOf = ({ cluster, view }: ReportedFacts): QuorumStatus => cluster.quorum ?? view.writes.quorum;

/** What a cluster lacks if it can't tolerate another failure. */
const lackOf = ({ rule, alive, quorumSize }: QuorumStatus): string => {
  // Until the members have noticed a failure, they are still in a primary component.
  if (rule === 'component') return alive.optimistic === 0 ? rule : 'majority';
  return QUORUM[rule].hasSentinels && alive.optimistic >= quorumSize ? 'servers' : rule;
};

/** The votes, and what they count if more voters are up than are connected. */
const votesOf = (facts: ReportedFacts) => {
  const { alive, voters, quorumSize } = quorumOf(facts);
  const { cutOff, isLed } = reachOf(facts.cluster, (node) => facts.liveness(node).state);
  const reach = cutOff.length === 0 ? 'up' : isLed ? 'leader' : 'peers';
  return { name: facts.cluster.name, alive: alive.optimistic, voters, quorumSize, reach };
};

const hasNoSentinel = ({ rule, voters }: QuorumStatus): boolean => QUORUM[rule].hasSentinels && voters === 0;

export const quorumLostSentence = (facts: ReportedFacts): Text => {
  const quorum = quorumOf(facts);
  if (hasNoSentinel(quorum)) return message('verdict.no-sentinel', { name: facts.cluster.name });
  // Only a report on the partitions shows that they still work.
  const lack = facts.view.writes.replicas?.blocked === null ? 'metadata' : lackOf(quorum);
  return message('verdict.quorum-lost', { lack, ...votesOf(facts) });
};

export const noLeaderSentence = (facts: ReportedFacts): Text => {
  const { name, members } = facts.cluster;
  const quorum = quorumOf(facts);
  const { rule } = quorum;
  if (!facts.view.hasQuorum) return message('verdict.no-leader', { rule: 'metadata', name, silent: 0 });
  if (hasNoSentinel(quorum)) return message('verdict.no-sentinel', { name });
  if (facts.view.leader.state === 'contested') return message('verdict.contested', { rule, name });
  return message('verdict.no-leader', {
    rule,
    name,
    silent: members.filter(({ role }) => role === 'unknown').length,
  });
};

export const noSpareSentence = (facts: ReportedFacts): Text => {
  const { name } = facts.cluster;
  const { limit } = facts.view.writes;
  const quorum = quorumOf(facts);
  const { margin, rule, alive, quorumSize } = quorum;
  if (margin.optimistic > 0)
    return message('verdict.maybe-at-risk', { name, low: 0, high: margin.optimistic });
  if (limit !== null) return message('verdict.no-spare', { name, limit });
  // Enough members are left, but one of them is worth more than the others.
  const lack = QUORUM[rule].isByView && alive.optimistic > quorumSize ? 'component' : lackOf(quorum);
  return message('verdict.at-risk', { lack, ...votesOf(facts) });
};

export const missingSentence = (facts: ReportedFacts): Text => {
  const { name, size } = facts.cluster;
  const margin = Math.max(0, quorumOf(facts).margin.pessimistic);
  return message('verdict.missing', {
    name,
    voters: size?.voters.length ?? 0,
    expected: size?.expected ?? 0,
    margin,
  });
};

/** For a cluster that works: how many more failures it tolerates. */
export const marginSentence = (facts: ReportedFacts, isHealthy: boolean): Text => {
  const { name } = facts.cluster;
  const { limit } = facts.view.writes;
  const {
    rule,
    margin: { pessimistic: margin },
  } = quorumOf(facts);
  if (!isHealthy) return message('verdict.degraded', { rule, name, margin });
  if (margin > 0) return message('verdict.healthy', { rule, name, margin });
  return limit === null
    ? message('verdict.by-design', { rule, name })
    : message('verdict.no-spare', { name, limit });
};
