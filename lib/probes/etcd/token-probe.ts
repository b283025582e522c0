import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import { credentialsOf } from '#lib/consensus/readings/login.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { addressOfUrl } from '#lib/runtime/network/gate/gate.ts';
import { sendThrough } from '#lib/runtime/network/gate/send.ts';

import { credentialWanted } from './auth.ts';
import type { Credential } from './auth.ts';
import { createGatewayProber } from './gateway-probe.ts';
import { refusalByStatus } from '../login-pause.ts';
import type { LoginPauseOptions } from '../login-pause.ts';
import { ENDED_FLIGHT, following, Landing } from '../probe-result.ts';
import type { Flight, Prober, ProberOptions } from '../probe-result.ts';

type HttpTarget = Extract<ProbeTarget, { kind: 'http' }>;

const LOGIN_TIMEOUT_MS: Ms = 5000;
/** Each login costs etcd a password hash and an entry in its log. */
const RETRY_MS: Ms = 5000;

type Login = { readonly token: string } | { readonly error: string; readonly isRejected: boolean };

/** The last login at each member, which its endpoints share. */
const logins = new LRUCache<string, { readonly result: Promise<Login>; token: string | null; retryAt: Ms }>(
  atMost(2000),
);

/** What each endpoint last asked for, by URL. A proxy may protect only some of them. */
const wantedAt = new LRUCache<string, Credential>(atMost(10_000));

const textOf = ({ body }: ProbeAnswer): string => Buffer.from(body ?? []).toString();

const wantedBy = (answer: ProbeAnswer, sent: string | null): Credential | null =>
  (answer.status ?? 0) < 400 ? null : credentialWanted(sent, answer.status, answer.error ?? textOf(answer));

const unanswered = (url: string): string => `${url} hasn’t answered the login yet, which needs a quorum`;

const requestToken = async (target: HttpTarget, url: string, options: ProberOptions): Promise<Login> => {
  const { clock, connector, caller } = options;
  const { username: name, password } = credentialsOf(target.access.authorization ?? '');
  const access = { ...target.access, authorization: null };
  const prober = createGatewayProber(
    { ...target, url, status: [200], body: JSON.stringify({ name, password }), access },
    { ...options, onReset: () => undefined },
  );
  let flight = ENDED_FLIGHT;
  const request = {
    slot: 'login',
    name: url,
    caller,
    run: () =>
      new Promise<ProbeAnswer>((done) => (flight = prober.probe(false, done))).finally(() => prober.close()),
    abort: () => flight.expire(),
    kept: () => (flight.hasReachedServer?.() === false ? null : {}),
  };
  const queue = connector.gate.queue(addressOfUrl(new URL(url)), clock, caller);
  const answer = await sendThrough(queue, request, AbortSignal.timeout(LOGIN_TIMEOUT_MS)).catch(() => null);
  if (answer === null) return { error: unanswered(url), isRejected: false };
  const token = /"token":\s*"([\w.-]+)"/.exec(textOf(answer))?.[1];
  const error = `the login failed: ${answer.error ?? 'its response has no token'}`;
  return token === undefined ? { error, isRejected: wantedBy(answer, null) !== null } : { token };
};

/**
 * Probes etcd with a user and a password. An endpoint gets no credentials until it asks for them. A login needs a
 * quorum, so one that takes long is no silence of the member.
 * @param create creates a prober of the endpoint, which pauses after the given kind of refusals
 */
export const createTokenProber = (
  target: HttpTarget,
  tokenPath: string,
  create: (access: Access, refusals: LoginPauseOptions['refusalIn']) => Prober,
  options: ProberOptions,
): Prober => {
  const { clock, connector } = options;
  const url = new URL(tokenPath, target.url).href;
  const key = JSON.stringify([url, target.access]);
  const proberWith = (authorization: string | null): Prober =>
    create({ ...target.access, authorization }, (answer) =>
      // A token expires, and then only needs a new login.
      wantedBy(answer, authorization) === null ? refusalByStatus(answer) : null,
    );
  const attempts = connector.gate.attempts(addressOfUrl(new URL(url)), target.access);
  let sent: string | null = null;
  let prober = proberWith(sent);
  let isClosed = false;

  const useWantedCredential = (): void => {
    const wanted = wantedAt.get(target.url);
    const token = wanted === 'token' ? (logins.get(key)?.token ?? null) : null;
    const header = wanted === 'password' ? target.access.authorization : token;
    if (header === sent) return;
    sent = header;
    prober.close();
    prober = proberWith(header);
  };
  const logIn = (): Promise<Login> => {
    const last = logins.get(key);
    if (last !== undefined && (last.token === null ? clock.mono() < last.retryAt : last.token !== sent))
      return last.result;
    const standing = attempts.standing(url, clock.mono(), options.caller);
    if (standing !== null) return Promise.resolve({ error: standing.error, isRejected: true });
    const result = requestToken(target, url, options).then((login) => {
      if ('token' in login) attempts.accepted(url);
      else if (login.isRejected) attempts.refused(url, { kind: 'login', error: login.error }, clock.mono());
      const retryAt = 'token' in login || login.isRejected ? 0 : clock.mono() + RETRY_MS;
      logins.set(key, { result, token: 'token' in login ? login.token : null, retryAt });
      return login;
    });
    logins.set(key, { result, token: null, retryAt: Infinity });
    return result;
  };

  return {
    probe: (fresh, done) => {
      useWantedCredential();
      const landing = new Landing(clock, done);
      const land = (answer: ProbeAnswer): void => landing.land(answer.outcome, answer.error, answer);
      // Only a rejection says that the credentials are wrong. Without a token, etcd answers 400.
      const deny = (error: string, isRejected = false): void =>
        landing.land('http-status', error, { status: isRejected ? 401 : 400 });
      let flight: Flight = prober.probe(fresh, (answer) => {
        const wanted = wantedBy(answer, sent);
        if (wanted === null) return land(answer);
        wantedAt.set(target.url, wanted);
        flight = {
          expire: () => deny(unanswered(url)),
          hasReachedServer: () => false,
        };
        void Promise.resolve(wanted === 'token' ? logIn() : null).then((login) => {
          if (landing.hasLanded || isClosed) return;
          if (login !== null && 'error' in login) return deny(login.error, login.isRejected);
          useWantedCredential();
          flight = prober.probe(false, land);
        });
      });
      return following(() => flight);
    },
    close: () => {
      isClosed = true;
      prober.close();
    },
  };
};
