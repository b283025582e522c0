import { z } from 'zod';

import { reportedIn } from '#lib/alerting/notify/notification-log.ts';
import type { Alert } from '#lib/alerting/rules/rule.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

const aboutAlert = z.object({ alert: z.object({ id: z.string() }) });

/** A change without some alerts, their events and their notification groups. Messages that wait stay in it. */
export const withoutAlerts = (change: StateChange, dropped: readonly Alert[]): StateChange => {
  const ids = new Set(dropped.map(({ id }) => id));
  const { alerts, groups, events = [] } = change;
  return {
    ...change,
    ...(alerts && { alerts: { ...alerts, put: alerts.put.filter(({ id }) => !ids.has(id)) } }),
    ...(groups && {
      groups: { ...groups, put: groups.put.filter((group) => reportedIn([group]).isDisjointFrom(ids)) },
    }),
    events: events.filter(({ detail }) => !ids.has(aboutAlert.safeParse(detail).data?.alert.id ?? '')),
  };
};
