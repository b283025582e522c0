import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

import type { ClusterConfig } from '../monitor-config.ts';

const DENIED: readonly (number | null)[] = [400, 401, 403];

/** Credentials that are rejected must be reported, so they are no reason to fall back. */
const isClosed = (status: number | null, { access }: ClusterConfig): boolean =>
  status === 404 || (DENIED.includes(status) && access.authorization === null);

interface Gateways {
  readonly cluster: ClusterConfig;
  /** The last HTTP status of each member's gateway; null: no response. */
  readonly statuses: Map<NodeId, number | null>;
  isByMetrics: boolean;
}

/** Decides which etcd clusters are read by their metrics, because no member's gateway can be used. */
export const createFallbacks = () => {
  let all = new Map<ClusterId, Gateways>();
  return {
    /** A cluster stays with its metrics until it gets other credentials. */
    configure: (clusters: readonly ClusterConfig[]): void => {
      const next = (cluster: ClusterConfig): [ClusterId, Gateways] => {
        const before = all.get(cluster.name);
        const isByMetrics =
          before?.isByMetrics === true &&
          JSON.stringify(before.cluster.access) === JSON.stringify(cluster.access);
        return [cluster.name, { cluster, statuses: new Map(), isByMetrics }];
      };
      all = new Map(clusters.filter(({ system }) => system === 'etcd' || system === 'auto').map(next));
    },
    /** @returns whether the cluster is read the other way from now on */
    read: ({ job, node, endpoint, reads, url }: ProbeSpec, { status, body }: ProbeAnswer): boolean => {
      const entry = all.get(job);
      if (entry === undefined) return false;
      const { cluster, statuses, isByMetrics } = entry;
      if (isByMetrics) entry.isByMetrics = !(endpoint === 'gateway' && status === 200);
      else if (url.endsWith('/v3/maintenance/status')) statuses.set(node, status);
      else if (reads === 'metrics' && body !== null)
        entry.isByMetrics =
          isClosed(statuses.get(node) ?? null, cluster) &&
          statuses.values().every((each) => each !== 200) &&
          new TextDecoder().decode(body).includes('\netcd_server_is_leader ');
      if (entry.isByMetrics === isByMetrics) return false;
      statuses.clear();
      return true;
    },
    isByMetrics: (cluster: ClusterId): boolean => all.get(cluster)?.isByMetrics === true,
  };
};
