import type { Access } from '#lib/model/targets/access.ts';
import { needsHandshake } from '#lib/model/targets/certificate.ts';
import { compileCheck } from '#lib/model/targets/http-check.ts';
import type { HttpCheck } from '#lib/model/targets/http-check.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { maskQuery } from '#lib/model/rights/secret.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Prober, ProberOptions } from './probe-result.ts';

export interface TlsPlace {
  readonly host: string;
  readonly port: number;
  readonly access: Access;
  readonly reconnectMs?: Ms | undefined;
}

/** Connects again regularly, and adds the expiry dates of the certificates to each answer. */
export const withHandshakes = (
  prober: Prober,
  { host, port, access, reconnectMs }: TlsPlace,
  { clock, connector }: ProberOptions,
): Prober => {
  let connectedAt = clock.mono();
  let expiries: ProbeAnswer['expiries'];
  return {
    probe: (fresh, done) => {
      const isNew = fresh || needsHandshake(clock.mono() - connectedAt, expiries, clock.wall(), reconnectMs);
      if (isNew) connectedAt = clock.mono();
      return prober.probe(isNew, (answer) => {
        expiries = connector.certificates.of(host, port, access) ?? expiries;
        done({ ...answer, expiries });
      });
    },
    close: () => prober.close(),
  };
};

/** Fails the responses that don't meet the conditions of a heartbeat. */
export const withConditions = (prober: Prober, url: string, check: HttpCheck): Prober => {
  const failureOf = compileCheck(check);
  return {
    probe: (fresh, done) =>
      prober.probe(fresh, (answer) => {
        const failure = answer.body === null ? null : failureOf(answer.body, answer.rttMs ?? 0);
        if (failure === null) return done(answer);
        const error = `${maskQuery(url)} answered ${answer.status}, but ${failure}`;
        done({ ...answer, outcome: 'http-status', error, body: null });
      }),
    close: () => prober.close(),
  };
};

const REFUSALS_BEFORE_PAUSE = 5;
const MAX_PAUSE_MS: Ms = 8000;

/** Redis and MySQL say it in an ordinary reply. */
const isRefusal = ({ status, body }: ProbeAnswer): boolean =>
  status === null
    ? body !== null &&
      /^-NOAUTH |^\{"denial":"Access denied for user /m.test(
        Buffer.from(body.subarray(0, 256)).toString('latin1'),
      )
    : status === 401 || status === 403;

/**
 * Asks less often while a server rejects our credentials, since it may log each attempt. In between, its refusal
 * stands, unless it closes the connection.
 */
export const withBackOff = (create: (options: ProberOptions) => Prober, options: ProberOptions): Prober => {
  const { clock } = options;
  let refusals = 0;
  let pause: { readonly answer: ProbeAnswer; readonly until: Ms } | null = null;
  const prober = create({
    ...options,
    onReset: () => {
      pause = null;
      options.onReset();
    },
  });
  return {
    probe: (fresh, done) => {
      if (pause !== null && clock.mono() < pause.until) {
        done({
          ...pause.answer,
          sentAt: clock.wall(),
          at: clock.wall(),
          monoAt: clock.mono(),
          date: undefined,
        });
        return { expire: () => undefined };
      }
      return prober.probe(fresh, (answer) => {
        refusals = isRefusal(answer) ? refusals + 1 : 0;
        const excess = refusals - REFUSALS_BEFORE_PAUSE;
        pause =
          excess < 0 ? null : { answer, until: clock.mono() + Math.min(MAX_PAUSE_MS, 1000 * 2 ** excess) };
        done(answer);
      });
    },
    close: () => prober.close(),
  };
};
