import { resourceName } from '#lib/consensus/findings/limits.ts';
import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import { isDirect } from '#lib/consensus/findings/stored.ts';
import type { BrokenLink, ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { findingsIn, isRemark } from '#lib/model/clusters/finding.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Text } from '#lib/model/text.ts';

import { subjectsIn } from './account.ts';

/** What is also wrong, but doesn't explain the impact. @param told the members that a cause names */
export const remarksOn = (cluster: ClusterStatus, told: ReadonlySet<NodeId>, nodeOf: NodeLookup): Text[] => {
  const namesOf = (ids: Iterable<NodeId>): string => [...ids].map((id) => nodeOf(id)?.name ?? id).join(', ');
  const remarks = findingsIn(cluster).filter(isRemark);
  const {
    earlier = [],
    beside = [],
    coincident = [],
  } = Object.groupBy(remarks, ({ basis, isEarlier }) => {
    if (basis === 'coincident') return basis;
    return isEarlier === true ? 'earlier' : 'beside';
  });
  // A symptom most likely follows from the cause.
  const others = subjectsIn(beside.filter((each) => isDirect(each) || each.kind === 'down'))
    .difference(subjectsIn(earlier))
    .difference(told);
  const isApart = ({ from, to, by }: BrokenLink): boolean =>
    by === 'member' && [from, to].every((id) => !told.has(id) && nodeOf(id)?.state === 'up');
  return [
    ...(earlier.length === 0 ? [] : [message('why.earlier', { nodes: namesOf(subjectsIn(earlier)) })]),
    ...(others.size === 0 ? [] : [message('why.beside', { nodes: namesOf(others), count: others.size })]),
    ...(beside.some(({ kind }) => kind === 'links') && cluster.brokenLinks.some(isApart)
      ? [message('why.links-beside')]
      : []),
    ...coincident.flatMap(({ subjects, limit }) =>
      limit === undefined
        ? []
        : message('why.limit-beside', { nodes: namesOf(subjects), resource: resourceName(limit) }),
    ),
  ];
};
