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

/** The pause between two probes of an integration that is away. It is as long as the failures have lasted, within these limits. */
const PROBE_PAUSE = { minMs: 1000, maxMs: 20_000 };

/** How an attempt ended. `rejected`: for good, which says that the service is there. `limited`: by its rate limit. */
export type Outcome = 'accepted' | 'rejected' | 'limited' | 'failed';

/** The temporary failures of an integration since it last accepted or rejected a message. */
interface Failures {
  readonly since: Ms;
  /** The group of the first. While no other has failed, its message may be the cause. */
  readonly groupId: string;
  isAway: boolean;
  nextProbeAt: Ms;
  /** The last probe, until a less urgent message has followed it. */
  probe: { readonly urgency: number; readonly at: Ms; hasFailed: boolean } | null;
}

/** Decides when one integration may get another message. No message waits for less urgent ones. Times are monotonic. */
export class Throttle {
  readonly #limits: readonly RateLimit[];
  /** The urgency of each message in flight. */
  readonly #inFlight: number[] = [];
  #startedAt: Ms[] = [];
  #pausedUntil = -Infinity;
  #last: Outcome | null = null;
  #failures: Failures | null = null;

  constructor(limits: readonly RateLimit[]) {
    this.#limits = limits;
  }

  /** That of the last attempt; null: there was none. */
  get outcome(): Outcome | null {
    return this.#last;
  }

  /** Whether the last attempt failed. The integration then gets one message of each severity at a time. */
  get isFailing(): boolean {
    return this.#last !== null && this.#last !== 'accepted';
  }

  /** Whether the messages of several groups have failed in a row. It then only gets probes: one message now and then. */
  get isAway(): boolean {
    return this.#failures?.isAway === true;
  }

  /** Whether a message of a group may be sent now. */
  allows(urgency: number, now: Ms, groupId = ''): boolean {
    const ahead = this.#inFlight.filter((other) => other >= urgency).length;
    if (now < this.#pausedUntil || ahead >= (this.isFailing && !this.isAway ? 1 : MAX_IN_FLIGHT))
      return false;
    const failures = this.#failuresFor(groupId);
    // The most urgent messages may be what the service fails on, so a lesser one follows a probe that failed at once.
    const follows = failures?.probe?.hasFailed === true && urgency < failures.probe.urgency;
    if (failures !== null && now < failures.nextProbeAt && !follows) return false;
    const share = urgency === CRITICAL ? 1 : SHARE_BELOW_CRITICAL;
    const isUsedUp = ({ messages, perMs }: RateLimit): boolean =>
      this.#startedAt.filter((at) => now - at <= perMs).length >= messages * share;
    return !this.#limits.some(isUsedUp);
  }

  /** Counts a message as in flight, if it may be sent now. */
  tryStart(urgency: number, now: Ms, groupId = ''): boolean {
    if (!this.allows(urgency, now, groupId)) return false;
    const failures = this.#failuresFor(groupId);
    if (failures !== null && now < failures.nextProbeAt) failures.probe = null;
    else if (failures !== null) {
      const { minMs, maxMs } = PROBE_PAUSE;
      failures.nextProbeAt = now + Math.min(maxMs, Math.max(minMs, now - failures.since));
      failures.probe = { urgency, at: now, hasFailed: false };
    }
    this.#inFlight.push(urgency);
    this.#startedAt = [...this.#startedAt, now].filter((at) =>
      this.#limits.some(({ perMs }) => now - at <= perMs),
    );
    return true;
  }

  /** Notes the outcome of an attempt. @param pauseMs the service wants no message for this long */
  answered(outcome: Outcome, now: Ms, pauseMs: Ms = 0, groupId = ''): void {
    this.#last = outcome;
    this.#pausedUntil = Math.max(this.#pausedUntil, now + pauseMs);
    if (outcome === 'accepted' || outcome === 'rejected') {
      this.#failures = null;
      return;
    }
    const { minMs } = PROBE_PAUSE;
    this.#failures ??= { since: now, groupId, isAway: false, nextProbeAt: now + minMs, probe: null };
    this.#failures.isAway ||= groupId !== this.#failures.groupId;
    const { probe } = this.#failures;
    if (probe !== null) probe.hasFailed = pauseMs === 0 && now - probe.at <= minMs;
  }

  /** Frees the place of a message that was started. */
  end(urgency: number): void {
    this.#inFlight.splice(this.#inFlight.indexOf(urgency), 1);
  }

  /** Those that make a message of a group a probe. */
  #failuresFor(groupId: string): Failures | null {
    return this.isAway || this.#failures?.groupId === groupId ? this.#failures : null;
  }
}
