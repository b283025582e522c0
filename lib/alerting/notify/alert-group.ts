import type { Ms } from '#lib/model/time.ts';

import { receiverTypeOf } from '../receivers/registry.ts';
import { severityOf } from '../rules/severity-label.ts';
import { escalatesAt, isWithheld } from './escalation.ts';
import type { ResponseChecks } from './escalation.ts';
import { severityRank } from './message-severity.ts';
import {
  isBeingTold,
  isReportedIn,
  knowsFiring,
  latestDelivery,
  rangAt,
  reportedIn,
} from './notification-log.ts';
import type { Delivery, NotificationLogEntry } from './notification-log.ts';
import { isOutage } from './outages.ts';
import { coverOf, isImplied, isOfCluster, rankOf } from './reported.ts';
import type { Resolution, Resolutions } from './resolutions.ts';
import { isMutedAt } from './route.ts';
import type { Integration, Receiver, Route } from './route.ts';
import { clusterIdOf } from './routed-alert.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { didHarm, firstWaitMs, isSparing, LINGER_MS, readyAt, RESTART_MS, settlesAt } from './waits.ts';

/** The alerts that one integration of a receiver gets in the same messages. */
export interface Group {
  memory: NotificationLogEntry;
  /** Whether another receiver was on call at the last flush. */
  isOffDuty: boolean;
  readonly route: Route;
  /** Undefined: it was removed. */
  readonly integration: Integration | undefined;
  readonly alerts: Map<string, RoutedAlert>;
  /**
   * The ids of its alerts that are routed elsewhere by now, as when one fires again in an incident. It has reported them as
   * firing, so it keeps them to report their end. They cause no other message.
   */
  readonly moved: Set<string>;
  /** The ids of the alerts that ended before any message had them, and that the next one reports all the same. */
  readonly untold: Set<string>;
  /** By cluster whose outage has just ended: until when its members may take to come back, unreported. */
  readonly recovering: Map<string | undefined, Ms>;
  /** The list that contains only this group, shared by the alerts that are in no other. */
  readonly alone: readonly Group[];
}

