import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { isFading, isUrgent } from './alert-group.ts';
import type { AlertChecks, Group } from './alert-group.ts';
import { isConditional } from './escalation.ts';
import { isListed, isReportedIn, latestDelivery, withOmitted } from './notification-log.ts';
import { isOutage } from './outages.ts';
import { isImplied, isKnownKind, isNewIn, isStraggler, isWorsening, rankOf } from './reported.ts';
import type { Route } from './route.ts';
import { clusterIdOf } from './routed-alert.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { GATHER_MS, isSparing, readyAt, RESTART_MS, settlesAt } from './waits.ts';

/** Makes a group due before its next `group_interval`. */

/** The ends of single outages of an incident that goes on share a message. */
const PARTIAL_END_MS: Ms = 60_000;

/** Whether nothing was written for Alertmanager: neither the route, nor, in the configuration file, the rule. */
const isPrompt = ({ source }: Route, alert: RoutedAlert, { isFromBuilder }: AlertChecks): boolean =>
  source === 'ui' || (source === 'file' && (alert.isBuiltin === true || isFromBuilder?.(alert) === true));

const dueBy = (group: Group, dueAt: Ms): void => {
  if (dueAt < group.memory.nextFlushAt) group.memory = { ...group.memory, nextFlushAt: dueAt };
};

/** When a firing alert must be sent; Infinity: with the next `group_interval`. */
const dueAtOf = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): Ms => {
  const { route, memory } = group;
  const last = latestDelivery(memory);
  if (isListed(last?.firing, alert.id) || isImplied(group, alert)) return Infinity;
  const afterWait = readyAt(route, alert);
  if (last !== null && isUrgent(alert, checks)) {
    // Many subjects that get worse one after another share messages.
    if (isWorsening(group, alert))
      return Math.max(
        last.at + route.groupWaitMs,
        alert.startsAt + Math.max(route.escalateAfterMs ?? 0, isSparing(route) ? GATHER_MS : 0),
        settlesAt(route, alert),
      );
    if (alert.isBuiltin !== true || !(isStraggler(group, alert) || isKnownKind(group, alert)))
      return afterWait;
  }
  const isFirst =
    (last === null && isConditional(route, checks, at)) ||
    ((last?.firing.length ?? 0) === 0 && isPrompt(route, alert, checks));
  return isFirst || (route.byIncident === true && isNewIn(group, alert)) ? afterWait : Infinity;
};

/**
 * For a firing alert that is news: a rise in severity, a new outage, a new kind of alert in an incident, or the first one
 * that a receiver hears of.
 */
export const hasten = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): void =>
  dueBy(group, Math.max(at, dueAtOf(group, alert, checks, at)));

/** After a flush, for the alerts that it left out because they may yet be ordinary work, or over. */
export const hastenUnsettled = (group: Group, checks: AlertChecks, at: Ms): void => {
  for (const alert of group.alerts.values())
    if (alert.endsAt === null && settlesAt(group.route, alert) > at) hasten(group, alert, checks, at);
    else if (isFading(group, alert, checks, at)) dueBy(group, at + GATHER_MS);
};

/** After a flush that has told of the end of outages, for the warnings that outlast the time that members need to come back. */
export const hastenAftermath = (group: Group, told: readonly RoutedAlert[], at: Ms): void => {
  const { recovering } = group;
  for (const alert of isSparing(group.route) ? told : [])
    if (alert.endsAt !== null && isOutage(alert)) recovering.set(clusterIdOf(alert), at + RESTART_MS);
  for (const [cluster, until] of recovering)
    if (until > at) dueBy(group, until);
    else recovering.delete(cluster);
};

/** What an alert is a part of: its incident, the state of its cluster, or its rule. */
const troubleOf = (alert: RoutedAlert): string | undefined =>
  alert.incident ?? (alert.isBuiltin === true ? clusterIdOf(alert) : undefined) ?? alert.labels.alertname;

/** For an alert that has ended, if that ends the worst of a trouble which the receiver was told of. */
export const hastenEnd = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): void => {
  const { route, memory, alerts } = group;
  const soon = at + Math.min(route.groupWaitMs, GATHER_MS);
  if (memory.nextFlushAt <= soon || !isPrompt(route, alert, checks)) return;
  const isAsBad = (other: RoutedAlert): boolean =>
    troubleOf(other) === troubleOf(alert) && rankOf(other) >= rankOf(alert);
  const wasTold = (other: RoutedAlert): boolean => other.endsAt !== null && isReportedIn(memory, other.id);
  if (!wasTold(alert) && !alerts.values().some((other) => wasTold(other) && isAsBad(other))) return;
  const goesOn = alerts
    .values()
    .some(
      (other) =>
        other.endsAt === null &&
        isAsBad(other) &&
        settlesAt(route, other) <= at &&
        !checks.isMuted(other, at),
    );
  if (!goesOn) dueBy(group, soon);
  else if (alert.isBuiltin === true && severityOf(alert.labels) === 'critical')
    dueBy(group, at + PARTIAL_END_MS);
};

/** For an alert that still fires when its silence ends. It is sent even if it was before, unless somebody takes care of it. */
export const hastenUnsilenced = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): void => {
  if (group.route.source === undefined || alert.endsAt !== null || group.moved.has(alert.id)) return;
  if (checks.acknowledgedUntil(alert.id) <= at) group.memory = withOmitted(group.memory, alert.id);
  dueBy(group, Math.max(at, readyAt(group.route, alert)));
};
