import type { AlertPlace } from '#lib/alerting/service/services.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';

import type { ClusterRowDto } from './schema.ts';

type Index = Readonly<Record<'byCluster' | 'byNode', ReadonlyMap<string | null, readonly AlertPlace[]>>>;

/** The rows of all clusters count the same list. */
const indexes = new WeakMap<readonly AlertPlace[], Index>();

const indexOf = (places: readonly AlertPlace[]): Index => {
  const known = indexes.get(places);
  if (known !== undefined) return known;
  const byCluster = Map.groupBy(places, ({ cluster }) => cluster);
  const unnamed = byCluster.get(null) ?? [];
  for (const place of unnamed)
    for (const id of place.clusters ?? [])
      if (byCluster.get(id)?.push(place) === undefined) byCluster.set(id, [place]);
  const index = { byCluster, byNode: Map.groupBy(unnamed, ({ node }) => node) };
  indexes.set(places, index);
  return index;
};

/**
 * Counts the alerts that name a cluster or, if they name none, one of its members. Firing alerts with severity `info`
 * count as warnings, so that none are left out.
 */
export const firingOf = (
  places: readonly AlertPlace[],
  cluster: Pick<ClusterStatus, 'id' | 'members'>,
): ClusterRowDto['summary']['firing'] => {
  const counts = { critical: 0, warning: 0, pending: 0, suppressed: 0 };
  if (places.length === 0) return counts;
  const { byCluster, byNode } = indexOf(places);
  const own = new Set([
    ...(byCluster.get(cluster.id) ?? []),
    ...cluster.members.flatMap(({ node }) => byNode.get(node) ?? []),
  ]);
  for (const { state, severity } of own)
    counts[state !== 'firing' ? state : severity === 'critical' ? 'critical' : 'warning'] += 1;
  return counts;
};
