import { setMaxListeners } from 'node:events';

import { faultIn } from '#lib/model/clusters/stated-fault.ts';
import { isUnanswered } from '#lib/model/targets/client-check.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { NotSent } from '#lib/runtime/network/gate/send.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { ClientError, failureOf, LoginRefused } from './client-attempt.ts';
import type { Attempt, ClientRequest } from './client-attempt.ts';
import { Landing } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';
import { ENDED, queueOf, runCheck } from './queued-attempt.ts';

/** When a write also goes to the next member, as a client with several addresses would send it. */
const NEXT_AFTER_MS: Ms = 1000;
/** How long a request may take to say how far it came before its timeout. */
const WIND_UP_MS: Ms = 250;

type Create = (target: ProbeTarget, options: ProberOptions) => Prober;

/** Null: it wasn't sent, because the member was busy with another request of ours. */
type Results = readonly [ClientResult | null, ...(ClientResult | null)[]];

const NO_ANSWER = 'no answer in time';
const REFUSED = { isLoginRefused: true };
const NOT_SENT = 'the check wasn’t sent, because the member hasn’t answered another request yet';

const tryOnce = async (request: ClientRequest, attempt: Attempt): Promise<ClientResult | null> => {
  const { clock, connector, caller, signal } = attempt;
  const { host, port, write, access, fallback } = attempt.target;
  const address = `${host}:${port}`;
  const did = write === null ? 'read' : 'write';
  const name = `the ${did} check of ${caller?.cluster}`;
  // The only check of a server must go on while its login is refused, so it handles that itself.
  const attempts = connector.gate.attempts(address, write === null && fallback === null ? null : access);
  const standing = attempts.standing(name, clock.mono(), caller);
  if (standing !== null)
    return {
      outcome: 'denied',
      did,
      error: withPlace(address, standing.error),
      ...((standing.kind === 'login' || standing.status === 401) && REFUSED),
    };
  let result: ClientResult;
  let kind: Wait = write === null ? 'denied' : 'passing';
  try {
    result = { outcome: 'ok', did, ...(await runCheck(attempt, name, request)) };
  } catch (cause) {
    if (cause instanceof NotSent) return null;
    if (cause instanceof ClientError) kind = cause.wait ?? kind;
    const { outcome, error } = failureOf(cause, signal);
    result = {
      outcome,
      did,
      error: withPlace(address, error),
      ...(cause instanceof LoginRefused && REFUSED),
    };
  }
  const { outcome, error = '' } = result;
  // An expired certificate is reported as an outage, which must end with its renewal.
  const isPaused = outcome === 'denied' && (kind === 'handshake' || faultIn(error) !== 'certificate-expired');
  if (isPaused)
    attempts.refused(name, { kind, error, status: result.isLoginRefused ? 401 : null }, clock.mono());
  // A read that was refused still counts as a connection, but it hasn't logged in.
  else if (outcome === 'ok' || outcome === 'failed')
    attempts.accepted(name, outcome === 'failed' || error !== '');
  return result;
};

const isFinal = (result: ClientResult | null): boolean =>
  result?.outcome === 'ok' || result?.isPartial === true;

/**
 * Tries one address after the other, without waiting long for any.
 * @returns the first final result alone, or else all results in the order of the addresses
 */
const tryEach = async (request: ClientRequest, attempt: Attempt): Promise<Results> => {
  const { target, signal } = attempt;
  const own = tryOnce(request, attempt).then((result): Results => [result]);
  const [next, ...others] = target.others;
  if (next === undefined) return own;
  // An aborted sleep would capture a stack trace for every write.
  const due = Promise.withResolvers<null>();
  const timer = setTimeout(() => due.resolve(null), NEXT_AFTER_MS);
  const early = await Promise.race([own, due.promise]).finally(() => clearTimeout(timer));
  if (signal.aborted || (early !== null && isFinal(early[0]))) return own;
  const place = { host: hostOf(next), port: portOf(next, target.isTls ? 443 : 80) };
  const later = tryEach(request, { ...attempt, target: { ...target, ...place, others, isLeader: false } });
  const quicker = await Promise.race([own, later]);
  if (isFinal(quicker[0])) return quicker;
  const both = await Promise.all([own, later]);
  return both.find(([first]) => isFinal(first)) ?? [...both[0], ...both[1]];
};

const isUnheard = (result: ClientResult | null): boolean =>
  result === null || result.outcome === 'unreachable' || isUnanswered(result);

