import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import { heedsAcknowledgements, needsNoMessage } from './alert-group.ts';
import type { AlertChecks, Group } from './alert-group.ts';
import { escalatesAt, isConditional, isWithheld } from './escalation.ts';
import { matchesAll } from './matcher.ts';
import type { LabelMatcher } from './matcher.ts';
import { isListed, knowsFiring, rangAt } from './notification-log.ts';
import { isMutedAt } from './route.ts';
import type { Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { settlesAt } from './waits.ts';

/** Why a receiver gets the next message about a firing alert when it does, or doesn't get one. */
export type Reason =
  | 'acknowledged'
  | 'escalates'
  | 'hours'
  | 'interval'
  | 'muted'
  | 'off-duty'
  | 'repeats'
  | 'sending'
  | 'waits';

/** What one integration of a receiver was and will be sent about an alert. */
export interface Decision {
  readonly receiver: string;
  readonly webhook: number;
  readonly route: Route;
  /** When the integration accepted the last message that reported it as firing; null: none. */
  readonly sentAt: Ms | null;
  /** Whether that message updated an earlier one. */
  readonly isUpdate: boolean;
  readonly reason: Reason;
  /** When the next message is due, if nothing changes; null: it isn't. */
  readonly nextAt: Ms | null;
}

const isToldIn = (group: Group, alert: RoutedAlert): boolean =>
  knowsFiring(group.memory.lastDelivery, alert.id) || needsNoMessage(group, alert);

const reasonOf = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): Reason => {
  const { memory, route } = group;
  const { inFlight } = memory;
  if (inFlight.some((message) => isListed(message.lastDelivery.firing, alert.id))) return 'sending';
  if (checks.isMuted(alert, at) || checks.isMaintained?.(alert, at) === true) return 'muted';
  if (checks.isOutOfHours?.(alert, at) === true) return 'hours';
  if (isMutedAt(route, at)) return 'interval';
  if (checks.isOnCall(route.receiver, at) === false) return 'off-duty';
  const isSent = isToldIn(group, alert);
  if (
    checks.acknowledgedUntil(alert.id) > at &&
    (isSent ? heedsAcknowledgements(group) : isConditional(route, checks, at))
  )
    return 'acknowledged';
  if (isSent) return 'repeats';
  return isWithheld(route, alert, checks, at) ? 'escalates' : 'waits';
};

/** The first `group_interval` of a group that isn't before a time. */
const flushAfter = ({ memory: { nextFlushAt }, route: { groupIntervalMs } }: Group, at: Ms): Ms =>
  nextFlushAt + Math.ceil(Math.max(0, at - nextFlushAt) / groupIntervalMs) * groupIntervalMs;

/** When a group sends what escalates. A group that has sent something before waits for its next `group_interval`. */
const escalationOf = (group: Group, alert: RoutedAlert, checks: AlertChecks): Ms => {
  const at = escalatesAt(group.route, alert, checks);
  return group.memory.lastDelivery === null ? at : flushAfter(group, at);
};

/** Explains what a group does about one of its firing alerts. */
export const decisionOf = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): Decision => {
  const { memory, route } = group;
  const reason = reasonOf(group, alert, checks, at);
  const sent = isToldIn(group, alert) ? memory.lastDelivery : null;
  const dueAt = {
    repeats: flushAfter(group, (sent === null ? 0 : rangAt(sent)) + route.repeatIntervalMs),
    escalates: escalationOf(group, alert, checks),
    waits: Math.max(at, settlesAt(route, alert)),
  };
  const nextAt =
    reason === 'repeats' || reason === 'escalates' || reason === 'waits'
      ? Math.max(memory.nextFlushAt, dueAt[reason])
      : null;
  const sentAt = sent?.sentAt ?? sent?.at ?? null;
  const isUpdate = sent?.post?.isUpdate === true;
  return { receiver: memory.receiver, webhook: memory.webhook, route, sentAt, isUpdate, reason, nextAt };
};

/** The route that takes an alert away from a receiver whose matchers it satisfies. */
export interface Diversion {
  readonly route: Route;
  /** A child of the receiver's route, or a route without `continue` that comes before it or one of its parents. */
  readonly kind: 'child' | 'earlier';
}

/** Finds the route that keeps an alert from a receiver; null: none does, or the receiver's matchers fail. */
export const diversionOf = (
  route: Route,
  receiver: string,
  labels: Labels,
  context: AlertContext = {},
): Diversion | null => {
  const matching = route.routes.filter(({ matchers }) => matchesAll(matchers, labels, context));
  const index = matching.findIndex((child) => mismatchesOf(child, receiver, labels, context)?.length === 0);
  const [first, wanted] = [matching[0], matching[index]];
  if (wanted === undefined)
    return route.receiver === receiver && first !== undefined ? { route: first, kind: 'child' } : null;
  const earlier = matching.slice(0, index).find((child) => !child.continue);
  return earlier === undefined
    ? diversionOf(wanted, receiver, labels, context)
    : { route: earlier, kind: 'earlier' };
};

/** A matcher that an alert would have to satisfy to reach a receiver, and its value now. */
export interface Mismatch {
  readonly matcher: LabelMatcher;
  readonly value: string;
}

const leadsTo = (route: Route, receiver: string): boolean =>
  route.receiver === receiver || route.routes.some((child) => leadsTo(child, receiver));

/**
 * Why an alert doesn't reach a receiver, by the route that comes closest.
 * @returns the matchers that fail; none: an earlier or a deeper route takes the alert; null: no route leads there
 */
export const mismatchesOf = (
  route: Route,
  receiver: string,
  labels: Labels,
  context: AlertContext = {},
  above: readonly Mismatch[] = [],
): readonly Mismatch[] | null => {
  if (!leadsTo(route, receiver)) return null;
  const failing = [
    ...above,
    ...route.matchers
      .filter((matcher) => !matchesAll([matcher], labels, context))
      .map((matcher) => ({ matcher, value: labelOf(labels, matcher.name) })),
  ];
  const found = [
    ...(route.receiver === receiver ? [failing] : []),
    ...route.routes.flatMap((child) => {
      const below = mismatchesOf(child, receiver, labels, context, failing);
      return below === null ? [] : [below];
    }),
  ];
  return found.toSorted((a, b) => a.length - b.length)[0] ?? null;
};
