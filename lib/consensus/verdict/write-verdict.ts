import type { ClusterStatus, QuorumStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Refusal } from '#lib/model/clusters/write-refusal.ts';

import type { Writes } from '../view/quorum/group-quorum.ts';
import { withReplicas } from '../view/partitions/replica-sets.ts';
import type { GroupsSummary } from '../view/partitions/replication-groups.ts';

type Step = (status: ClusterStatus, writes: Writes) => ClusterStatus;

/** What the margin says about a cluster without a leader, beyond the state of its nodes. */
const byMargin = (
  { name, level }: ClusterStatus,
  { rule, margin, alive, voters, quorumSize }: QuorumStatus,
): Partial<ClusterStatus> => {
  const counts = { lack: rule, name, alive: alive.optimistic, voters, quorumSize, reach: 'up' };
  if (margin.optimistic < 0) return { level: 'lost', sentence: message('verdict.quorum-lost', counts) };
  if (level !== 'healthy' && level !== 'degraded') return {};
  if (margin.optimistic === 0 && voters > 2)
    return { level: 'at-risk', sentence: message('verdict.at-risk', counts) };
  return level === 'healthy' && margin.pessimistic > 0
    ? { sentence: message('verdict.healthy', { rule, name, margin: margin.pessimistic }) }
    : {};
};

/** Adds the quorum of a cluster that has no leader, if its members say that it needs one. */
const withMajority: Step = (status, { rules: { shards, needsMajority }, quorum }) => {
  if (status.quorum !== null || (shards === null && !needsMajority)) return status;
  const members = status.members.map((member): ClusterStatus['members'][number] => ({
    ...member,
    membership: (shards?.some(({ writer }) => writer === member.node) ?? true) ? 'voter' : 'server',
  }));
  return { ...status, quorum, members, ...byMargin(status, quorum) };
};

/** Sentences that count votes, which are not what is lacking. */
const OF_VOTES = ['verdict.at-risk', 'verdict.by-design'];

const withLimit: Step = (status, { limit, quorum, areAllDown }) => {
  const { name, sentence, level } = status;
  // Nobody is left who could go on without the controllers.
  if (areAllDown && quorum.rule === 'controllers')
    return { ...status, level: 'lost', sentence: message('verdict.nodes-none', { name }) };
  if (quorum.rule === 'sentinels' && quorum.voters === 0 && level === 'lost')
    return { ...status, sentence: message('verdict.no-sentinel', { name }) };
  return limit !== null && OF_VOTES.includes(sentence.code)
    ? { ...status, sentence: message('verdict.no-spare', { name, limit }) }
    : status;
};

const withUnlisted: Step = (status, { rules: { unlisted }, quorum }) => {
  const { name, level, leader, why } = status;
  const { rule, margin, alive, voters, quorumSize } = quorum;
  const members = unlisted.length;
  if (members === 0 || level === 'lost') return status;
  if (leader?.state === 'unknown')
    return { ...status, level: 'unknown', sentence: message('verdict.unmonitored', { name, members }) };
  const noted = { ...status, why: why ?? message('why.unmonitored', { members }) };
  if (level === 'at-risk' && margin.optimistic > margin.pessimistic)
    return {
      ...noted,
      sentence: message('verdict.known-voters', { name, alive: alive.pessimistic, voters, quorumSize }),
    };
  const sentence = message('verdict.degraded', { rule, name, margin: margin.pessimistic });
  return level === 'healthy' ? { ...noted, level: 'degraded', sentence } : noted;
};

const withAssumption: Step = (status, { rules: { assumes } }) =>
  assumes === null || status.why !== null ? status : { ...status, why: message('why.assumes', { assumes }) };

const withRefusal: Step = (status, { refusal, rules, areAllDown }) => {
  const { name, level, leader } = status;
  if (refusal === null || level === 'unknown' || areAllDown) return status;
  // Shards go on for some seconds without a majority, so their own word comes first.
  if (level === 'lost' && rules.shards === null) return status;
  if (refusal.writes === 'some' && leader !== null && leader.state !== 'one') return status;
  return {
    ...status,
    level: refusal.writes === 'all' ? 'lost' : 'at-risk',
    sentence: message('verdict.refuses', { name, ...refusal }),
  };
};

/** Groups without a leader have a verdict of their own. */
const refusalByGroups = (groups: GroupsSummary | null): Refusal | null =>
  groups !== null && groups.withoutLeader === 0 && groups.belowMinIsr > 0
    ? { reason: 'insync', writes: 'some' }
    : null;

/** Streams that have a leader go on without the meta group, so its loss doesn't stop all writes. */
const withStreams = (status: ClusterStatus, groups: GroupsSummary | null): ClusterStatus => {
  const { sentence, quorum } = status;
  if (groups?.unit !== 'stream' || groups.belowMinIsr === groups.total || quorum === null) return status;
  if (sentence.code !== 'verdict.quorum-lost' && sentence.code !== 'verdict.no-leader') return status;
  const rule = 'metadata';
  return {
    ...status,
    quorum: { ...quorum, rule },
    sentence: { ...sentence, params: { ...sentence.params, rule, lack: rule } },
  };
};

/** Corrects a verdict that follows from leader and votes by the system's own rules. Leaves `since` to the caller. */
export const withWrites = (
  status: ClusterStatus,
  writes: Writes,
  groups: GroupsSummary | null,
): ClusterStatus => {
  const all = { ...writes, refusal: writes.refusal ?? refusalByGroups(groups) };
  return [withMajority, withLimit, withUnlisted, withAssumption, withRefusal, withReplicas].reduce(
    (before, step) => step(before, all),
    withStreams(status, groups),
  );
};
