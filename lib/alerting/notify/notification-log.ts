import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

import type { GroupPlace } from './group-ids.ts';
import { integrationIds } from './integration-id.ts';
import type { Receiver, Route } from './route.ts';
import type { RoutedAlert } from './routed-alert.ts';

/** A message as a chat shows it. */
interface Post {
  readonly id: string;
  /** Whether it was there before the last message. */
  readonly isUpdate: boolean;
}

/** The alerts that one message reports to an integration, by id. */
export interface Delivery {
  /** When it was due. */
  readonly at: Ms;
  /** When the integration accepted it; absent while it is in flight, and in entries of earlier versions. */
  readonly sentAt?: Ms;
  readonly firing: readonly string[];
  /** If an alert is in both lists, it is unknown which state the integration heard last (`doubt.ts`). */
  readonly resolved: readonly string[];
  /** Firing alerts that an earlier message reported and this one leaves out, as during a silence. Their end is still owed. */
  readonly omitted?: readonly string[];
  /** The post in a chat that shows it, if that can be updated, and when the message that created the post was due. */
  readonly post?: Post & { readonly at: Ms };
}

/** What is known of a message once the integration has accepted it. */
export interface Receipt {
  readonly sentAt: Ms;
  /** The post that it created or updated; absent: it can't be updated. */
  readonly post?: Post | undefined;
}

/** A further page that a group has opened at an on-call service, because things got worse (`pages.ts`). */
export interface Page {
  readonly key: string;
  /** What it was opened for. */
  readonly troubles: readonly string[];
  /** Whether messages close it. It is kept until one of them is accepted. */
  readonly isOver: boolean;
}

/** A message that the integration hasn't accepted yet and that wasn't given up. */
interface InFlight {
  readonly key: string;
  readonly lastDelivery: Delivery;
  /** The keys of the further pages that it closes. */
  readonly closes?: readonly string[];
  /** The ids of the alerts that it is the first to report, although they have ended. */
  readonly untold?: readonly string[];
}

/** The state of an alert group for one integration of a receiver. It is stored, so that it survives restarts. */
export interface NotificationLogEntry {
  readonly id: string;
  readonly receiver: string;
  /** The index of the integration of the receiver. All were webhooks once, and databases keep the name. */
  readonly webhook: number;
  /** One of `integrationIds`. Entries of earlier versions lack it and `dedupKey`, until `currentEntry` adds both. */
  readonly integration?: string | undefined;
  /** Pagers match a resolution with its trigger by this. It is stored, because Quorate's URL may change between them. */
  readonly dedupKey?: string;
  /** Oldest first; absent: the group has never had any. */
  readonly pages?: readonly Page[];
  readonly key: string;
  readonly labels: Labels;
  readonly nextFlushAt: Ms;
  /** The last delivery that the integration accepted. */
  readonly lastDelivery: Delivery | null;
  /** Oldest first. */
  readonly inFlight: readonly InFlight[];
  /**
   * Set if all alerts of the group resolved while they were silenced, which the receiver isn't notified of. If they
   * fire again before this time, the group continues from what the receiver was last sent.
   */
  readonly keptUntil?: Ms | undefined;
}

/** Differs between the groups of a monitor, and between monitors. */
export const dedupKeyOf = (externalUrl: string, groupKey: string): string =>
  hashParts([externalUrl, groupKey]);

/** A stored entry with the index that its integration has now, which is -1 if it was removed. */
export const currentEntry = (
  entry: NotificationLogEntry,
  receiver: Receiver | undefined,
  externalUrl: string,
): NotificationLogEntry => {
  if (receiver === undefined) return entry;
  const ids = integrationIds(receiver);
  const integration = entry.integration ?? ids[entry.webhook];
  const dedupKey = entry.dedupKey ?? dedupKeyOf(externalUrl, entry.key);
  return { ...entry, integration, dedupKey, webhook: ids.indexOf(integration ?? '') };
};

/**
 * The log entry of a group that gets its first alert.
 * @param kept what the integration was notified of before, if the group's alerts resolved while they were silenced
 */
export const newEntry = (
  { id, route, webhook, integration, labels, key }: GroupPlace,
  kept: NotificationLogEntry | undefined,
  nextFlushAt: Ms,
  externalUrl: string,
): NotificationLogEntry => ({
  id,
  receiver: route.receiver,
  webhook,
  integration,
  dedupKey: kept?.dedupKey ?? dedupKeyOf(externalUrl, key),
  ...(kept?.pages && { pages: kept.pages }),
  key,
  labels,
  nextFlushAt,
  lastDelivery: kept?.lastDelivery ?? null,
  inFlight: [],
});

/** Alertmanager's log entries expire after two repeat intervals, and it removes them this often. */
const LOG_CLEANUP_MS = 900_000;

/** Whether the log entry of a group without alerts is no longer needed. */
export const isOrphan =
  (now: Ms) =>
  ({ keptUntil = 0 }: NotificationLogEntry): boolean =>
    keptUntil <= now;

