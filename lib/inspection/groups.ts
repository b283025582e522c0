import type { Group } from '#lib/consensus/group.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Answer } from '#lib/model/evidence/evidence.ts';
import { tableOf } from '#lib/systems/inspection.ts';

const MAX_GROUPS = 12;

/** The worst partitions, queues or streams of a cluster. They are read all the time, but not stored. */
export const worstGroupsOf = ({ plan, groups }: Pick<Group, 'plan' | 'groups'>, node: NodeId): Answer[] => {
  const page = groups({
    cluster: plan.id,
    state: null,
    name: null,
    sort: 'worst',
    from: 0,
    limit: MAX_GROUPS,
  });
  const rows = (page?.groups ?? [])
    .filter(({ state }) => state !== 'healthy')
    .map(({ id, state, leader, replicas, inSync }) => ({ id, state, leader, replicas, inSync }));
  return rows.length === 0
    ? []
    : [{ node, inspection: 'groups', command: '', outcome: 'answered', table: tableOf(rows) }];
};
