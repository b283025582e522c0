import type { Ms } from '#lib/model/time.ts';

import type { Alert } from '../rules/rule.ts';
import type { Delivery, NotificationLogEntry } from './notification-log.ts';

/**
 * After the clock was set back, stored times may be in the future, and repeats and escalations would wait for them. These
 * functions replace such times with the present.
 */

/** Times of the log may be slightly ahead of the clock. */
const TOLERANCE_MS: Ms = 1000;

const until = <Times extends object>(times: Times, names: readonly (keyof Times)[], now: Ms): Times =>
  names.reduce((result, name) => {
    const at = times[name];
    return typeof at === 'number' && at > now + TOLERANCE_MS ? { ...result, [name]: now } : result;
  }, times);

export const alertUntil = (alert: Alert, now: Ms): Alert => ({
  ...until(alert, ['activeAt', 'firedAt', 'resolvedAt', 'keptSince', 'learnedAt'], now),
  ...(alert.held && { held: until(alert.held, ['since'], now) }),
});

const deliveryUntil = (delivery: Delivery, now: Ms): Delivery => ({
  ...until(delivery, ['at', 'sentAt'], now),
  ...(delivery.post && { post: until(delivery.post, ['at'], now) }),
});

export const entryUntil = (entry: NotificationLogEntry, now: Ms): NotificationLogEntry => ({
  ...entry,
  lastDelivery: entry.lastDelivery && deliveryUntil(entry.lastDelivery, now),
  inFlight: entry.inFlight.map((each) => ({ ...each, lastDelivery: deliveryUntil(each.lastDelivery, now) })),
});
