import type { GroupState } from '#lib/model/clusters/replication-group.ts';

import type { GroupsSummary } from '../view/partitions/replication-groups.ts';

const MAX_GROUPS = 3;

/** The first few names, and how many more there are. */
export const groupNames = (names: readonly string[], count = names.length): string => {
  const shown = names.slice(0, MAX_GROUPS);
  return [...shown, ...(count > shown.length ? [`+${count - shown.length}`] : [])].join(', ');
};

/** The parameters with which a sentence names the groups in a state, if the system lists them. */
export const affected = (
  groups: GroupsSummary | null | undefined,
  state: Extract<GroupState, 'no-leader' | 'below-min'>,
): { named: string; names: string } => {
  const names = groups?.worst.flatMap((group) => (group.state === state ? group.id : [])) ?? [];
  const count = state === 'no-leader' ? groups?.withoutLeader : groups?.belowMinIsr;
  return names.length === 0 ? { named: 'no', names: '' } : { named: 'yes', names: groupNames(names, count) };
};
