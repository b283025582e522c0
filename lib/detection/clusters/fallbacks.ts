import type { Adapter } from '#lib/consensus/readings/adapter.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import { etcdByMetrics, etcdWithoutStatus, isForRootOnly } from '#lib/systems/etcd/by-metrics.ts';

import type { ClusterConfig } from '../monitor-config.ts';

type Status = Pick<ProbeAnswer, 'status' | 'error'>;

const DENIED: readonly (number | null)[] = [400, 401, 403];

/** How to read a member that answers so; null: as usual. Credentials that are rejected must be reported, so they are no reason. */
const fallbackFor = ({ status, error }: Status, { access }: ClusterConfig): Adapter | null => {
  if (status === 404 || (DENIED.includes(status) && access.authorization === null)) return etcdByMetrics;
  return isForRootOnly(error) ? etcdWithoutStatus : null;
};

interface Gateways {
  readonly cluster: ClusterConfig;
  /** The last answer of each member's gateway. */
  readonly statuses: Map<NodeId, Status>;
  fallback: Adapter | null;
}

/** Decides which etcd clusters are read by their metrics, because no member's gateway reports its status. */
export const createFallbacks = () => {
  let all = new Map<ClusterId, Gateways>();
  return {
    /** A cluster stays with its metrics until it gets other credentials. */
    configure: (clusters: readonly ClusterConfig[]): void => {
      const next = (cluster: ClusterConfig): [ClusterId, Gateways] => {
        const before = all.get(cluster.name);
        const isSame = JSON.stringify(before?.cluster.access) === JSON.stringify(cluster.access);
        return [
          cluster.name,
          { cluster, statuses: new Map(), fallback: isSame ? (before?.fallback ?? null) : null },
        ];
      };
      all = new Map(clusters.filter(({ system }) => system === 'etcd' || system === 'auto').map(next));
    },
    /** @returns whether the cluster is read another way from now on */
    read: ({ job, node, endpoint, reads, url }: ProbeSpec, { status, error, body }: ProbeAnswer): boolean => {
      const entry = all.get(job);
      if (entry === undefined) return false;
      const { cluster, statuses, fallback } = entry;
      if (fallback !== null) entry.fallback = endpoint === 'gateway' && status === 200 ? null : fallback;
      else if (url.endsWith('/v3/maintenance/status')) statuses.set(node, { status, error });
      else if (reads === 'metrics' && body !== null) {
        const wanted = fallbackFor(statuses.get(node) ?? { status: null, error: null }, cluster);
        const isNeeded = wanted !== null && statuses.values().every((each) => each.status !== 200);
        if (isNeeded && new TextDecoder().decode(body).includes('\netcd_server_is_leader '))
          entry.fallback = wanted;
      }
      if (entry.fallback === fallback) return false;
      statuses.clear();
      return true;
    },
    /** Null: the cluster is read as usual. */
    of: (cluster: ClusterId): Adapter | null => all.get(cluster)?.fallback ?? null,
  };
};
