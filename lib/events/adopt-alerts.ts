import type { Ms } from '#lib/model/time.ts';

import type { AlertStatus, IncidentStatus, Projection } from './projection.ts';

/** An alert that became active earlier than this before an incident started has another cause. */
export const BEFORE_INCIDENT_MS: Ms = 60_000;

/** Gives an incident the alerts that fired before it opened, or before it reached their node. */
export const adoptAlerts = (
  { alerts, incidents }: Pick<Projection, 'incidents'> & { readonly alerts: Map<string, AlertStatus> },
  { id: incident, service, nodes, since }: Pick<IncidentStatus, 'id' | 'service' | 'nodes' | 'since'>,
): void => {
  const own = new Set(nodes);
  const belongs = (alert: AlertStatus): boolean =>
    service === undefined
      ? alert.incident === undefined &&
        own.has(alert.labels.node ?? '') &&
        alert.since >= since - BEFORE_INCIDENT_MS
      : alert.labels.service === service && !incidents.has(alert.incident ?? '');
  for (const [id, alert] of alerts) if (belongs(alert)) alerts.set(id, { ...alert, incident });
};
