import { LRUCache } from 'lru-cache';

import { atMost } from '#lib/model/at-most.ts';
import { CLIENT_CHECK, CLIENT_REPORT_MS } from '#lib/model/targets/client-check.ts';
import type { ClientReport, ClientResult } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Attempt } from './client-attempt.ts';

/** A check may also have waited in the queue for a third of its timeout. */
const BUDGET_MS: Ms = 0.6 * CLIENT_CHECK.timeoutMs;
const SHORTEST_MS: Ms = 500;
const LONGEST_PAUSE_MS: Ms = 900_000;
/** Checks don't come exactly on time. */
const SLACK_MS: Ms = 1000;

interface Asked {
  readonly at: Ms;
  /** In a row. */
  readonly failures: number;
  readonly report: ClientReport | null;
}

/** By cluster and server. */
const asked = new LRUCache<string, Asked>(atMost(10_000));

/** A busy server is late now and then, and that is when its limits matter. */
const pauseAfter = (failures: number): Ms =>
  Math.min(CLIENT_REPORT_MS * 2 ** Math.max(0, failures - 2), LONGEST_PAUSE_MS);

/**
 * Now and then, asks a server for its limits over the connection of a read that has succeeded. That never fails the read, nor
 * makes it late. A server may log a failure or still work on the request, so repeated failures double the pause.
 * @param beganAt when the read began to connect
 */
export const reportIfDue = async (
  { target: { host, port }, clock, caller }: Pick<Attempt, 'target' | 'clock' | 'caller'>,
  beganAt: Ms,
  ask: (last: ClientReport | null) => Promise<ClientReport>,
): Promise<Pick<ClientResult, 'reported'>> => {
  const key = JSON.stringify([caller?.cluster, host, port]);
  const at = clock.mono();
  const last = asked.get(key) ?? { at: -Infinity, failures: 0, report: null };
  const leftMs = beganAt + BUDGET_MS - at;
  if (at - last.at < pauseAfter(last.failures) - SLACK_MS || leftMs < SHORTEST_MS) return {};
  const late = Promise.withResolvers<null>();
  const timer = setTimeout(() => late.resolve(null), leftMs);
  const reported = await Promise.race([ask(last.report).catch(() => null), late.promise]);
  clearTimeout(timer);
  asked.set(key, {
    at,
    failures: reported === null ? last.failures + 1 : 0,
    report: reported ?? last.report,
  });
  return reported === null ? {} : { reported };
};
