import type { Ms } from '#lib/model/time.ts';

import type { IsOnCall } from './rotation.ts';
import type { Route } from './route.ts';

/** Who responds to alerts. */
export interface ResponseChecks {
  /** When the acknowledgement of an alert ends; 0: nobody acknowledged it. Until then, no message is repeated. */
  readonly acknowledgedUntil: (alertId: string) => Ms;
  readonly isOnCall: IsOnCall;
}

interface Escalated {
  readonly id: string;
  readonly startsAt: Ms;
  readonly endsAt: Ms | null;
}

/** When a route gets an alert, unless somebody acknowledges it before; Infinity: it is acknowledged until it resolves. */
export const escalatesAt = (
  { escalateAfterMs = 0 }: Pick<Route, 'escalateAfterMs'>,
  { id, startsAt }: Escalated,
  { acknowledgedUntil }: Pick<ResponseChecks, 'acknowledgedUntil'>,
): Ms => Math.max(startsAt, acknowledgedUntil(id)) + escalateAfterMs;

type Destination = Pick<Route, 'receiver' | 'escalateAfterMs'>;

/** Whether a route gets only some of its alerts: those that escalate, or those of its shifts. */
export const isConditional = (
  { receiver, escalateAfterMs = 0 }: Destination,
  checks: ResponseChecks,
  at: Ms,
): boolean => escalateAfterMs > 0 || checks.isOnCall(receiver, at) !== null;

/**
 * Whether a receiver that hasn't been notified of an alert isn't notified of it now: because it only gets those that
 * nobody acknowledged in time, or because another receiver is on call.
 */
export const isWithheld = (route: Destination, alert: Escalated, checks: ResponseChecks, at: Ms): boolean =>
  isConditional(route, checks, at) &&
  (checks.isOnCall(route.receiver, at) === false ||
    alert.endsAt !== null ||
    escalatesAt(route, alert, checks) > at);
