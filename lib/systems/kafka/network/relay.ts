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
    await Promise.all([Promise.race([pending, sleep(FORWARD_MS)]), ping()]);
    const ageMs = mono() - answeredAt;
    if (last !== null && last !== 'silent' && ageMs < LEADERLESS_MS) return last;
    if (isOwn || (last !== null && last !== 'silent' && ageMs < UNPROVEN_MS)) return CANDIDATE;
    throw new Unheard('brokers know of no active controller that hears it');
  };
};

/** How long a node that we have never reached has for itself. */
const HEAD_START_MS: Ms = 200;
/** How often the way that isn't in use is tried. */
const RETRY_MS = { direct: 30_000, relayed: 2000 } as const;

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
  let trial: { readonly flight: Flight; readonly at: Ms } | null = null;
  const tryOut = (other: keyof typeof RETRY_MS): void => {
    if (trial !== null && mono() - trial.at < RETRY_MS[other]) return;
    trial?.flight.expire();
    const flight = { direct, relayed }[other].probe(true, ({ outcome }) => {
      if (outcome === 'ok') way = other;
    });
    trial = { flight, at: mono() };
  };
  /** A closed listener mustn't look like a crash, so the node's own failure counts only if the other way fails, too. */
  const tryBoth: Prober['probe'] = (fresh, done) => {
    let own: ProbeAnswer | null = null;
    let second: Flight | null = null;
    let hasSecondFailed = false;
    let hasLanded = false;
    const land = (answer: ProbeAnswer, by: typeof way): void => {
      if (hasLanded) return;
      hasLanded = true;
      way = by;
      clearTimeout(timer);
      done(answer);
    };
    const askBroker = (): void => {
      second ??= relayed.probe(fresh, (answer) => {
        hasSecondFailed = answer.outcome !== 'ok';
        if (!hasSecondFailed) land(answer, 'relayed');
        else if (own !== null) land(own, null);
      });
    };
    const timer = setTimeout(askBroker, HEAD_START_MS);
    const first = direct.probe(fresh, (answer) => {
      own = answer;
      if (answer.outcome === 'ok') land(answer, 'direct');
      else if (hasSecondFailed) land(answer, null);
      else askBroker();
    });
    return {
      expire: () => {
        first.expire();
        second?.expire();
      },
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
        tryOut('direct');
        return relayed.probe(fresh, done);
      }
      return direct.probe(fresh, (answer) => {
        if (answer.outcome !== 'ok' && isNeeded()) tryOut('relayed');
        done(answer);
      });
    },
    close: () => {
      direct.close();
      relayed.close();
    },
  };
};
