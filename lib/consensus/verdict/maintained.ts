import type { ClusterStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';

import type { NodeLiveness } from '../view/liveness.ts';

const OF_ABSENCE = ['why.down', 'why.down-zone', 'why.suspect', 'why.recovering'];

/** Names maintenance as the reason if it explains all absences. Level and margin stay: the risk is real. */
export const withMaintenance = (
  status: ClusterStatus,
  liveness: (node: NodeId) => NodeLiveness,
): ClusterStatus => {
  if (!OF_ABSENCE.includes(status.why?.code ?? '')) return status;
  const away = status.members.flatMap(({ node }) => (liveness(node).state === 'up' ? [] : node));
  return away.length > 0 && away.every((node) => liveness(node).isMaintained)
    ? { ...status, why: message('why.maintenance', { nodes: away.join(', ') }) }
    : status;
};
