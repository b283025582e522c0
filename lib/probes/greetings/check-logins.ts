import type { Ms } from '#lib/model/time.ts';
import type { Attempts } from '#lib/runtime/network/gate/gate.ts';
import type { Refusal } from '#lib/runtime/network/gate/refusals.ts';
import type { Caller } from '#lib/runtime/network/gate/waits.ts';

import { messageOf } from '../probe-result.ts';

/** Connection control delays an answer by a second at least. */
const LATE_MS: Ms = 900;
/** One late answer or lost connection may be chance. */
const IN_A_ROW = 2;
/** The first wait is then a minute, which gives four failed logins in ten minutes. By default, fail2ban bans at five. */
const SKIPPED_WAITS = 5;
const REQUEST = 'the TCP check';

const DELAYED: Refusal = { kind: 'login', error: 'MySQL delays connections that have no valid login' };
const UNANSWERED = 'MySQL greets, but hasn’t answered the login';

/**
 * Follows the logins of one user that end our connections to a MySQL server, and says when to stop connecting. A delayed
 * login holds a thread of the server even if we close it, and each failed one makes the next delay longer.
 */
export class CheckLogins {
  /** Why the check is paused; null: it isn't. Only a login that goes well ends the pause. */
  reason: string | null = null;
  readonly #open = new Set<{ readonly lateAt: Ms }>();
  /** Logins in a row that were refused late, or lost their connection. */
  #doubtful = 0;
  /** A paused check may connect until it is greeted, so that a dead or frozen server is found out. */
  #isDue = false;
  readonly #attempts: Attempts;
  readonly #isAnonymous: boolean;

  constructor(attempts: Attempts, isAnonymous: boolean) {
    this.#attempts = attempts;
    this.#isAnonymous = isAnonymous;
  }

  mayConnect(caller?: Caller): boolean {
    if (this.reason === null && this.#open.size === 0) return true;
    const now = performance.now();
    const late = [...this.#open].filter(({ lateAt }) => lateAt <= now).length;
    if (this.#doubtful + late >= IN_A_ROW) this.reason ??= this.#isAnonymous ? DELAYED.error : UNANSWERED;
    if (this.reason === null) return true;
    return this.#open.size === 0 && (this.#isDue ||= this.#attempts.standing(REQUEST, now, caller) === null);
  }

  /**
   * Awaits a login that has just begun.
   * @param login gives null if it has gone as expected
   * @param greetingMs how long the greeting took. A busy or distant server is slow with that, too.
   * @returns whether its answer was late
   */
  async follow(login: Promise<Refusal | null>, greetingMs: Ms): Promise<boolean> {
    const open = { lateAt: performance.now() + greetingMs + LATE_MS };
    this.#open.add(open);
    this.#isDue = false;
    const [result] = await Promise.allSettled([login]);
    this.#open.delete(open);
    const isLate = performance.now() >= open.lateAt;
    if (result.status === 'rejected') this.#doubt({ kind: 'handshake', error: messageOf(result.reason) });
    else if (result.value !== null) this.#pause(result.value);
    else if (isLate && this.#isAnonymous) this.#doubt(DELAYED);
    else {
      this.#doubtful = 0;
      this.reason = null;
      this.#attempts.reset();
    }
    return isLate;
  }

  #doubt(refusal: Refusal): void {
    if ((this.#doubtful += 1) >= IN_A_ROW) this.#pause(refusal);
  }

  #pause(refusal: Refusal): void {
    this.reason = refusal.error;
    this.#attempts.refused(REQUEST, { ...refusal, skips: SKIPPED_WAITS }, performance.now());
  }
}
