import { incidentOfAlert } from '#lib/alerting/incident-of-alert.ts';
import { isOfState } from '#lib/alerting/told-by-verdict.ts';
import type { ClusterStatus, IncidentStatus, NodeStatus, Projection } from '#lib/events/projection.ts';

import { severityRank } from '../notify/message-severity.ts';
import { isOutage } from '../notify/outages.ts';
import { clusterIdOf } from '../notify/routed-alert.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { beganAt } from './topic.ts';
import type { Draft } from './topic.ts';

/** Finds what the built-in alerts of a message are about. */

/** The cluster whose state an alert is about; undefined: it is about something else, or that is no longer monitored. */
export const clusterOf = (alert: RoutedAlert, { clusters }: Projection): ClusterStatus | undefined =>
  alert.isBuiltin === true && isOfState(alert.labels.alertname)
    ? clusters.get(clusterIdOf(alert) ?? '')
    : undefined;

export const nodeOf = ({ labels }: RoutedAlert, { nodes }: Projection): NodeStatus | undefined =>
  nodes.get(labels.node ?? '');

/** An incident may have opened, or been merged, since the alert began. */
export const incidentIdOf = (alert: RoutedAlert, projection: Projection): string | undefined =>
  incidentOfAlert(projection, { ...alert, activeAt: beganAt(alert) });

/** What the incidents of some alerts have recorded of failed writes to a cluster. */
export const outagesOf = (
  alerts: readonly RoutedAlert[],
  { id }: ClusterStatus,
  projection: Projection,
): NonNullable<IncidentStatus['outages']> =>
  alerts
    .flatMap((alert) => projection.incidents.get(incidentIdOf(alert, projection) ?? '')?.outages ?? [])
    .filter(({ cluster }) => cluster === id);

export const isCheck = ({ system, members }: ClusterStatus): boolean =>
  system === 'heartbeats' && members.length === 1;

/** The most severe first, and among those an outage. */
const worstFirst = (a: RoutedAlert, b: RoutedAlert): number =>
  severityRank(b) - severityRank(a) || Number(isOutage(b)) - Number(isOutage(a));

/** None without alerts. */
export const draftOf = (alerts: readonly RoutedAlert[], word: Draft['word']): Draft[] => {
  const [first, ...others] = alerts.toSorted(worstFirst);
  return first === undefined ? [] : [{ alerts: [first, ...others], word }];
};
