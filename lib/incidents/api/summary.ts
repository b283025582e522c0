import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import type { State } from '#lib/detection/api/state.ts';
import { clusterSummary } from '#lib/diagnosis/summary/cluster-summary.ts';
import { pastSummary } from '#lib/diagnosis/summary/past-summary.ts';
import type { IncidentStatus, Summary } from '#lib/events/projection.ts';

/** The present of an open incident, and the whole of one that has ended. */
export const summaryOf = (incident: IncidentStatus, { clusters, nodes }: State): Summary => {
  const nodeOf: NodeLookup = (id) => nodes.get(id)?.status;
  const whole = (): Summary => pastSummary(incident, (id) => clusters.get(id)?.status, nodeOf);
  if (incident.endedAt !== null) return whole();
  // Earlier releases stored no summary.
  const first = clusters.get(incident.clusters[0] ?? '')?.status;
  return incident.summary ?? (first === undefined ? whole() : clusterSummary(first, nodeOf));
};
