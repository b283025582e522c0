import { setMaxListeners } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import type { ClientResult } from '#lib/model/targets/client-check.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';
import { withPlace } from '#lib/runtime/network/with-place.ts';

import { failureOf } from './client-attempt.ts';
import type { Attempt, ClientRequest } from './client-attempt.ts';
import { Landing } from './probe-result.ts';
import type { Prober, ProberOptions } from './probe-result.ts';

/** When a write also goes to the next member, as a client with several addresses would send it. */
const NEXT_AFTER_MS: Ms = 1000;
/** A server may log each request that it denies, so the check is repeated only after this time. */
const DENIED_MS = { read: 300_000, write: 30_000 } as const;
/** How long a request may take to say how far it came before its timeout. */
const WIND_UP_MS: Ms = 250;

/** Without a reason, each abort would capture a stack trace. */
const ENDED = new DOMException('the check has ended', 'AbortError');

type Create = (target: ProbeTarget, options: ProberOptions) => Prober;

const tryOnce = async (request: ClientRequest, attempt: Attempt): Promise<ClientResult> => {
  const { host, port, write } = attempt.target;
  const did = write === null ? 'read' : 'write';
  try {
    return { outcome: 'ok', did, ...(await request(attempt)) };
  } catch (cause) {
    const { outcome, error } = failureOf(cause, attempt.signal);
    return { outcome, did, error: withPlace(`${host}:${port}`, error) };
  }
};

const isFinal = ({ outcome, isPartial }: ClientResult): boolean => outcome === 'ok' || isPartial === true;

/** Tries one address after the other, without waiting long for any. Unless one succeeds, the first result counts. */
const tryEach = async (request: ClientRequest, attempt: Attempt): Promise<ClientResult> => {
  const { target, signal } = attempt;
  const own = tryOnce(request, attempt);
  const [next, ...others] = target.others;
  if (next === undefined) return own;
  const early = await Promise.race([own, sleep(NEXT_AFTER_MS, null, { signal }).catch(() => null)]);
  if (signal.aborted || (early !== null && isFinal(early))) return own;
  const place = { host: hostOf(next), port: portOf(next, target.isTls ? 443 : 80) };
  const later = tryEach(request, { ...attempt, target: { ...target, ...place, others } });
  const quicker = await Promise.race([own, later]);
  if (isFinal(quicker)) return quicker;
  const both = await Promise.all([own, later]);
  // A member that is gone says nothing about our credentials.
  return both.find(isFinal) ?? (both[1].outcome === 'denied' ? both[1] : both[0]);
};

/** Sends a member's heartbeat over a new connection. Any response shows that it takes new clients. */
const connectOnce = async (
  target: ProbeTarget,
  create: Create,
  { clock, connector, signal }: Attempt,
): Promise<ClientResult> => {
  const prober = create(target, { clock, connector, onReset: () => undefined });
  const { outcome, error } = await new Promise<ProbeAnswer>((resolve) => {
    const flight = prober.probe(false, resolve);
    signal.addEventListener('abort', () => flight.expire(), { once: true });
  });
  prober.close();
  if (outcome === 'ok' || outcome === 'http-status') return { outcome: 'ok', did: 'connect' };
  const text = outcome === 'timeout' ? 'no answer in time' : (error ?? outcome);
  return { outcome: outcome === 'tls' ? 'denied' : 'unreachable', did: 'connect', error: text };
};

/**
 * Does what a client of a system does, and answers with the `ClientResult` as its body.
 * @param load gets the request; undefined: the system has none
 */
export const createClientProber = (
  target: ClientTarget,
  load: () => Promise<ClientRequest | undefined>,
  create: Create,
  { clock, connector }: ProberOptions,
): Prober => {
  const did = target.write === null ? 'read' : 'write';
  let loaded: ReturnType<typeof load> | undefined;
  let running: AbortController | null = null;
  let denial: { readonly result: ClientResult; readonly until: Ms } | null = null;
  const ask = async (attempt: Attempt): Promise<ClientResult | null> => {
    if (denial !== null && clock.mono() < denial.until) return denial.result;
    const request = await (loaded ?? load());
    loaded ??= Promise.resolve(request);
    const result = request === undefined ? null : await tryEach(request, attempt);
    denial = result?.outcome === 'denied' ? { result, until: clock.mono() + DENIED_MS[did] } : null;
    return result;
  };
  const check = async (attempt: Attempt): Promise<ClientResult> => {
    const result = await ask(attempt);
    if (target.fallback === null || (result !== null && result.outcome !== 'denied'))
      return result ?? { outcome: 'denied', did, error: `${target.system} has no such check` };
    return { error: result?.error, ...(await connectOnce(target.fallback, create, attempt)) };
  };
  return {
    probe: (_fresh, done) => {
      const stop = new AbortController();
      setMaxListeners(0, stop.signal);
      running = stop;
      const landing = new Landing(clock, done);
      const land = (result: ClientResult): void => {
        stop.abort(ENDED);
        // Only a success proves that our own network works.
        const isOk = result.outcome === 'ok';
        landing.land(isOk ? 'ok' : 'unreachable', isOk ? null : (result.error ?? result.outcome), {
          body: Buffer.from(JSON.stringify(result)),
        });
      };
      check({ target, clock, connector, signal: stop.signal }).then(land, (cause: unknown) =>
        land({ ...failureOf(cause, stop.signal), outcome: 'denied', did }),
      );
      return {
        expire: () => {
          stop.abort();
          setTimeout(() => land({ outcome: 'failed', did, error: 'no answer in time' }), WIND_UP_MS).unref();
        },
      };
    },
    close: () => running?.abort(),
  };
};
