import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

/** A result with its monotonic times. */
export interface Checked extends ClientResult {
  readonly sentAt: Ms;
  readonly at: Ms;
  /** As in `ProbeAnswer`. */
  readonly awakeMs?: Ms;
}

/** Failures must last longer than an ordinary election. */
const LASTING_MS: Ms = 5000;
const KEPT = 12;

/** Whether a slowed read with this result is repeated before it is due, so that the end of an outage shows. */
export const isRetried = ({ outcome }: ClientResult): boolean =>
  outcome === 'failed' || outcome === 'unreachable';

/** The latest results of one repeated check. */
export class CheckLog {
  /** Oldest first. */
  recent: readonly Checked[] = [];
  /** Whether a connection was ever made. Until then, the address may just be out of our reach. */
  wasReached = false;
  /** The first of the failures in a row; null: the last result is none. */
  #firstFailure: Checked | null = null;
  #excusedAt: Ms = -Infinity;
  readonly #currentMs: Ms;
  readonly #slowedMs: Ms;

  /**
   * @param currentMs how long a result holds
   * @param slowedMs how much longer one holds that isn't repeated before it is due
   */
  constructor(currentMs: Ms, slowedMs: Ms = 0) {
    this.#slowedMs = slowedMs;
    this.#currentMs = currentMs;
  }

  /** @returns whether a repetition would soon confirm a failure, or show its end */
  take(result: Checked): boolean {
    if (this.last(result.sentAt) === null) this.#firstFailure = null;
    this.recent = [...this.recent.slice(1 - KEPT), result];
    this.wasReached ||=
      result.outcome === 'ok' || result.outcome === 'failed' || result.isTurnedAway === true;
    const isFailure = result.outcome === 'failed' || (result.outcome === 'unreachable' && this.wasReached);
    this.#firstFailure =
      isFailure && result.sentAt >= this.#excusedAt ? (this.#firstFailure ?? result) : null;
    return this.#firstFailure !== null && result.at - this.#firstFailure.at < 4 * LASTING_MS;
  }

  /** Something else explains the failures of all checks that have begun by now. */
  excuse(now: Ms): void {
    this.#firstFailure = null;
    this.#excusedAt = now;
  }

  /** The same, unless they began before `from` or after `to`. */
  excuseBetween(from: Ms, to: Ms): void {
    const first = this.#firstFailure;
    if (to > this.#excusedAt && (first === null || (first.at >= from && first.sentAt < to))) this.excuse(to);
  }

  /** Continues a failure from before our restart, until the first result. */
  resume(result: Omit<ClientResult, 'error'>, at: Ms): void {
    this.wasReached = true;
    for (const sentAt of [at - LASTING_MS, at])
      this.take({ ...result, error: 'the last check before Quorate restarted failed', sentAt, at });
  }

  /** Null: there is no current result. */
  last(now: Ms): Checked | null {
    const last = this.recent.at(-1);
    if (last === undefined) return null;
    return now - last.at <= this.#currentMs + (isRetried(last) ? 0 : this.#slowedMs) ? last : null;
  }

  /** The last result, with the time of the first, if it has failed repeatedly and for long enough. */
  failure(now: Ms): Checked | null {
    const first = this.#firstFailure;
    const last = this.last(now);
    if (first === null || last === null || last === first || last.at - first.sentAt < LASTING_MS) return null;
    return { ...last, sentAt: first.sentAt };
  }
}
