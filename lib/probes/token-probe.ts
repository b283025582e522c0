import { LRUCache } from 'lru-cache';

import { credentialsOf } from '#lib/consensus/readings/login.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';

import { createHttpProber } from './http-probe.ts';
import { Landing } from './probe-result.ts';
import type { Flight, Prober, ProberOptions } from './probe-result.ts';

type HttpTarget = Extract<ProbeTarget, { kind: 'http' }>;

const LOGIN_TIMEOUT_MS: Ms = 5000;
/** Each login costs etcd a password hash and an entry in its log. */
const RETRY_MS: Ms = 5000;
const REJECTED_MS: Ms = 30_000;

type Login = { readonly token: string } | { readonly error: string; readonly isRejected: boolean };

/** The last login at each member, which its endpoints share. */
const logins = new LRUCache<string, { readonly result: Promise<Login>; token: string | null; retryAt: Ms }>({
  max: 2000,
});

/** 400: there is no token, or it is from before a change of users. */
const isRejected = ({ status }: ProbeAnswer): boolean => status === 400 || status === 401;

const requestToken = (target: HttpTarget, url: string, options: ProberOptions): Promise<Login> =>
  new Promise((resolve) => {
    const { username: name, password } = credentialsOf(target.access.authorization ?? '');
    const access = { ...target.access, authorization: null };
    const prober = createHttpProber(
      { ...target, url, status: [200], body: JSON.stringify({ name, password }), access },
      { ...options, onReset: () => undefined },
    );
    const timer = setTimeout(() => flight.expire(), LOGIN_TIMEOUT_MS).unref();
    const flight = prober.probe(false, (answer) => {
      clearTimeout(timer);
      prober.close();
      const token = /"token":\s*"([\w.-]+)"/.exec(Buffer.from(answer.body ?? []).toString())?.[1];
      const error = `the login failed: ${answer.error ?? 'its response has no token'}`;
      resolve(token === undefined ? { error, isRejected: isRejected(answer) } : { token });
    });
  });

/**
 * Probes etcd with a user and a password, and logs in whenever a request is rejected. Until then they are sent as they are,
 * which a proxy may need. A login needs a quorum, so one that takes long is no silence of the member.
 */
export const createTokenProber = (target: HttpTarget, tokenPath: string, options: ProberOptions): Prober => {
  const { clock } = options;
  const url = new URL(tokenPath, target.url).href;
  const key = JSON.stringify([url, target.access]);
  let token: string | null = null;
  let prober = createHttpProber(target, options);
  let isClosed = false;

  const switchTo = (next: string | null): void => {
    if (next === null || next === token) return;
    token = next;
    prober.close();
    prober = createHttpProber({ ...target, access: { ...target.access, authorization: token } }, options);
  };
  const logIn = (): Promise<Login> => {
    const last = logins.get(key);
    if (last !== undefined && (last.token === null ? clock.mono() < last.retryAt : last.token !== token))
      return last.result;
    const result = requestToken(target, url, options).then((login) => {
      if ('token' in login) logins.set(key, { result, token: login.token, retryAt: 0 });
      else
        logins.set(key, {
          result,
          token: null,
          retryAt: clock.mono() + (login.isRejected ? REJECTED_MS : RETRY_MS),
        });
      return login;
    });
    logins.set(key, { result, token: null, retryAt: Infinity });
    return result;
  };

  return {
    probe: (fresh, done) => {
      switchTo(logins.get(key)?.token ?? null);
      const landing = new Landing(clock, done);
      const land = (answer: ProbeAnswer): void => landing.land(answer.outcome, answer.error, answer);
      const deny = (error: string): void => landing.land('http-status', error, { status: 401 });
      let flight: Flight = prober.probe(fresh, (answer) => {
        if (!isRejected(answer)) return land(answer);
        flight = { expire: () => deny(`${url} hasn’t answered the login yet, which needs a quorum`) };
        void logIn().then((login) => {
          if (landing.hasLanded || isClosed) return;
          if ('error' in login) return deny(login.error);
          switchTo(login.token);
          flight = prober.probe(false, land);
        });
      });
      return { expire: () => flight.expire() };
    },
    close: () => {
      isClosed = true;
      prober.close();
    },
  };
};
