import { readRecorded } from '#lib/detection/api/recorded-state.ts';
import type { Recorded } from '#lib/detection/api/recorded-state.ts';
import { nodeSnapshot } from '#lib/detection/api/snapshot.ts';
import type { NodeSnapshot } from '#lib/detection/api/snapshot.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { perEngine } from '#lib/http/services.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Drafts, Version, VersionedKind } from '#lib/storage/state/state-store.ts';

import { listAlerts } from '../listing.ts';
import type { Listed, Listing, ListQuery } from '../listing.ts';
import { deliveryOf } from '../receivers/service/past-receivers.ts';
import type { AlertPlace, LiveAlert, ReceiverView, RulesView } from '../service/services.ts';
import { placesOf } from './alert-places.ts';
import type { AlertingServices } from './services.ts';

const knownOf = perEngine<{ places: { readonly version: number; readonly places: readonly AlertPlace[] } }>(
  'alert-places',
  () => ({ places: { version: 0, places: [] } }),
);

/** While the store is loading, or `data` is busy or restarting, the last known alerts are kept. */
const livePlaces = async (engine: AlertingServices, at: Ms): Promise<readonly AlertPlace[]> => {
  const known = knownOf(engine);
  known.places = (await promptOr(engine.alerts.places(known.places.version, at), null)) ?? known.places;
  return known.places.places;
};

/** Adds alerting to the nodes and clusters of one time. */
export interface AlertSnapshot extends NodeSnapshot {
  /** All alerts, reduced to what the statuses and alert counts of their subjects need. */
  places(): Promise<readonly AlertPlace[]>;
  /** Selects from the active alerts and from these resolved ones. */
  alerts(query: ListQuery, resolved?: readonly Listed[]): Promise<Listing<LiveAlert>>;
  rules(): Promise<RulesView>;
  receivers(): Promise<readonly ReceiverView[]>;
  /** The versioned objects of a kind, as they are stored. */
  objects<Kind extends VersionedKind>(kind: Kind): Promise<readonly Version<Drafts[Kind]>[]>;
}
type AlertParts = Omit<AlertSnapshot, keyof NodeSnapshot | 'objects'>;

const liveAlerts = (engine: AlertingServices, { state }: NodeSnapshot): AlertParts => ({
  places: async () => livePlaces(engine, (await state()).at),
  alerts: async (query, resolved = []) => engine.alerts.list((await state()).at, resolved, query),
  rules: () => engine.rules.list(),
  receivers: () => engine.receivers.list(),
});

const DAY_MS = 86_400_000;
const NOTIFICATION_KINDS = ['notification.sent', 'notification.failed'];
const PAGE_EVENTS = 1000;

/** The last notification about each firing alert, of the day before a past time. */
const lastNotifications = async (
  engine: AlertingServices,
  at: Ms,
  alerts: readonly Listed[],
): Promise<ReadonlyMap<string, Event>> => {
  const missing = new Map(
    alerts.flatMap(({ status: { id, firedAt }, resolvedAt }) =>
      firedAt === null || resolvedAt !== null ? [] : [[id, firedAt] as const],
    ),
  );
  const found = new Map<string, Event>();
  const filter = { from: at - DAY_MS, to: at, kinds: NOTIFICATION_KINDS, cluster: null, node: null };
  for (let cursor: string | null = null; missing.size > 0;) {
    const { events, next } = await engine.history.readEvents(filter, PAGE_EVENTS, cursor); // newest first
    for (const event of events)
      for (const id of Array.isArray(event.detail.alerts) ? event.detail.alerts : [])
        if (typeof id === 'string' && event.at >= (missing.get(id) ?? Infinity)) {
          found.set(id, event);
          missing.delete(id);
        }
    if (next === null) break;
    cursor = next;
  }
  return found;
};

const recordedAlerts = (engine: AlertingServices, at: Ms): AlertParts => {
  const recorded = (): Promise<Recorded> => readRecorded(engine, at);
  return {
    places: async () => placesOf((await recorded()).projection),
    alerts: async (query, resolved = []) => {
      const listing = listAlerts((await recorded()).projection, resolved, query);
      const notifications = await lastNotifications(engine, at, listing.alerts);
      const alerts = listing.alerts.map((alert) => {
        const last = alert.resolvedAt === null ? notifications.get(alert.status.id) : undefined;
        return { ...alert, notification: last === undefined ? null : deliveryOf(last) };
      });
      return { ...listing, alerts };
    },
    rules: () => engine.rules.listAt(at),
    receivers: () => engine.receivers.listAt(at),
  };
};

/** The snapshot at a past time; null: now. */
export const alertSnapshot = (engine: AlertingServices, at: Ms | null): AlertSnapshot => {
  const nodes = nodeSnapshot(engine, at);
  return {
    ...nodes,
    ...(at === null ? liveAlerts(engine, nodes) : recordedAlerts(engine, at)),
    objects: async (kind) => {
      const latest = await engine.history.latest(kind, at ?? undefined);
      return latest.filter(({ change }) => change !== 'deleted');
    },
  };
};
