import { LRUCache } from 'lru-cache';

import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';

/** A little under a second, so that a probe with that interval doesn't just miss its turn. */
const SHORTEST_MS: Ms = 900;
const LONGEST_MS: Ms = 900_000;
/** Refusals of a login that has worked, before the pauses grow. A server's own login service may fail for a moment. */
const GLITCH_REFUSALS = 5;

export interface Refusal {
  /**
   * - `login`: the server doesn't accept the credentials.
   * - `handshake`: the login couldn't be finished, which the server counts towards a ban that never expires.
   * - `permission`: it doesn't allow this one request.
   */
  readonly kind: 'login' | 'handshake' | 'permission';
  readonly error: string;
  /** Absent: about 2 s. */
  readonly firstPauseMs?: Ms;
}

/** Refusals in a row. */
interface Run {
  count: number;
  lastAt: Ms;
}

interface Refused {
  readonly refusal: Refusal;
  /** Shared by all requests whose login is refused. */
  readonly run: Run;
}

const pauseOf = ({ refusal: { kind, firstPauseMs = 2 * SHORTEST_MS }, run: { count } }: Refused): Ms =>
  Math.min(kind === 'handshake' ? Infinity : LONGEST_MS, firstPauseMs * 2 ** Math.max(-1, count - 1));

/**
 * How one server has answered the requests with one login. A server may log each refusal, lock the account or ban our
 * address, so the pause doubles with each. Requests that it accepts go on. Times are monotonic.
 */
export class LoginAttempts {
  /** By request: whether others were refused at that time. */
  readonly #accepted = new Map<string, boolean>();
  /** By request, the one that has waited longest first. */
  readonly #refused = new Map<string, Refused>();
  #run: Run = { count: 0, lastAt: -Infinity };
  readonly #onHandshake: () => void;

  /** @param onHandshake is called when a handshake succeeds after one had failed */
  constructor(onHandshake: () => void = () => undefined) {
    this.#onHandshake = onHandshake;
  }

  /** The refusal that stands in place of a request; null: send it now. @param request any text that identifies it */
  standing(request: string, at: Ms): Refusal | null {
    if (this.#refused.size === 0 || this.#accepted.has(request)) return null;
    const [firstRequest, first] = this.#refused.entries().find(([, { run }]) => run === this.#run) ?? [];
    const own = this.#refused.get(request);
    // A new request would be refused like the others, unless the server accepts some.
    const refused = own ?? (this.#accepted.size === 0 ? first : undefined);
    if (refused === undefined) return null;
    // Requests take turns. The one whose turn it is may no longer be sent, so the others don't wait forever.
    const isNext = refused.run !== this.#run || request === firstRequest;
    if (at - refused.run.lastAt < pauseOf(refused) * (isNext ? 1 : 2)) {
      if (own === undefined) this.#refused.set(request, refused);
      return refused.refusal;
    }
    refused.run.lastAt = at;
    return null;
  }

  accepted(request: string): void {
    const before = this.#refused.get(request);
    this.#accepted.set(request, this.#refused.size > 0);
    if (before === undefined) return;
    this.#refused.delete(request);
    // The others may work again, too.
    if (before.run === this.#run) this.retry();
    if (before.refusal.kind === 'handshake') this.#onHandshake();
  }

  refused(request: string, refusal: Refusal, at: Ms): void {
    const before = this.#refused.get(request)?.run;
    const isShared = refusal.kind !== 'permission';
    const own = before === undefined || before === this.#run ? { count: 0, lastAt: at } : before;
    const run = isShared ? this.#run : own;
    const wasException = this.#accepted.get(request);
    const isFirst = this.#refused.values().every((other) => other.run !== run);
    const isNewFault = wasException === true || (wasException === false && isFirst);
    this.#accepted.delete(request);
    run.count = isNewFault && refusal.kind !== 'handshake' ? -GLITCH_REFUSALS : run.count + 1;
    run.lastAt = at;
    this.#refused.delete(request);
    this.#refused.set(request, { refusal, run });
  }

  /** Ends the pauses if handshakes have failed. Those depend on the server, such as on its certificate. */
  retryHandshakes(): void {
    if (this.#refused.values().some(({ refusal }) => refusal.kind === 'handshake')) this.retry();
  }

  /** Ends the pauses, because something has changed. */
  retry(): void {
    this.#refused.clear();
    this.#run = { count: 0, lastAt: -Infinity };
  }
}

/** The login attempts of one thread. */
export interface Logins {
  /** @param address `host:port`, with the host as it is configured */
  at(address: string, access: Access): LoginAttempts;
  /** Ends all pauses, after a change of the configuration. */
  retry(): void;
}

export const createLogins = (): Logins => {
  const byLogin = new LRUCache<string, LoginAttempts>({ max: 50_000 });
  const retryHandshakesAt = (address: string): void =>
    byLogin.forEach((attempts, key) => key.startsWith(`${address} `) && attempts.retryHandshakes());
  return {
    at: (address, { authorization, http, saslMechanism }) => {
      const key = `${address} ${JSON.stringify([authorization, http?.headers, http?.oauth2, saslMechanism])}`;
      const attempts = byLogin.get(key) ?? new LoginAttempts(() => retryHandshakesAt(address));
      byLogin.set(key, attempts);
      return attempts;
    },
    retry: () => byLogin.forEach((attempts) => attempts.retry()),
  };
};

/** Whether requests say who we are. Headers may hold a key. */
export const hasCredentials = ({ authorization, http }: Access): boolean =>
  authorization !== null || http?.oauth2 != null || Object.keys(http?.headers ?? {}).length > 0;

/** What an HTTP status says about our credentials; null: it doesn't refuse them. */
export const refusalBy = (status: number | null, error: string): Refusal | null =>
  status === 401 || status === 403 ? { kind: status === 401 ? 'login' : 'permission', error } : null;

/** The address of a URL, for `at`. */
export const addressOfUrl = ({ hostname, port, protocol }: URL): string =>
  `${hostname.replaceAll(/[[\]]/g, '')}:${port || (protocol === 'https:' ? 443 : 80)}`;
