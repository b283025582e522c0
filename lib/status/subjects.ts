import type { AlertPlace } from '#lib/alerting/service/services.ts';
import { cutOffIn } from '#lib/consensus/view/quorum/reach.ts';
import type { State } from '#lib/detection/api/state.ts';
import type { LiveNode } from '#lib/detection/live.ts';
import type { ClusterStatus } from '#lib/events/projection.ts';
import { instancesOf } from '#lib/infrastructure/node-hosts.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { clusterStatus, nodeStatus, withAlerts } from '#lib/model/status.ts';
import type { WithStatus } from '#lib/model/status.ts';

import type { ClusterRowDto } from './schema.ts';

/** All that the statuses of clusters and nodes follow from, now or at a past time. */
export interface Subjects extends Pick<State, 'at' | 'nodes' | 'clusters'> {
  readonly places: readonly AlertPlace[];
  /** The jobs of blackbox exporters that have a failing probe. It counts before its alert fires. */
  readonly failingJobs: readonly string[];
}

/** Remembers a result for as long as its argument lives: the rows of all clusters and nodes ask about the same one. */
export const remembered = <Key extends object, Value>(
  compute: (key: Key) => Value,
): ((key: Key) => Value) => {
  const known = new WeakMap<Key, Value>();
  return (key) => {
    const value = known.get(key) ?? compute(key);
    known.set(key, value);
    return value;
  };
};

const indexOf = remembered((places: readonly AlertPlace[]) => {
  const byCluster = new Map<ClusterId, AlertPlace[]>();
  for (const place of places)
    for (const id of place.clusters)
      if (byCluster.get(id)?.push(place) === undefined) byCluster.set(id, [place]);
  const news = places.filter(({ isNews }) => isNews);
  return {
    byCluster,
    criticalClusters: new Set(news.flatMap(({ clusters }) => clusters)),
    criticalMachines: new Set(news.flatMap(({ machines }) => machines)),
  };
});

/** Counts the alerts of a cluster. Firing alerts with severity `info` count as warnings, so that none are left out. */
export const firingOf = (
  places: readonly AlertPlace[],
  id: ClusterId,
): ClusterRowDto['summary']['firing'] => {
  const counts = { critical: 0, warning: 0, pending: 0, suppressed: 0 };
  for (const { state, severity } of indexOf(places).byCluster.get(id) ?? [])
    counts[state !== 'firing' ? state : severity === 'critical' ? 'critical' : 'warning'] += 1;
  return counts;
};

/** The id under which a scrape job is listed. It gets another one if a cluster has its name. */
export const clusterOfJob = ({ clusters }: Pick<State, 'clusters'>, job: string): ClusterId =>
  clusters.has(`${job}-targets`) ? `${job}-targets` : job;

const isClusterCritical = (subjects: Subjects, id: ClusterId): boolean =>
  indexOf(subjects.places).criticalClusters.has(id) ||
  subjects.failingJobs.some((job) => clusterOfJob(subjects, job) === id);

const cutOffOf = remembered(({ nodes }: Subjects) =>
  remembered((cluster: ClusterStatus) => cutOffIn(cluster, (id) => nodes.get(id)?.status.state ?? 'unknown')),
);

/** The node of a check of one address; undefined: it is a cluster or a group. */
const checkedBy = ({ system, members }: ClusterStatus): NodeId | undefined =>
  system === 'heartbeats' && members.length === 1 ? members[0]?.node : undefined;

/** The alerts of a check are those of its node, whichever of the two they name. */
export const statusOfNode = (subjects: Subjects, { status, clusters }: LiveNode): WithStatus => {
  const { criticalMachines } = indexOf(subjects.places);
  const own = clusters.flatMap(({ id }) => subjects.clusters.get(id)?.status ?? []);
  const isCritical =
    (criticalMachines.size > 0 && instancesOf(status).some((name) => criticalMachines.has(name))) ||
    own.some((cluster) => checkedBy(cluster) === status.id && isClusterCritical(subjects, cluster.id));
  const isCutOff = own.some((cluster) => cutOffOf(subjects)(cluster).includes(status.id));
  return withAlerts(nodeStatus(status, isCutOff), isCritical);
};

/** A check is up or down like its node. */
export const statusOfCluster = (subjects: Subjects, cluster: ClusterStatus): WithStatus => {
  const node = subjects.nodes.get(checkedBy(cluster) ?? '');
  return node === undefined
    ? withAlerts(clusterStatus(cluster), isClusterCritical(subjects, cluster.id))
    : statusOfNode(subjects, node);
};
