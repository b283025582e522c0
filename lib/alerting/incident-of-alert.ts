import { isPartOf } from '#lib/diagnosis/incident-events.ts';
import { BEFORE_INCIDENT_MS } from '#lib/events/adopt-alerts.ts';
import { afterMerges } from '#lib/events/merges.ts';
import type { IncidentStatus, Projection } from '#lib/events/projection.ts';

import { clusterOf } from './rules/cluster-label.ts';
import type { Alert } from './rules/rule.ts';

/** The incident of an alert: the one it was first assigned to, else the latest open one of its cluster or node. */
export const incidentOfAlert = (
  { alerts, clusters, incidents, merges, nodes }: Projection,
  { id, incident, labels, activeAt }: Pick<Alert, 'id' | 'incident' | 'labels' | 'activeAt'>,
): string | undefined => {
  const known = alerts.get(id)?.incident ?? afterMerges({ merges }, incident);
  if (known !== undefined) return known;
  // The alerts of a Prometheus name their node by `instance`.
  const { node, instance } = labels;
  const isInstance = (each: string): boolean =>
    instance !== undefined && (each === instance || nodes.get(each)?.labels.instance === instance);
  const subjectIn = (candidate: IncidentStatus) => ({
    cluster: clusterOf(labels),
    node: node ?? candidate.nodes.find(isInstance) ?? null,
    service: labels.service,
  });
  return [...incidents.values()].findLast(
    (candidate) =>
      activeAt >= candidate.since - BEFORE_INCIDENT_MS &&
      isPartOf(
        candidate,
        subjectIn(candidate),
        (cluster) => (clusters.get(cluster)?.quorum ?? null) !== null,
      ),
  )?.id;
};