/** The result that says most about the cluster; by default the first. */
const decisiveOf = (results: Results, { isLeader, seeksLeader }: ClientTarget): ClientResult | null => {
  const [first, ...others] = results.filter((result) => result !== null);
  if (first === undefined) return null;
  const failed = others.find(({ outcome }) => outcome === 'failed');
  // Replicas refuse every write, which says nothing about a primary that only we may be unable to reach.
  if (seeksLeader === true && (failed ?? first).outcome === 'failed' && results.some(isUnheard))
    return [first, ...others].find(isUnheard) ?? null;
  // The first choice wasn't asked, and may well work although another member is gone.
  if (results[0] === null) return first.outcome === 'failed' ? first : (failed ?? null);
  // One member may deny what the others allow. But if the leader denies a write, their failures prove no outage.
  if (first.outcome === 'denied') return isLeader === true ? first : (failed ?? first);
  if (first.outcome !== 'unreachable' || failed !== undefined) return first;
  // A member that is gone says nothing about our credentials.
  return others.find(({ outcome }) => outcome === 'denied') ?? first;
};

/** Sends a member's heartbeat over a new connection. Any response shows that it takes new clients. */
const connectOnce = async (
  target: ProbeTarget,
  create: Create,
  { clock, connector, signal, keepOpen }: Attempt,
): Promise<ClientResult> => {
  const prober = create(target, { clock, connector, onReset: () => undefined });
  const { outcome, error, isRepeated } = await new Promise<ProbeAnswer>((resolve) => {
    const flight = prober.probe(false, resolve);
    keepOpen?.(() =>
      flight.hasReachedServer?.() === false
        ? null
        : { wait: flight.wait?.() ?? 'request', progress: flight.progress?.() },
    );
    signal.addEventListener('abort', () => flight.expire(), { once: true });
  });
  prober.close();
  if (isRepeated === true) return { outcome: 'denied', did: 'connect', error: error ?? outcome };
  if (outcome === 'ok' || outcome === 'http-status') return { outcome: 'ok', did: 'connect' };
  const text = outcome === 'timeout' ? NO_ANSWER : (error ?? outcome);
  return { outcome: outcome === 'tls' ? 'denied' : 'unreachable', did: 'connect', error: text };
};

/**
 * Does what a client of a system does, and answers with a `result`. A check that wasn't sent has none.
 * @param load gets the request; undefined: the system has none
 */
export const createClientProber = (
  target: ClientTarget,
  load: () => Promise<ClientRequest | undefined>,
  create: Create,
  { clock, connector, caller }: ProberOptions,
): Prober => {
  const did = target.write === null ? 'read' : 'write';
  const faultOf = (cause: unknown, signal: AbortSignal): ClientResult => ({
    ...failureOf(cause, signal),
    outcome: 'denied',
    did,
  });
  let loaded: ReturnType<typeof load> | undefined;
  let running: AbortController | null = null;
  /** Undefined: the system has no such request. */
  const ask = async (attempt: Attempt): Promise<ClientResult | null | undefined> => {
    const request = await (loaded ?? load());
    loaded ??= Promise.resolve(request);
    return request && decisiveOf(await tryEach(request, attempt), target);
  };
  const check = async (attempt: Attempt): Promise<ClientResult | null> => {
    const { fallback } = target;
    const result = await ask(attempt);
    if (result !== undefined && result?.outcome !== 'denied') return result;
    if (fallback === null)
      return result ?? { outcome: 'denied', did, error: `${target.system} has no such check` };
    const connected = await runCheck(attempt, 'a new connection', (own) =>
      connectOnce(fallback, create, own),
    ).catch((cause: unknown): ClientResult | null => {
      if (cause instanceof NotSent) return null;
      if (cause instanceof ClientError) return { outcome: 'unreachable', did: 'connect', error: NO_ANSWER };
      throw cause;
    });
    return (
      connected && { error: result?.error, ...(result?.isLoginRefused === true && REFUSED), ...connected }
    );
  };
  return {
    probe: (fresh, done) => {
      // The leader has changed, so an overdue check may be waiting for the former one.
      if (fresh) queueOf({ target, clock, connector, caller }).release('client');
      const stop = new AbortController();
      setMaxListeners(0, stop.signal);
      running = stop;
      const landing = new Landing(clock, done);
      const land = (result: ClientResult | null): void => {
        stop.abort(ENDED);
        if (result === null) return landing.land('timeout', NOT_SENT);
        // Only a success proves that our own network works.
        const isOk = result.outcome === 'ok';
        landing.land(isOk ? 'ok' : 'unreachable', isOk ? null : (result.error ?? result.outcome), { result });
      };
      check({ target, clock, connector, caller, signal: stop.signal }).then(land, (cause: unknown) =>
        land(faultOf(cause, stop.signal)),
      );
      return {
        expire: () => {
          stop.abort(ENDED);
          setTimeout(() => land({ outcome: 'failed', did, error: NO_ANSWER }), WIND_UP_MS).unref();
        },
      };
    },
    close: () => running?.abort(),
  };
};
