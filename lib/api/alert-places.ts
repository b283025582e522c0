import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import { clusterOf } from '#lib/alerting/rules/cluster-label.ts';
import type { AlertPlace } from '#lib/alerting/service/services.ts';
import type { ClusterStatus, Projection } from '#lib/events/projection.ts';

import type { ClusterRowDto } from './schema.ts';

/** Reduces alerts to what the alert counts of clusters need. */
export const placesOf = (projection: Projection): AlertPlace[] =>
  [...projection.alerts.values()].map(({ state, severity, labels }) => ({
    state,
    severity,
    cluster: clusterOf(labels),
    node: labels.node ?? null,
    ...(labels.instance === undefined ? {} : { clusters: nodeClusters(projection, labels) }),
  }));

/**
 * Counts the alerts that name a cluster or, if they name none, one of its members. Firing alerts with severity `info`
 * count as warnings, so that none are left out.
 */
export const firingOf = (
  places: readonly AlertPlace[],
  cluster: Pick<ClusterStatus, 'id' | 'members'>,
): ClusterRowDto['summary']['firing'] => {
  const counts = { critical: 0, warning: 0, pending: 0, suppressed: 0 };
  const members = new Set<string | null>(places.length === 0 ? [] : cluster.members.map(({ node }) => node));
  for (const place of places)
    if (
      place.cluster === null
        ? members.has(place.node) || place.clusters?.includes(cluster.id)
        : place.cluster === cluster.id
    )
      counts[
        place.state !== 'firing' ? place.state : place.severity === 'critical' ? 'critical' : 'warning'
      ] += 1;
  return counts;
};
