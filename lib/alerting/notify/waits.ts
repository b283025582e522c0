import { DEPLOY_MS } from '#lib/model/clusters/deploy.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { isDataLoss, isOutage } from './outages.ts';
import type { Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';

/** Alerts fire within a second, for pages and the timeline. This decides how long one must last before a person is interrupted. */

/** Time for a member to restart and catch up. */
export const RESTART_MS: Ms = 60_000;
/** Clients may retry through a shorter outage. */
const NOTABLE_OUTAGE_MS: Ms = 10_000;
/** Longer than `WritesFailing` keeps firing after writes work again. */
export const LINGER_MS: Ms = 20_000;
/** The default of the form, and the time in which the alerts of one fault begin or end. */
export const GATHER_MS: Ms = 5000;

/** Whether a route spares people what is brief or says nothing new. Whoever shortens the wait wants to hear of everything. */
export const isSparing = ({ source, groupWaitMs }: Route): boolean =>
  source !== undefined && groupWaitMs >= GATHER_MS;

/** How long after its first alert a group is due. */
export const firstWaitMs = ({ groupWaitMs, escalateAfterMs = 0 }: Route): Ms =>
  Math.max(groupWaitMs, escalateAfterMs);

/** From when an alert can't be ordinary work any more; 0: it never is. Before, it causes no message. */
export const settlesAt = (
  route: Route,
  { labels, isBuiltin, isAlone, startsAt, activeAt = startsAt }: RoutedAlert,
): Ms => {
  if (isBuiltin !== true || !isSparing(route)) return 0;
  if (severityOf(labels) !== 'critical') return activeAt + RESTART_MS;
  const isRestart =
    labels.alertname === 'NodeDown' || (isAlone === true && labels.alertname === 'QuorumLost');
  return isRestart ? activeAt + DEPLOY_MS : 0;
};

/** When the wait of an alert is over. */
export const readyAt = (route: Route, alert: RoutedAlert): Ms =>
  Math.max(alert.startsAt + firstWaitMs(route), settlesAt(route, alert));

/** Whether an alert that has ended did harm that people must hear of, even if it ended within its wait. */
export const didHarm = (alert: RoutedAlert): boolean => {
  const { startsAt, activeAt = startsAt, endsAt } = alert;
  return isDataLoss(alert) || (isOutage(alert) && (endsAt ?? Infinity) - activeAt > NOTABLE_OUTAGE_MS);
};
