import { incidentOfAlert } from '#lib/alerting/incident-of-alert.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import { afterMerges } from '#lib/events/merges.ts';
import type { IncidentStatus, Projection, Summary } from '#lib/events/projection.ts';

import type { Notification } from '../alert-group.ts';
import { reportedIn } from '../notification-log.ts';
import type { NotificationLogEntry } from '../notification-log.ts';

export interface IncidentJoinOptions {
  readonly projection: () => Projection;
  /** The current state of an alert. Its annotations may have changed since it started to fire. */
  readonly current: (alertId: string) => Alert | null;
}

/**
 * Finds the alerts that fired before their incident opened, reached their node or was merged, and can still join its message. One
 * that was already reported can't: its first message would never be resolved, and a pager's entry never closed.
 */
export const createIncidentJoins = ({ projection, current }: IncidentJoinOptions) => {
  let seen: ReadonlySet<IncidentStatus> = new Set();
  return {
    /** Whether an incident opened, changed or was merged since the last search. A changed status is a new object. */
    isDue: (): boolean =>
      projection().incidents.size !== seen.size ||
      projection()
        .incidents.values()
        .some((incident) => !seen.has(incident)),
    /** The summary of the open incident that a message is about. */
    summaryOf: ({ group: { labels }, alerts: [first] }: Notification): Summary | undefined => {
      const { endedAt, summary } =
        projection().incidents.get(afterMerges(projection(), labels.incident ?? '')) ?? {};
      return endedAt === null && first?.incident === labels.incident ? summary : undefined;
    },
    /**
     * @param entries of the groups whose routes group by incident
     * @returns the alerts that join, with their incident
     */
    among: (alerts: Iterable<Alert>, entries: readonly NotificationLogEntry[]): Alert[] => {
      seen = new Set(projection().incidents.values());
      if (entries.length === 0) return [];
      const reported = reportedIn(entries);
      return [...alerts].flatMap(({ id, state, clusters, incident: known }) => {
        const alert =
          state === 'firing' && !projection().incidents.has(known ?? '') && !reported.has(id)
            ? current(id)
            : null;
        if (alert?.state !== 'firing') return [];
        const incident = incidentOfAlert(projection(), alert);
        return incident === undefined || incident === known ? [] : [{ ...alert, clusters, incident }];
      });
    },
  };
};
