import type { Ms } from '#lib/model/time.ts';

import { waitMs } from './waits.ts';
import type { Wait } from './waits.ts';

/** A server's login service may fail for a moment, so a login that has worked is first repeated quickly. */
const GLITCH = { refusals: 6, waitMs: 900 };
/** How long the others wait for the request whose turn it is, which may no longer be due. */
const TURN_MS: Ms = 60_000;

export interface Refusal {
  readonly kind: Wait;
  readonly error: string;
  /** That of the response, as HTTP has it. */
  readonly status?: number | null;
  /** What the request has thrown, for those who repeat it. */
  readonly cause?: unknown;
  /** How many of the short waits at the beginning to leave out. Absent: none. */
  readonly skips?: number;
}

/** Refusals in a row. */
interface Run {
  /** Negative during the quick repetitions. */
  waits: number;
  lastAt: Ms;
}

interface Refused {
  readonly refusal: Refusal;
  readonly run: Run;
}

const newRun = (): Run => ({ waits: -1, lastAt: -Infinity });

/**
 * Decides when a server gets a request again that it has refused. It may log each refusal, lock the account or ban our
 * address. All these requests have the same login, and go by any name that tells them apart. Times are monotonic.
 */
export class Refusals {
  /** By request: whether others were refused when it last worked. */
  readonly #accepted = new Map<string, boolean>();
  /** By request, the one that has waited longest first. */
  readonly #refused = new Map<string, Refused>();
  /** Those of the accepted requests that have shown that the login works. */
  readonly #loggedIn = new Set<string>();
  readonly #hasWorked = new Set<string>();
  /** Shared by all requests whose login is refused. */
  #ofLogin = newRun();

  /** @returns the refusal that stands in place of a request; null: send it now */
  ask(request: string, at: Ms): { readonly refusal: Refusal; readonly until: Ms } | null {
    if (this.#refused.size === 0 || this.#accepted.has(request)) return null;
    const [next, first] = this.#refused.entries().find(([, { run }]) => run === this.#ofLogin) ?? [];
    // A new request would be refused like the others, unless the server accepts some.
    const refused = this.#refused.get(request) ?? (this.#loggedIn.size === 0 ? first : undefined);
    if (refused === undefined) return null;
    const { refusal, run } = refused;
    const ms = run.waits < 0 ? GLITCH.waitMs : waitMs(refusal.kind, run.waits + (refusal.skips ?? 0));
    // A login may be refused for some requests only, so they take turns. A handshake is the same for all.
    const isOutOfTurn = refusal.kind === 'login' && request !== next;
    const until = run.lastAt + ms + (isOutOfTurn ? Math.min(ms, TURN_MS) : 0);
    if (at < until) {
      this.#refused.set(request, refused);
      return { refusal, until };
    }
    if (run === this.#ofLogin) run.lastAt = at;
    return null;
  }

  /**
   * @param hasFailed it wasn't refused, but may have failed before the server looked at its login
   * @returns the kind of refusal that has ended with this
   */
  accepted(request: string, hasFailed = false): Wait | undefined {
    const before = this.#refused.get(request);
    this.#accepted.set(request, hasFailed ? this.#accepted.get(request) === true : this.#refused.size > 0);
    this.#hasWorked.add(request);
    if (!hasFailed) this.#loggedIn.add(request);
    this.#refused.delete(request);
    // The others may work again, too.
    if (before?.run === this.#ofLogin) this.reset();
    return before?.refusal.kind;
  }

  refused(request: string, given: Refusal, at: Ms): void {
    const isPassing = (given.kind === 'absent' || given.kind === 'denied') && this.#hasWorked.has(request);
    const kind = isPassing ? 'passing' : given.kind;
    const before = this.#refused.get(request);
    const own = before?.refusal.kind === kind ? before.run : newRun();
    const run = kind === 'login' || kind === 'handshake' ? this.#ofLogin : own;
    const wasException = this.#accepted.get(request);
    const isFirst = this.#refused.values().every((other) => other.run !== run);
    const isNewFault = wasException === true || (wasException === false && isFirst);
    this.#accepted.delete(request);
    this.#loggedIn.delete(request);
    if (isNewFault && (kind === 'login' || kind === 'permission')) run.waits = -GLITCH.refusals;
    // A request that joins the others hasn't waited yet.
    else if (isFirst || before?.run === run) run.waits += 1;
    run.lastAt = at;
    this.#refused.delete(request);
    this.#refused.set(request, { refusal: { ...given, kind }, run });
  }

  /** Lets one request through for each wait. If that is refused, the waits go on growing. */
  endWaits(isEnded: (request: string, kind: Wait) => boolean = () => true): void {
    for (const [request, { refusal, run }] of this.#refused)
      if (isEnded(request, refusal.kind)) run.lastAt = -Infinity;
  }

  /** Forgets all refusals. */
  reset(): void {
    this.#refused.clear();
    this.#ofLogin = newRun();
  }
}
