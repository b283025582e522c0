import { SEVERITIES } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { messageSeverity } from './message-severity.ts';
import type { WebhookPayload } from './payload.ts';

/** A service accepts this many messages within this time. */
export interface RateLimit {
  readonly messages: number;
  readonly perMs: Ms;
}

/** How many messages of one severity may be in flight to an integration. */
export const MAX_IN_FLIGHT = 8;
/** The rest of a rate limit is kept for critical messages. */
const SHARE_BELOW_CRITICAL = 0.75;
const CRITICAL = SEVERITIES.indexOf('critical');

/** The severity of a message's worst firing alert, as an index in `SEVERITIES`. Resolutions count as `info`. */
export const urgencyOf = (message: WebhookPayload): number =>
  message.status === 'firing' ? SEVERITIES.indexOf(severityOf({ severity: messageSeverity(message) })) : 0;

/** Decides when one integration may get another message. No message waits for less urgent ones. Times are monotonic. */
export class Throttle {
  readonly #limits: readonly RateLimit[];
  /** The urgency of each message in flight. */
  readonly #inFlight: number[] = [];
  #startedAt: Ms[] = [];
  #pausedUntil = -Infinity;
  #isFailing = false;

  constructor(limits: readonly RateLimit[]) {
    this.#limits = limits;
  }

  /** Whether the last attempt failed. The integration then gets one message of each severity at a time. */
  get isFailing(): boolean {
    return this.#isFailing;
  }

  /** Counts a message as in flight, if it may be sent now. */
  tryStart(urgency: number, now: Ms): boolean {
    const ahead = this.#inFlight.filter((other) => other >= urgency).length;
    if (now < this.#pausedUntil || ahead >= (this.#isFailing ? 1 : MAX_IN_FLIGHT)) return false;
    const share = urgency === CRITICAL ? 1 : SHARE_BELOW_CRITICAL;
    const isUsedUp = ({ messages, perMs }: RateLimit): boolean =>
      this.#startedAt.filter((at) => now - at <= perMs).length >= messages * share;
    if (this.#limits.some(isUsedUp)) return false;
    this.#inFlight.push(urgency);
    this.#startedAt = [...this.#startedAt, now].filter((at) =>
      this.#limits.some(({ perMs }) => now - at <= perMs),
    );
    return true;
  }

  /** Notes the outcome of an attempt. @param pausedUntil the service wants no message before this */
  answered(isAccepted: boolean, pausedUntil: Ms): void {
    this.#isFailing = !isAccepted;
    this.#pausedUntil = Math.max(this.#pausedUntil, pausedUntil);
  }

  /** Frees the place of a message that was started. */
  end(urgency: number): void {
    this.#inFlight.splice(this.#inFlight.indexOf(urgency), 1);
  }
}
