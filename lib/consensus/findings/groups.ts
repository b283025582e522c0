import type { Refusal } from '#lib/model/clusters/write-refusal.ts';

import type { ReportedFacts } from './facts.ts';
import { areReportsDue, isCounted, lacksVotes, ruleOf } from './votes.ts';

/** How many partitions, queues or streams have no leader, if the reports on them can be trusted. */
export const leaderlessGroups = (facts: ReportedFacts): 'none' | 'some' | 'all' => {
  const { groups, hasQuorum, unmonitored } = facts.view;
  if (groups === null || groups.withoutLeader === 0) return 'none';
  const isTrusted = hasQuorum
    ? isCounted(facts) && (!ruleOf(facts).stopsWithoutQuorum || !areReportsDue(facts))
    : unmonitored === 0;
  if (!isTrusted) return 'none';
  return groups.withoutLeader === groups.total ? 'all' : 'some';
};

/** The writes that a system refuses by its own word; null: none. */
const statedRefusal = ({
  cluster: { leader },
  view: { writes, groups, unmonitored, dissenters },
}: ReportedFacts): Refusal | null => {
  const lacksReplicas = groups !== null && groups.withoutLeader === 0 && groups.belowMinIsr > 0;
  const refused: Refusal | null =
    writes.refusal ?? (lacksReplicas ? { reason: 'insync', writes: 'some' } : null);
  if (refused === null || writes.areAllDown || unmonitored + dissenters.length > 0) return null;
  return refused.writes === 'some' && leader !== null && leader.state !== 'one' ? null : refused;
};

/** Whether a cluster goes on serving although it lacks votes. Shards do so for some seconds, so their own word comes first. */
export const servesWithoutVotes = (facts: ReportedFacts): boolean =>
  facts.view.hasQuorum
    ? !ruleOf(facts).stopsWithoutQuorum
    : facts.view.writes.rules.shards !== null && statedRefusal(facts) !== null;

/** Without its controllers, a cluster can't replace the replicas that fail. */
const unmanagedRefusal = (facts: ReportedFacts): Refusal | null => {
  const { replicas, areAllDown } = facts.view.writes;
  const blocked = replicas?.blocked ?? 'none';
  if (blocked === 'none' || areAllDown || !lacksVotes(facts)) return null;
  return leaderlessGroups(facts) === 'none' ? { reason: 'unmanaged', writes: blocked } : null;
};

/** Why all writes, or some, are refused. */
export const refusalsOf = (facts: ReportedFacts, writes: Refusal['writes']): Pick<Refusal, 'reason'>[] =>
  [statedRefusal(facts), unmanagedRefusal(facts)].flatMap((refusal) =>
    refusal?.writes === writes ? { reason: refusal.reason } : [],
  );

/** The partitions that need all of their replicas. */
export const groupsWithoutSpare = ({ writes, outlook }: ReportedFacts['view']): string[] =>
  (writes.limit === 'partition' ? (outlook.groups?.placements() ?? []) : [])
    .filter(({ replicas, needed }) => replicas.length <= (needed ?? 1))
    .flatMap(({ groups }) => groups);