/** A group without alerts. */
export const groupOf = (
  memory: NotificationLogEntry,
  route: Route,
  receiver: Receiver | undefined,
): Group => {
  const alone: Group[] = [];
  const group = {
    memory,
    isOffDuty: false,
    route,
    integration: receiver?.integrations[memory.webhook],
    alerts: new Map(),
    moved: new Set<string>(),
    untold: new Set<string>(),
    recovering: new Map<string | undefined, Ms>(),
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
  /** The ids of the alerts that an earlier message reported as firing; absent: none. */
  readonly heard?: ReadonlySet<string>;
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
  /** Whether it has ended, and may only have fired in a backup that was restored. */
  readonly isEcho?: (alert: RoutedAlert) => boolean;
  /** Whether only `keep_firing_for` keeps it firing. */
  readonly isKept?: (alert: RoutedAlert) => boolean;
  /** Records what becomes of resolved alerts. */
  readonly resolutions?: Resolutions;
}

const isDeferred = (alert: RoutedAlert, { isMaintained, isOutOfHours }: AlertChecks, at: Ms): boolean =>
  isMaintained?.(alert, at) === true || isOutOfHours?.(alert, at) === true;

/** Whether an alert is critical, and from a rule whose timing Alertmanager's semantics needn't decide. */
export const isUrgent = (
  alert: RoutedAlert,
  { isFromBuilder }: Pick<AlertChecks, 'isFromBuilder'>,
): boolean =>
  severityOf(alert.labels) === 'critical' && (alert.isBuiltin === true || isFromBuilder?.(alert) === true);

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
  nextFlushAt - now >
    Math.max(firstWaitMs(route), route.groupIntervalMs, isSparing(route) ? RESTART_MS : 0) ||
  (isOffDuty && isOnCall(route.receiver, now) !== false);

const isForPeople = ({ integration }: Group): boolean =>
  receiverTypeOf(integration?.kind ?? 'webhook').isForPrograms !== true;

/** Whether an acknowledgement ends the repeats of an alert that was sent. */
export const heedsAcknowledgements = ({ integration }: Group): boolean =>
  receiverTypeOf(integration?.kind ?? 'webhook').needsRepeats !== true;

/** Whether the last message has told a person of an alert that it didn't have. A program may act on each alert. */
export const needsNoMessage = (group: Group, alert: RoutedAlert): boolean =>
  isImplied(group, alert) && isForPeople(group);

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
  const isNews = (alert: RoutedAlert): boolean => !wasFiring.has(alert.id) && !needsNoMessage(group, alert);
  if (own.some((alert) => isNews(alert) || wasResolved.has(alert.id))) return message;
  if (sendResolved && resolved.some(({ id }) => !wasResolved.has(id) || wasFiring.has(id))) return message;
  const { receiver, repeatIntervalMs } = group.route;
  const isDueAgain = at - rangAt(lastDelivery) >= repeatIntervalMs && isOnCall(receiver, at) !== false;
  const isRepeated = ({ id }: RoutedAlert): boolean =>
    wasFiring.has(id) && (acknowledgedUntil(id) <= at || !heedsAcknowledgements(group));
  return isDueAgain && own.some(isRepeated) ? message : null;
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

/** Whether an outage that no message has reported seems to be over. If it is, it is told once, in the past tense. */
export const isFading = (
  { route, memory }: Group,
  alert: RoutedAlert,
  { isKept }: AlertChecks,
  at: Ms,
): boolean =>
  alert.endsAt === null &&
  isSparing(route) &&
  isOutage(alert) &&
  at < readyAt(route, alert) + LINGER_MS &&
  !isReportedIn(memory, alert.id) &&
  isKept?.(alert) === true;

/**
 * Leaves out the new warnings about a cluster that is in an outage, or just out of one. They would keep its page open
 * when writes are back, and their end would be told as a second one.
 */
const withoutAftermath = (
  group: Group,
  alerts: readonly RoutedAlert[],
  known: ReadonlySet<string>,
  at: Ms,
): readonly RoutedAlert[] => {
  if (!isSparing(group.route) || !isForPeople(group)) return alerts;
  const down = new Set(alerts.filter((alert) => isOutage(alert) && isUrgent(alert, {})).map(clusterIdOf));
  return alerts.filter((alert) => {
    const cluster = clusterIdOf(alert);
    const isLesser = isOfCluster(alert) && !known.has(alert.id) && severityOf(alert.labels) !== 'critical';
    return !isLesser || !(down.has(cluster) || at < (group.recovering.get(cluster) ?? 0));
  });
};

/** Leaves out the alerts that may yet be ordinary work, unless their incident is being reported anyway, and as badly. */
const withoutUnsettled = (
  route: Route,
  alerts: readonly RoutedAlert[],
  known: ReadonlySet<string>,
  at: Ms,
): readonly RoutedAlert[] => {
  const fresh = alerts.filter(({ id, endsAt }) => endsAt === null && !known.has(id));
  const unsettled = new Set(fresh.filter((alert) => settlesAt(route, alert) > at));
  if (unsettled.size === 0) return alerts;
  const worstOf = new Map(
    fresh
      .filter((alert) => alert.incident !== undefined && !unsettled.has(alert))
      .map((alert) => [alert.incident, rankOf(alert)] as const)
      .sort(([, a], [, b]) => a - b),
  );
  return alerts.filter(
    (alert) => !unsettled.has(alert) || rankOf(alert) <= (worstOf.get(alert.incident) ?? -1),
  );
};

/** The alerts of a group that the next message reports, as far as it is due. An end is only news to those who heard of the start, or should have. */
export const audibleIn = (group: Group, checks: AlertChecks, at: Ms): readonly RoutedAlert[] => {
  const { route, alerts, memory, untold } = group;
  if (isMutedAt(route, at)) return [];
  const known = new Set(latestDelivery(memory)?.firing);
  const reported = reportedIn([memory]);
  const fading = new Set([...alerts.values()].filter((alert) => isFading(group, alert, checks, at)));
  const awaited = new Set(Array.from(fading, clusterIdOf));
  const isWanted = (alert: RoutedAlert): boolean => {
    const { id, endsAt } = alert;
    if (endsAt !== null && reported.has(id)) return route.source !== undefined || !checks.isMuted(alert, at);
    // The message about the end of that outage will cover its other signs.
    if (fading.has(alert) || (endsAt !== null && isOutage(alert) && awaited.has(clusterIdOf(alert))))
      return false;
    return (
      (endsAt === null || untold.has(id)) &&
      !isDeferred(alert, checks, at) &&
      (known.has(id) || !isWithheld(route, alert, checks, at)) &&
      !checks.isMuted(alert, at)
    );
  };
  const settled = withoutUnsettled(route, [...alerts.values()].filter(isWanted), reported, at);
  return withoutAftermath(group, settled, reported, at);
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

/** Notes a critical alert of ours that has ended before any message had it, if it outlasted its wait or did harm. */
export const noteUntold = (group: Group, alert: RoutedAlert, checks: AlertChecks): void => {
  const { id, startsAt, endsAt } = alert;
  if (endsAt === null || !isUrgent(alert, checks) || isReportedIn(group.memory, id)) return;
  if (isBeingTold(group.memory, id) || checks.isEcho?.(alert) === true) return;
  const isHeld =
    checks.isMuted(alert, startsAt) ||
    isDeferred(alert, checks, startsAt) ||
    isMutedAt(group.route, startsAt);
  const isNotable = endsAt >= readyAt(group.route, alert) || didHarm(alert);
  if (isNotable && !isHeld && coverOf(group, alert).length === 0) group.untold.add(id);
};

/** Notes the critical alerts that have ended, and of which a message that is withdrawn would have been the first to tell. */
export const noteMissed = (group: Group, { firing }: Delivery, checks: AlertChecks): void => {
  const { memory, route, integration } = group;
  const heard = memory.lastDelivery;
  const wantsEnds = route.source !== undefined && integration?.sendResolved === true;
  for (const alert of firing.flatMap((id) => group.alerts.get(id) ?? [])) {
    if (alert.endsAt === null || knowsFiring(heard, alert.id) || heard?.omitted?.includes(alert.id)) continue;
    if (isUrgent(alert, checks) || (wantsEnds && severityOf(alert.labels) === 'critical'))
      group.untold.add(alert.id);
  }
};

/** Whether the integration still has to be notified that an alert fires. */
export const owes = (group: Group, alertId: string, checks: AlertChecks, at: Ms): boolean => {
  const { memory, route, alerts, moved } = group;
  const alert = alerts.get(alertId);
  const isKnown = knowsFiring(latestDelivery(memory), alertId);
  return (
    alert !== undefined &&
    !isKnown &&
    !moved.has(alertId) &&
    !needsNoMessage(group, alert) &&
    !isWithheld(route, alert, checks, at)
  );
};

/** What is known of a resolution before its group is due. What was never reported needs no end. */
export const resolutionIn = (
  { route, memory, untold }: Group,
  alert: RoutedAlert,
  checks: AlertChecks,
  at: Ms,
): Resolution => {
  const { receiver, webhook, nextFlushAt } = memory;
  return (isWithheld(route, alert, checks, at) || !untold.has(alert.id)) && !isReportedIn(memory, alert.id)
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
