import { Random } from '#bench/harness/random.ts';
import type { Ms } from '#lib/model/time.ts';

import { APART_MS, endOf } from './calendar.ts';
import type { Episode } from './calendar.ts';
import { CHECKS, CLUSTERS } from './company.ts';
import type { Message } from './judge.ts';

/** A monitor that asks each endpoint at an interval, and counts failures and successes in a row. */
interface Poller {
  readonly intervalMs: Ms;
  readonly timeoutMs: Ms;
  readonly failures: number;
  readonly successes: number;
  readonly sendsEnd: boolean;
}

export const POLLERS: Readonly<Record<string, Poller>> = {
  // TwiN/gatus at 08c46354: config/endpoint/endpoint.go, client/config.go, alerting/alert/alert.go, watchdog/alerting.go
  Gatus: { intervalMs: 60_000, timeoutMs: 10_000, failures: 3, successes: 2, sendsEnd: false },
  // louislam/uptime-kuma at 6398a958: src/pages/EditMonitor.vue (`maxretries: 0`), server/model/monitor.js
  'Uptime Kuma': { intervalMs: 60_000, timeoutMs: 48_000, failures: 1, successes: 1, sendsEnd: true },
};

/** What a poller sends for the calendar. A member has one HTTP check, which also fails while its cluster has no quorum. */
export const poll = (poller: Poller, calendar: readonly Episode[], seed: number): Message[] => {
  const { intervalMs, timeoutMs, failures, successes, sendsEnd } = poller;
  const random = new Random(seed);
  const until = Math.max(...calendar.map(endOf)) + APART_MS;
  const endpoints = [
    ...CHECKS.map((check) => ({ ...check, cluster: '' })),
    ...CLUSTERS.flatMap(({ name, members }) => members.map((member) => ({ ...member, cluster: name }))),
  ];
  const messages = endpoints.flatMap(({ name, address, cluster }) => {
    const spans = calendar.flatMap(({ at, faults, subjects, outageMs }) => [
      ...faults
        .filter((fault) => fault.address === address)
        .map(({ effect, afterMs, lengthMs }) => ({
          effect,
          from: at + afterMs,
          to: at + afterMs + lengthMs,
        })),
      ...(subjects.includes(cluster) ? [{ effect: 503 as const, from: at, to: at + outageMs }] : []),
    ]);
    /** The outcome of a request, and when it is known. In its favor, one that waits succeeds as soon as the fault ends. */
    const ask = (at: Ms): readonly [isUp: boolean, knownAt: Ms] => {
      const span = spans.find(({ from, to }) => from <= at && at < to);
      if (span === undefined || span.effect === 'slow') return [true, at];
      if (span.effect === 'dead' || typeof span.effect === 'number') return [false, at];
      return span.effect !== 'lost' && span.to <= at + timeoutMs ? [true, span.to] : [false, at + timeoutMs];
    };
    const sent: Message[] = [];
    let [isFiring, against] = [false, 0];
    for (let at = random.below(intervalMs); at < until; at += intervalMs) {
      const [isUp, knownAt] = ask(at);
      against = isUp === isFiring ? against + 1 : 0;
      if (against < (isFiring ? successes : failures)) continue;
      [isFiring, against] = [!isFiring, 0];
      if (isFiring || sendsEnd) sent.push({ at: knownAt, kind: isFiring ? 'ring' : 'end', text: name });
    }
    return sent;
  });
  return messages.sort((a, b) => a.at - b.at);
};
