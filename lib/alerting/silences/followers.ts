import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import { isOutage, isSignOfOutage } from '#lib/alerting/notify/outages.ts';
import { BUILTIN_IDS } from '#lib/alerting/rules/builtin-rules.ts';
import { isOfState } from '#lib/alerting/told-by-verdict.ts';
import { acknowledgedUntil } from '#lib/events/projection.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

/**
 * Some alerts only follow from another one of their cluster, as `NoLeader` does from `QuorumLost`. They cause no message
 * of their own, so nobody would acknowledge them, and they would escalate past the person who is working on the outage.
 */

const isOfCluster = ({ ruleId, rule, state }: AlertStatus): boolean =>
  state !== 'pending' && BUILTIN_IDS.has(ruleId) && isOfState(rule);

const mayFollow = (alert: AlertStatus): boolean =>
  isOfCluster(alert) &&
  (alert.severity !== 'critical' || isSignOfOutage({ labels: alert.labels, isBuiltin: true }));

/** One more dead member is news to somebody who has only taken care of a warning. */
const follows = (alert: AlertStatus, lead: AlertStatus): boolean =>
  lead.severity === 'critical'
    ? alert.labels.node === undefined || isOutage({ labels: lead.labels, isBuiltin: true })
    : alert.severity !== 'critical' && alert.labels.node === undefined;

const clusterOf = ({ labels }: AlertStatus, projection: Projection): string | undefined =>
  labels.cluster ?? nodeClusters(projection, labels)[0];

/** Returns a function that finds, among some alerts, those from which another follows. */
const leadsAmong = (alerts: readonly AlertStatus[], projection: Projection) => {
  const byCluster = Map.groupBy(alerts.filter(isOfCluster), (alert) => clusterOf(alert, projection));
  return (alert: AlertStatus): AlertStatus[] =>
    (mayFollow(alert) ? (byCluster.get(clusterOf(alert, projection)) ?? []) : []).filter((lead) =>
      follows(alert, lead),
    );
};

/** Some alerts, and those that follow from them. */
export const withFollowers = (alerts: readonly AlertStatus[], projection: Projection): AlertStatus[] => {
  const leadsOf = leadsAmong(alerts, projection);
  return [
    ...new Set([...alerts, ...projection.alerts.values().filter((alert) => leadsOf(alert).length > 0)]),
  ];
};

/** Until when somebody takes care of an alert, or of one from which it follows; 0: nobody has. */
export const handledUntil = (alertId: string, projection: Projection): Ms => {
  const alert = projection.alerts.get(alertId);
  if (alert === undefined || alert.acknowledgement !== undefined || !mayFollow(alert))
    return acknowledgedUntil(alert ?? {});
  const acknowledged = [...projection.alerts.values()].filter((each) => each.acknowledgement !== undefined);
  return Math.max(0, ...leadsAmong(acknowledged, projection)(alert).map(acknowledgedUntil));
};