/** The state that the integration will have after all messages in flight. */
export const latestDelivery = ({ lastDelivery, inFlight }: NotificationLogEntry): Delivery | null =>
  inFlight.at(-1)?.lastDelivery ?? lastDelivery;

/** The ids of the alerts that integrations were last notified of as firing. */
export const reportedIn = (entries: readonly NotificationLogEntry[]): ReadonlySet<string> =>
  new Set(
    entries
      .flatMap(({ lastDelivery, inFlight }) => [lastDelivery, ...inFlight.map((each) => each.lastDelivery)])
      .flatMap((delivery) => (delivery === null ? [] : [...delivery.firing, ...(delivery.omitted ?? [])])),
  );

/** Each of thousands of alerts is looked up in the same list. */
const setsOfIds = new WeakMap<readonly string[], ReadonlySet<string>>();

/** Whether a list of a delivery has an alert. */
export const isListed = (ids: readonly string[] | undefined, alertId: string): boolean => {
  if (ids === undefined) return false;
  const set = setsOfIds.get(ids) ?? new Set(ids);
  setsOfIds.set(ids, set);
  return set.has(alertId);
};

/** Whether the integration surely takes an alert for firing after a message. */
export const knowsFiring = (delivery: Delivery | null, alertId: string): boolean =>
  isListed(delivery?.firing, alertId) && !isListed(delivery?.resolved, alertId);

/** Like `reportedIn`, for one alert. */
export const isReportedIn = ({ lastDelivery, inFlight }: NotificationLogEntry, alertId: string): boolean =>
  [lastDelivery, ...inFlight.map((each) => each.lastDelivery)].some(
    (delivery) => isListed(delivery?.firing, alertId) || isListed(delivery?.omitted, alertId),
  );

/** Whether a message in flight reports an alert that had ended before any other had it. */
export const isBeingTold = ({ inFlight }: NotificationLogEntry, alertId: string): boolean =>
  inFlight.some(({ untold }) => isListed(untold, alertId));

/** Whether the last message that the integration accepted was sent after the alert had resolved. */
export const knowsEnd = (lastDelivery: Delivery | null, { id, endsAt, changedAt }: RoutedAlert): boolean => {
  if (endsAt === null || lastDelivery === null || changedAt > lastDelivery.at) return false;
  return (
    !isListed(lastDelivery.firing, id) && (changedAt < lastDelivery.at || isListed(lastDelivery.resolved, id))
  );
};

export const notificationKey = (memory: NotificationLogEntry, alerts: readonly RoutedAlert[]): string => {
  const changedAt = Math.max(latestDelivery(memory)?.at ?? 0, ...alerts.map((alert) => alert.changedAt));
  const states = alerts.map((alert) => `${alert.id} ${alert.endsAt === null ? 'firing' : 'resolved'}`).sort();
  return `${hashParts([memory.receiver, memory.integration ?? '', memory.key, ...states])}-${changedAt.toString(36)}`;
};

/**
 * Whether all alerts that an integration without `send_resolved` knows of have ended. Alertmanager logs this although it
 * sends nothing, so that the next one to fire is news again, even if muted alerts keep the group alive.
 */
export const endsSilently = (
  { lastDelivery, inFlight }: NotificationLogEntry,
  audible: readonly RoutedAlert[],
): boolean =>
  inFlight.length === 0 &&
  (lastDelivery?.firing.length ?? 0) > 0 &&
  audible.length > 0 &&
  audible.every(({ endsAt }) => endsAt !== null);

/** When the last message that rang was due. Updates don't count, or a busy incident would never be repeated. */
export const rangAt = ({ at, post }: Delivery): Ms => post?.at ?? at;

/** A log entry without the pages that an accepted message has closed. */
export const withoutPages = (
  entry: NotificationLogEntry,
  closed: readonly string[] = [],
): NotificationLogEntry =>
  closed.length === 0
    ? entry
    : { ...entry, pages: (entry.pages ?? []).filter(({ key }) => !closed.includes(key)) };

/** A log entry by which the last message left out an alert that it did report, so that the alert is news again. */
export const withOmitted = (entry: NotificationLogEntry, alertId: string): NotificationLogEntry => {
  const { lastDelivery: last } = entry;
  if (last === null || !last.firing.includes(alertId)) return entry;
  const firing = last.firing.filter((id) => id !== alertId);
  return { ...entry, lastDelivery: { ...last, firing, omitted: [...(last.omitted ?? []), alertId] } };
};

/** The log of a message that the integration accepted. */
export const accepted = (delivery: Delivery, before: Delivery | null, receipt?: Receipt): Delivery => {
  if (receipt === undefined) return delivery;
  const { sentAt, post } = receipt;
  if (post === undefined) return { ...delivery, sentAt };
  return {
    ...delivery,
    sentAt,
    post: { ...post, at: rangAt(post.isUpdate ? (before ?? delivery) : delivery) },
  };
};

export const expiryOf = ({ at }: Delivery, { repeatIntervalMs }: Route): Ms =>
  at + 2 * repeatIntervalMs + LOG_CLEANUP_MS;
