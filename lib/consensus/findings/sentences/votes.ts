import type { QuorumStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';

import type { ReportedFacts } from '../facts.ts';
import { reachOf } from '#lib/consensus/view/quorum/reach.ts';
import { worded } from './wording.ts';
import type { Wording } from './wording.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';

const quorumOf = ({ cluster, view }: ReportedFacts): QuorumStatus => cluster.quorum ?? view.writes.quorum;

/** What a cluster lacks if it can't tolerate another failure. */
const lackOf = ({ rule, alive, quorumSize }: QuorumStatus): string => {
  // Until the members have noticed a failure, they are still in a primary component.
  if (QUORUM[rule].hasLeader === 'never') return alive.optimistic === 0 ? rule : 'majority';
  return QUORUM[rule].hasSentinels && alive.optimistic >= quorumSize ? 'servers' : rule;
};

/** The votes, and what they count if more voters are up than are connected. */
const votesOf = (facts: ReportedFacts) => {
  const { alive, voters, quorumSize } = quorumOf(facts);
  const { cutOff, isLed, isTied } = reachOf(facts.cluster, (node) => facts.liveness(node).state);
  const reach = cutOff.length === 0 && !isTied ? 'up' : isLed ? 'leader' : 'peers';
  return { name: facts.cluster.name, alive: alive.optimistic, voters, quorumSize, reach };
};

const hasNoSentinel = ({ rule, voters }: QuorumStatus): boolean => QUORUM[rule].hasSentinels && voters === 0;

const noSentinelWording = (name: string): Wording =>
  worded(message('verdict.no-sentinel', { name }), 'headline.no-master');

/** With a plain majority, a sentence adds to its headline only the numbers that the quorum marks show. */
const detailOf = (lack: string, reach = 'up'): 'sentence' | null =>
  lack === 'majority' && reach === 'up' ? null : 'sentence';

export const quorumLostWording = (facts: ReportedFacts): Wording => {
  const quorum = quorumOf(facts);
  if (hasNoSentinel(quorum)) return noSentinelWording(facts.cluster.name);
  // Only a report on the partitions shows that they still work.
  const { writes, outlook } = facts.view;
  const { blocked = quorum.rule === 'controllers' && outlook.groups !== null ? null : 'none' } =
    writes.replicas ?? {};
  const lack = blocked === null ? 'metadata' : lackOf(quorum);
  const votes = votesOf(facts);
  const sentence = message('verdict.quorum-lost', { lack, ...votes });
  return worded(sentence, 'headline.quorum-lost', detailOf(lack, votes.reach));
};

export const noLeaderWording = (facts: ReportedFacts): Wording => {
  const { name, members } = facts.cluster;
  const quorum = quorumOf(facts);
  const { rule } = quorum;
  if (!facts.view.hasQuorum)
    return worded(message('verdict.no-leader', { rule: 'metadata', name, silent: 0 }), 'headline.no-leader');
  if (hasNoSentinel(quorum)) return noSentinelWording(name);
  if (facts.view.leader.state === 'contested')
    return worded(message('verdict.contested', { rule, name }), 'headline.contested');
  const silent = members.filter(({ role }) => role === 'unknown').length;
  return worded(message('verdict.no-leader', { rule, name, silent }), 'headline.no-leader');
};

export const unknownLeaderWording = ({ cluster: { name }, view }: ReportedFacts): Wording =>
  worded(message('verdict.unread', { rule: view.writes.quorum.rule, name }), 'headline.unknown');

export const noSpareWording = (facts: ReportedFacts): Wording => {
  const { name } = facts.cluster;
  const { limit } = facts.view.writes;
  const quorum = quorumOf(facts);
  const { margin, rule, alive, quorumSize } = quorum;
  if (margin.pessimistic < 0 && facts.nodes.some(({ state }) => state === 'suspect'))
    return worded(message('verdict.maybe-lost', { name }), 'headline.maybe-lost');
  if (margin.optimistic > 0)
    return worded(
      message('verdict.maybe-at-risk', { name, low: 0, high: margin.optimistic }),
      'headline.maybe-at-risk',
    );
  if (limit !== null) return worded(message('verdict.no-spare', { name, limit }), 'headline.at-risk');
  // Enough members are left, but one of them is worth more than the others.
  const lack = QUORUM[rule].isByView && alive.optimistic > quorumSize ? 'component' : lackOf(quorum);
  const votes = votesOf(facts);
  const detail = lack === 'majority' && votes.reach !== 'up' ? 'why.in-reach' : detailOf(lack);
  return worded(message('verdict.at-risk', { lack, ...votes }), 'headline.at-risk', detail);
};

export const missingWording = (facts: ReportedFacts): Wording => {
  const { name, size } = facts.cluster;
  const margin = Math.max(0, quorumOf(facts).margin.pessimistic);
  const params = { name, voters: size?.voters.length ?? 0, expected: size?.expected ?? 0, margin };
  return worded(message('verdict.missing', params), 'headline.missing');
};

/** For a cluster that works: how many more failures it tolerates. */
export const marginWording = (facts: ReportedFacts, isHealthy: boolean): Wording => {
  const { name } = facts.cluster;
  const { limit } = facts.view.writes;
  const { rule } = quorumOf(facts);
  const margin = Math.max(0, quorumOf(facts).margin.pessimistic);
  const detail = rule === 'majority' ? null : 'why.margin';
  if (!isHealthy)
    return worded(message('verdict.degraded', { rule, name, margin }), 'headline.degraded', detail);
  if (margin > 0)
    return worded(message('verdict.healthy', { rule, name, margin }), 'ui.heading.one-well', detail);
  return limit === null
    ? worded(message('verdict.by-design', { rule, name }), 'ui.heading.one-well')
    : worded(message('verdict.no-spare', { name, limit }), 'headline.at-risk');
};
