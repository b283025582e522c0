import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { escalatesAt, isWithheld } from './escalation.ts';
import type { ResponseChecks } from './escalation.ts';
import { severityRank } from './message-severity.ts';
import { isReportedIn, knowsFiring, latestDelivery, rangAt, reportedIn } from './notification-log.ts';
import type { Delivery, NotificationLogEntry } from './notification-log.ts';
import type { Resolution, Resolutions } from './resolutions.ts';
import { isMutedAt } from './route.ts';
import type { Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';

/** The alerts that one integration of a receiver gets in the same messages. */
export interface Group {
  memory: NotificationLogEntry;
  /** Whether another receiver was on call at the last flush. */
  isOffDuty: boolean;
  readonly route: Route;
  readonly alerts: Map<string, RoutedAlert>;
  /**
   * The ids of its alerts that are routed elsewhere by now, as when one fires again in an incident. It has reported them as
   * firing, so it keeps them to report their end. They cause no other message.
   */
  readonly moved: Set<string>;
  /** The ids of the alerts since the last flush that must be reported even if they end before the next. */
  readonly untold: Set<string>;
  /** The list that contains only this group, shared by the alerts that are in no other. */
  readonly alone: readonly Group[];
}

/** A group without alerts. */
export const groupOf = (memory: NotificationLogEntry, route: Route): Group => {
  const alone: Group[] = [];
  const group = {
    memory,
    isOffDuty: false,
    route,
    alerts: new Map(),
    moved: new Set<string>(),
    untold: new Set<string>(),
    alone,
  };
  alone.push(group);
  return group;
};

/** A message that is due. The same state change always has the same key. */
export interface Notification {
  readonly key: string;
  readonly group: NotificationLogEntry;
  readonly at: Ms;
  /** Firing alerts, and resolved ones if the integration has `sendResolved`. */
  readonly alerts: readonly RoutedAlert[];
  /** See `isLesserChange`. */
  readonly isLesser?: true;
}

/** What decides about the messages of an alert besides its routes. */
export interface AlertChecks extends ResponseChecks {
  /** Whether it is silenced or inhibited. Such alerts stay in their groups, but messages leave them out. */
  readonly isMuted: (alert: RoutedAlert, at: Ms) => boolean;
  /** Whether a maintenance explains it. Unlike a silence, that neither hides a resolution nor delays other alerts. */
  readonly isMaintained?: (alert: RoutedAlert, at: Ms) => boolean;
  /** Whether its rule notifies only at other times. That acts like a maintenance. */
  readonly isOutOfHours?: (alert: RoutedAlert, at: Ms) => boolean;
  /** Whether its rule is one of the rule builder, and not one that was written for Prometheus. */
  readonly isFromBuilder?: (alert: RoutedAlert) => boolean;
  /** Records what becomes of resolved alerts. */
  readonly resolutions?: Resolutions;
}

const isDeferred = (alert: RoutedAlert, { isMaintained, isOutOfHours }: AlertChecks, at: Ms): boolean =>
  isMaintained?.(alert, at) === true || isOutOfHours?.(alert, at) === true;

/** Whether an alert is critical, and from a rule whose timing Alertmanager's semantics needn't decide. */
export const isUrgent = (alert: RoutedAlert, { isFromBuilder }: AlertChecks): boolean =>
  severityOf(alert.labels) === 'critical' && (alert.isBuiltin === true || isFromBuilder?.(alert) === true);

/** How long after its first alert a group is due. */
export const firstWaitMs = ({ groupWaitMs, escalateAfterMs = 0 }: Route): Ms =>
  Math.max(groupWaitMs, escalateAfterMs);

/**
 * Also due when the shift of its receiver starts, or if the remaining wait exceeds the route's intervals: the clock went
 * back, or the interval was shortened.
 */
export const isDue = (
  { memory: { nextFlushAt }, isOffDuty, route }: Group,
  { isOnCall }: ResponseChecks,
  now: Ms,
): boolean =>
  nextFlushAt <= now ||
  nextFlushAt - now > Math.max(firstWaitMs(route), route.groupIntervalMs) ||
  (isOffDuty && isOnCall(route.receiver, now) !== false);

/**
 * The alerts of the message that is due for a group; null: none. As in Alertmanager's notification log, nothing is
 * repeated before `repeat_interval`. Messages whose firing alerts are all acknowledged aren't repeated at all.
 * @param alerts those that aren't silenced
 */
export const owed = (
  group: Group,
  alerts: readonly RoutedAlert[],
  sendResolved: boolean,
  { acknowledgedUntil, isOnCall }: AlertChecks,
  at: Ms,
): readonly RoutedAlert[] | null => {
  const lastDelivery = latestDelivery(group.memory);
  const firing = alerts.filter((alert) => alert.endsAt === null);
  const resolved = alerts.filter((alert) => alert.endsAt !== null);
  const missed = resolved.filter(({ id }) => group.untold.has(id));
  const message = sendResolved ? alerts : [...firing, ...missed];
  if (missed.length > 0) return message;
  const own = firing.filter(({ id }) => !group.moved.has(id));
  if (lastDelivery === null) return own.length > 0 ? message : null;
  const [wasFiring, wasResolved] = [new Set(lastDelivery.firing), new Set(lastDelivery.resolved)];
  if (own.some(({ id }) => !wasFiring.has(id) || wasResolved.has(id))) return message;
  if (sendResolved && resolved.some(({ id }) => !wasResolved.has(id) || wasFiring.has(id))) return message;
  const { receiver, repeatIntervalMs } = group.route;
  const isDueAgain = at - rangAt(lastDelivery) >= repeatIntervalMs && isOnCall(receiver, at) !== false;
  return isDueAgain && own.some(({ id }) => acknowledgedUntil(id) <= at) ? message : null;
};

/** Whether a message only adds less severe alerts or resolutions to one that was accepted. A repeat is meant to ring. */
export const isLesserChange = (
  { memory: { lastDelivery: last }, route }: Group,
  message: readonly RoutedAlert[],
  at: Ms,
): boolean => {
  if (last === null || at - last.at >= route.repeatIntervalMs) return false;
  const known = new Set(last.firing).difference(new Set(last.resolved));
  const firing = message.filter(({ endsAt }) => endsAt === null);
  const worst = firing.reduce((max, alert) => Math.max(max, severityRank(alert)), 0);
  return firing.length > 0 && firing.every((alert) => known.has(alert.id) || severityRank(alert) < worst);
};

/** The alerts of a group that the next message reports, as far as it is due. An end is only news to those who heard of the start, or should have. */
export const audibleIn = (
  { route, alerts, memory, untold }: Group,
  checks: AlertChecks,
  at: Ms,
): readonly RoutedAlert[] => {
  if (isMutedAt(route, at)) return [];
  const known = new Set(latestDelivery(memory)?.firing);
  const reported = reportedIn([memory]);
  const isWanted = (alert: RoutedAlert): boolean =>
    alert.endsAt === null
      ? !isDeferred(alert, checks, at) && (known.has(alert.id) || !isWithheld(route, alert, checks, at))
      : reported.has(alert.id) ||
        (untold.has(alert.id) && !isDeferred(alert, checks, at) && !isWithheld(route, alert, checks, at));
  return [...alerts.values()].filter((alert) => isWanted(alert) && !checks.isMuted(alert, at));
};

/** What the log records of a message. Resolved alerts leave the group with it, also those that it doesn't contain. */
export const deliveryOf = ({ alerts, memory }: Group, audible: readonly RoutedAlert[], at: Ms): Delivery => {
  const firing = audible.flatMap(({ id, endsAt }) => (endsAt === null ? id : []));
  const resolved = [...alerts.values()].flatMap(({ id, endsAt }) => (endsAt === null ? [] : id));
  const omitted = [...reportedIn([memory]).difference(new Set(firing))].filter(
    (id) => alerts.get(id)?.endsAt === null,
  );
  return { at, firing, resolved, ...(omitted.length === 0 ? {} : { omitted }) };
};

const RECHECK_MS: Ms = 5000;

/** When a group is due after a flush: at its next `group_interval`, or when the first of its alerts escalates. */
export const nextFlushOf = (group: Group, checks: AlertChecks, at: Ms): Ms => {
  const { route, alerts, memory } = group;
  const missed = Math.floor((at - memory.nextFlushAt) / route.groupIntervalMs);
  const regular = memory.nextFlushAt + (missed + 1) * route.groupIntervalMs;
  const isQuiet = (latestDelivery(memory)?.firing.length ?? 0) === 0;
  if (isQuiet && alerts.size > 0 && alerts.values().every((alert) => isDeferred(alert, checks, at)))
    return Math.min(regular, at + Math.max(route.groupWaitMs, RECHECK_MS));
  if (route.escalateAfterMs === undefined || latestDelivery(memory) !== null) return regular;
  const escalations = Array.from(alerts.values(), (alert) => escalatesAt(route, alert, checks));
  return escalations.reduce((first, each) => (each > at ? Math.min(first, each) : first), regular);
};

/** Notes a critical alert of ours that no message has reported, so that the next one does even if it has ended by then. */
export const noteUntold = (group: Group, alert: RoutedAlert, checks: AlertChecks): void => {
  const { id, startsAt } = alert;
  if (!isUrgent(alert, checks) || startsAt < (latestDelivery(group.memory)?.at ?? 0)) return;
  const isHeld =
    checks.isMuted(alert, startsAt) ||
    isDeferred(alert, checks, startsAt) ||
    isMutedAt(group.route, startsAt);
  if (!isHeld && !isReportedIn(group.memory, id)) group.untold.add(id);
};

/** Whether the integration still has to be notified that an alert fires. */
export const owes = (
  { memory, route, alerts, moved }: Group,
  alertId: string,
  checks: AlertChecks,
  at: Ms,
): boolean => {
  const alert = alerts.get(alertId);
  const isKnown = knowsFiring(latestDelivery(memory), alertId);
  return alert !== undefined && !isKnown && !moved.has(alertId) && !isWithheld(route, alert, checks, at);
};

/** What is known of a resolution before its group is due. An escalation that never took place needs no end. */
export const resolutionIn = (
  { route, memory }: Group,
  alert: RoutedAlert,
  checks: AlertChecks,
  at: Ms,
): Resolution => {
  const { receiver, webhook, nextFlushAt } = memory;
  return isWithheld(route, alert, checks, at) && !isReportedIn(memory, alert.id)
    ? { receiver, webhook, reason: 'unheard', at }
    : { receiver, webhook, reason: 'waits', at: nextFlushAt };
};

/** Notes for each resolved alert of a group whether its flush reports it, or why not. */
export const noteResolutions = (
  { route, alerts, memory: { id, receiver, webhook } }: Group,
  notification: Notification | undefined,
  sendResolved: boolean,
  checks: AlertChecks,
  at: Ms,
): void => {
  const reported = new Set(notification?.alerts);
  const outcomeOf = (alert: RoutedAlert): Pick<Resolution, 'reason' | 'key'> => {
    if (notification !== undefined && reported.has(alert))
      return { reason: 'sending', key: notification.key };
    if (!sendResolved) return { reason: 'unwanted' };
    if (isMutedAt(route, at)) return { reason: 'interval' };
    return { reason: checks.isMuted(alert, at) ? 'muted' : 'unheard' };
  };
  for (const alert of alerts.values())
    if (alert.endsAt !== null)
      checks.resolutions?.note(alert.id, id, { receiver, webhook, at, ...outcomeOf(alert) });
};
