import { isDeepStrictEqual } from 'node:util';

import { currentContext } from '#lib/alerting/context.ts';
import type { Matched } from '#lib/alerting/context.ts';
import { placesOf as alertPlacesOf } from '../api/alert-places.ts';
import { listAlerts } from '#lib/alerting/listing.ts';
import type { Alert, Rule } from '#lib/alerting/rules/rule.ts';
import type { AlertStatus, Projection } from '#lib/events/projection.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

import { alertmanagerView } from '../notify/alertmanager.ts';
import type { DeliveriesOf } from '../notify/service/explanations.ts';
import { routedAlertOf } from '../notify/service/notifications.ts';
import type { Notifications } from '../notify/service/notifications.ts';
import type { Routing } from '../notify/service/outbox-row.ts';
import type { Suppression } from '../rules/service/transition-store.ts';
import type { TermsOf } from '../rules/terms.ts';
import type { Lease } from './external-alerts.ts';
import type { AlertPlace, AlertsService } from './services.ts';

export interface AlertsServiceOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  /** The current state of an alert; null: there is none. */
  readonly alertOf: (id: string) => Alert | null;
  readonly ruleOf: (alert: Alert) => Rule | null;
  readonly termsOf: TermsOf;
  readonly leaseOf: (id: string) => Lease | null;
  readonly suppressionOf: (alert: Matched, at: Ms) => Suppression;
  readonly notifications: Pick<Notifications, 'lastOf' | 'placed'>;
  readonly deliveriesOf: DeliveriesOf;
  readonly projection: () => Projection;
  readonly routing: () => Routing;
}

export const createAlertsService = (options: AlertsServiceOptions): Omit<AlertsService, 'post'> => {
  const { clock, log, alertOf, notifications, projection } = options;
  let placesVersion = 0;
  let places: readonly AlertPlace[] = [];
  /** The alerts and clusters that `places` follows from. */
  let placed: readonly object[] | undefined;

  /** The status in the event log, with the value of the last evaluation and the current threshold. */
  const statusNow = (status: AlertStatus): AlertStatus => {
    const alert = alertOf(status.id);
    if (alert === null || alert.state === 'resolved') return status;
    const value = Number.isFinite(alert.value) ? alert.value : null;
    const rule = options.ruleOf(alert);
    const terms = rule && options.termsOf(rule, alert.labels);
    return {
      ...status,
      ...terms,
      value,
      annotations: alert.annotations,
      keptSince: alert.keptSince,
      held: alert.held,
    };
  };

  return {
    list: async (at, resolved, query) => {
      await log.settle(at);
      const listing = listAlerts(projection(), resolved, query);
      const deliveries = options.deliveriesOf(listing.alerts.map(({ status }) => status.id));
      const alerts = listing.alerts.map((each, i) =>
        each.resolvedAt === null
          ? {
              ...each,
              status: statusNow(each.status),
              notification: notifications.lastOf(each.status.id),
              deliveries: deliveries[i] ?? [],
            }
          : { ...each, notification: null },
      );
      return { ...listing, alerts };
    },
    places: async (version, at) => {
      await log.settle(at);
      // The projection is updated in place, but each status in it is a new object whenever it changes.
      const { alerts, clusters } = projection();
      const sources = alerts.size === 0 ? [] : [...alerts.values(), ...clusters.values()];
      if (sources.length !== placed?.length || sources.some((status, i) => status !== placed?.[i])) {
        placed = sources;
        const now = alertPlacesOf(projection());
        if (placesVersion === 0 || !isDeepStrictEqual(now, places)) {
          places = now;
          placesVersion = Math.max(placesVersion + 1, clock.wall());
        }
      }
      return version === placesVersion ? null : { version: placesVersion, places };
    },
    routed: () => {
      const routing = options.routing();
      const { receivers, config, placesOf } = alertmanagerView(routing);
      const firing = [...projection().alerts.values()].flatMap(({ id }) => {
        const alert = alertOf(id);
        if (alert?.state !== 'firing') return [];
        const routed = routedAlertOf(notifications.placed(alert), routing);
        return [
          {
            ...routed,
            clusters: currentContext(projection(), alert).clusters,
            ...options.suppressionOf(alert, clock.wall()),
            lease: options.leaseOf(id),
            groups: placesOf(routed),
          },
        ];
      });
      return { receivers, config, alerts: firing };
    },
  };
};
