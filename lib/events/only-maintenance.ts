import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import type { ClusterStatus, Projection } from './projection.ts';

/** As in the rule `NodeSuspect`. Members are often slow for a moment while another one stops. */
const SUSPECT_MS: Ms = 10_000;

/** Whether a cluster works, and nothing has failed but members that are in maintenance. */
export const hasOnlyMaintenance = (
  { level, members, brokenLinks }: ClusterStatus,
  nodes: Projection['nodes'],
  isMaintained: (node: NodeId) => boolean,
  at: Ms,
): boolean => {
  const hasFailed = ({ node, role }: ClusterStatus['members'][number]): boolean => {
    const status = nodes.get(node);
    if (status === undefined) return role === 'unknown'; // known only by its series
    return status.state === 'suspect'
      ? at - status.since >= SUSPECT_MS
      : status.state === 'down' || status.state === 'unknown';
  };
  return (
    level !== 'lost' &&
    members.every((member) => isMaintained(member.node) || !hasFailed(member)) &&
    brokenLinks.every(({ from, to, by }) => by === 'monitor' || isMaintained(from) || isMaintained(to))
  );
};
