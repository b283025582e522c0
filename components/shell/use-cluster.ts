import { isFleet } from '#lib/model/clusters/size.ts';
import type { ClusterDto, ClusterRowDto } from '#lib/status/schema.ts';
import { sizeOf } from '#lib/status/summaries/clusters.ts';
import { address } from '#lib/view/api.ts';

import { useRead } from './read.ts';

const REFRESH_MS = 1000;
const FLEET_REFRESH_MS = 30_000;

/**
 * Reads a whole cluster, and keeps it current. Of a large plain group, pages take the states from the live stream, so its
 * members are read again seldom, and when their number changes.
 * @param row the cluster in the live stream
 * @param healthyMs how often its numbers are read while it is healthy; otherwise up to four times as often
 */
export const useCluster = (
  id: string | null,
  row: ClusterRowDto | undefined,
  healthyMs = REFRESH_MS,
): { data: ClusterDto | undefined; error: Error | undefined } => {
  const size = row === undefined ? 0 : sizeOf(row);
  const isStreamed = row?.protocol === 'none' && row.system === 'heartbeats' && isFleet(size);
  const isHealthy = row?.verdict.level === 'healthy';
  const { data, error } = useRead(
    id === null ? null : address('/api/clusters/{cluster}', { cluster: id }),
    isStreamed ? FLEET_REFRESH_MS : isHealthy ? healthyMs : Math.max(REFRESH_MS, healthyMs / 4),
    isStreamed ? size : JSON.stringify([row?.verdict, row?.leader, row?.quorum, row?.summary.nodes]),
  );
  if (!isStreamed || data?.id !== row.id) return { data, error };
  return { data: { ...data, ...row, leader: data.leader, quorum: data.quorum }, error };
};
