import type { Ms } from '#lib/model/time.ts';

import { audibleIn } from './alert-group.ts';
import type { AlertChecks, Group, Notification } from './alert-group.ts';
import { reportedIn } from './notification-log.ts';

/** Compares a message that has waited with the present state of its group. */

/** Whether a message in flight reports an alert as firing that has ended, or has one that is muted by now. */
export const isOutdatedIn = (group: Group, key: string, checks: AlertChecks, at: Ms): boolean => {
  const message = group.memory.inFlight.find((each) => each.key === key);
  if (message === undefined) return false;
  const firing = new Set(
    audibleIn(group, checks, at).flatMap(({ id, endsAt }) => (endsAt === null ? id : [])),
  );
  const untold = (message.untold ?? []).flatMap((id) => group.alerts.get(id) ?? []);
  return (
    message.lastDelivery.firing.some((id) => !firing.has(id)) ||
    untold.some((alert) => checks.isMuted(alert, at))
  );
};

/** The next message in flight, with its alerts as they are now; null: some have left the group. */
export const currentIn = (
  { alerts, memory }: Group,
  key: string,
  alertIds: readonly string[],
  at: Ms,
): Notification | null => {
  const current = alertIds.flatMap((id) => alerts.get(id) ?? []);
  if (current.length < alertIds.length) return null;
  return { key, group: memory, at, alerts: current, heard: reportedIn([{ ...memory, inFlight: [] }]) };
};
