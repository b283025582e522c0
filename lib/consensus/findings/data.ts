import type { Refusal } from '#lib/model/clusters/write-refusal.ts';

import type { GroupsSummary } from '../view/partitions/replication-groups.ts';
import { about, when } from './facts.ts';
import type { Finding, ReportedFacts } from './facts.ts';

export const refusal = ({ reason, writes }: Refusal): Finding => ({
  kind: writes === 'all' ? 'refuses-writes' : 'refuses-some-writes',
  reason,
});

/** Partitions, queues or streams that clients can't use. */
export const groupsWithoutLeader = (groups: GroupsSummary | null): Finding[] =>
  groups === null || groups.withoutLeader === 0
    ? []
    : [{ kind: groups.withoutLeader === groups.total ? 'all-groups-leaderless' : 'groups-leaderless' }];

/** The writes that a system refuses by its own word. */
export const checkRefusal = ({
  cluster: { leader },
  view: { writes, groups, unmonitored, dissenters },
}: ReportedFacts): Finding[] => {
  const lacksReplicas = groups !== null && groups.withoutLeader === 0 && groups.belowMinIsr > 0;
  const refused: Refusal | null =
    writes.refusal ?? (lacksReplicas ? { reason: 'insync', writes: 'some' } : null);
  if (refused === null || writes.areAllDown || unmonitored + dissenters.length > 0) return [];
  return refused.writes === 'some' && leader !== null && leader.state !== 'one' ? [] : [refusal(refused)];
};

/** Disks that have failed in members which keep running. */
export const offlineLogs = ({ view: { writes } }: ReportedFacts): Finding[] =>
  about('log-offline', [...new Set(writes.replicas?.offline?.map(({ node }) => node))]);

/** Groups that lack replicas, with the members that have fallen out of sync. */
export const groupsBehind = ({ view: { groups, outlook } }: ReportedFacts): Finding[] => {
  if (groups === null || groups.belowMinIsr + groups.underReplicated === 0) return [];
  const behind = outlook.groups
    ?.placements()
    ?.flatMap(({ replicas, inSync }) => replicas.filter((node) => !inSync.includes(node)));
  return [{ kind: 'groups-behind', subjects: [...new Set(behind)].sort() }];
};

/** The partitions that need all of their replicas. */
export const groupsWithoutSpare = ({ writes, outlook }: ReportedFacts['view']): string[] =>
  (writes.limit === 'partition' ? (outlook.groups?.placements() ?? []) : []).flatMap(
    ({ groups, replicas, needed }) => (replicas.length <= (needed ?? 1) ? groups : []),
  );

/** Whether current reports show that the data is available. */
export const checkData = ({ view: { writes }, dataError = null }: ReportedFacts): Finding[] => [
  ...about('replicas-awaited', writes.replicas?.awaited ?? []),
  ...when(writes.replicas?.isUnread === true, 'partitions-unread'),
  ...(dataError === null ? [] : [{ kind: 'data-unread', error: dataError } as const]),
];

/** Partitions that can't lose a replica even while all is well. */
export const checkReplication = ({ view }: ReportedFacts): Finding[] =>
  when(groupsWithoutSpare(view).length > 0, 'few-replicas');
