import { setTimeout as sleep } from 'node:timers/promises';

import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Flight, Prober } from '#lib/probes/probe-result.ts';

import type { KafkaReader } from '../requests.ts';

/** How long a heartbeat waits for the active controller. Without one, a broker holds the request until there is one. */
const FORWARD_MS: Ms = 400;
const LEADERLESS_MS: Ms = 2000;
/** Longer than an election. After that, nothing shows that a controller without a broker is alive. */
const UNPROVEN_MS: Ms = 15_000;
const CANDIDATE = { role: 'controller', leaderId: -1 };

/** Nothing shows that a voter is alive. */
export class Unheard extends Error {}

/**
 * Reads the status of a voter through a broker. The function throws `Unheard`, or the error of `ping`.
 * @param ping needs a connection of its own, since a broker answers the requests of each in order
 * @param isOwn whether the broker is the voter's own process
 */
export const createRelayedRead = (
  ask: () => ReturnType<KafkaReader['voter']>,
  ping: () => Promise<unknown>,
  isOwn: boolean,
  { mono }: Clock,
) => {
  let pending: Promise<void> | null = null;
  let last: Awaited<ReturnType<KafkaReader['voter']>> = null;
  let answeredAt = mono();
  return async (): Promise<object> => {
    pending ??= ask()
      .catch(() => null)
      .then((status) => {
        pending = null;
        if (status === null) return;
        last = status;
        answeredAt = mono();
      });
    const forwarded = last === null && !isOwn ? pending : Promise.race([pending, sleep(FORWARD_MS)]);
    await Promise.all([forwarded, ping()]);
    const ageMs = mono() - answeredAt;
    if (last !== null && last !== 'silent' && ageMs < LEADERLESS_MS) return last;
    if (isOwn || (last !== null && last !== 'silent' && ageMs < UNPROVEN_MS)) return CANDIDATE;
    throw new Unheard('brokers know of no active controller that hears it');
  };
};

/** How long a node that we have never reached has for itself. */
const HEAD_START_MS: Ms = 200;
/** How often the way that isn't in use is tried, and how long that may take: a broker needs several logins at first. */
const RETRY_MS = { direct: 30_000, relayed: 5000 } as const;

/**
 * Probes a controller through a broker while no controller answers us itself.
 * @param isNeeded whether that is so
 */
export const withRelay = (
  direct: Prober,
  relayed: Prober,
  isNeeded: () => boolean,
  { mono }: Clock,
): Prober => {
  let way: keyof typeof RETRY_MS | null = null;
  let isClosed = false;
  let trial: { readonly flight: Flight; readonly at: Ms } | null = null;
  /** @returns its answer if it works, and is used from now on */
  const tryOut = async (other: keyof typeof RETRY_MS): Promise<ProbeAnswer | null> => {
    if (isClosed || (trial !== null && mono() - trial.at < RETRY_MS[other])) return null;
    trial?.flight.expire();
    const { promise, resolve } = Promise.withResolvers<ProbeAnswer>();
    trial = { flight: { direct, relayed }[other].probe(true, resolve), at: mono() };
    const answer = await promise;
    if (answer.outcome !== 'ok') return null;
    way = other;
    return answer;
  };
  /** A closed listener mustn't look like a crash, so the node's own failure counts only if the other way fails, too. */
  const tryBoth: Prober['probe'] = (fresh, done) => {
    const own = Promise.withResolvers<ProbeAnswer>();
    const first = Promise.withResolvers<ProbeAnswer>();
    const flight = direct.probe(fresh, (answer) => {
      own.resolve(answer);
      if (answer.outcome !== 'ok') return;
      way = 'direct';
      first.resolve(answer);
    });
    const hasReachedServer = (): boolean => flight.hasReachedServer?.() ?? true;
    // A node that has our request is only slow, and the brokers may be too.
    const headStart = sleep(HEAD_START_MS).then(() => (hasReachedServer() ? own.promise : null));
    void Promise.race([own.promise, headStart])
      .then(() => (way === null ? tryOut('relayed') : null))
      .then((answer) => first.resolve(answer ?? own.promise));
    void first.promise.then(done);
    return {
      expire: () => {
        flight.expire();
        first.resolve(own.promise);
      },
      hasReachedServer,
      progress: () => flight.progress?.(),
    };
  };
  return {
    probe: (fresh, done) => {
      if (!isNeeded()) {
        way = 'direct';
        relayed.close();
      }
      if (way === null) return tryBoth(fresh, done);
      if (way === 'relayed') {
        void tryOut('direct');
        return relayed.probe(fresh, done);
      }
      return direct.probe(fresh, (answer) => {
        if (answer.outcome !== 'ok' && isNeeded()) void tryOut('relayed');
        done(answer);
      });
    },
    close: () => {
      isClosed = true;
      direct.close();
      relayed.close();
    },
  };
};
