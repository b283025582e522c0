import { LRUCache } from 'lru-cache';

import { CLIENT_CHECK, CLIENT_REPORT_MS } from '#lib/model/targets/client-check.ts';
import type { ClientReport, ClientResult } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Attempt } from './client-attempt.ts';

/** A check may also have waited in the queue for a third of its timeout. */
const BUDGET_MS: Ms = 0.6 * CLIENT_CHECK.timeoutMs;
const SHORTEST_MS: Ms = 500;
const LONGEST_PAUSE_MS: Ms = 900_000;

/** By cluster and server. */
const asked = new LRUCache<string, { readonly at: Ms; readonly pauseMs: Ms }>({ max: 10_000 });

/**
 * Now and then, asks a server for its limits over the connection of a read that has succeeded. That never fails the read, nor
 * makes it late. A server may log a failure or still work on the request, so each one doubles the pause.
 * @param beganAt when the read began to connect
 */
export const reportIfDue = async (
  { target: { host, port }, clock, caller }: Pick<Attempt, 'target' | 'clock' | 'caller'>,
  beganAt: Ms,
  ask: () => Promise<ClientReport>,
): Promise<Pick<ClientResult, 'reported'>> => {
  const key = JSON.stringify([caller?.cluster, host, port]);
  const at = clock.mono();
  const last = asked.get(key) ?? { at: -Infinity, pauseMs: CLIENT_REPORT_MS };
  const leftMs = beganAt + BUDGET_MS - at;
  if (at - last.at < last.pauseMs || leftMs < SHORTEST_MS) return {};
  const late = Promise.withResolvers<null>();
  const timer = setTimeout(() => late.resolve(null), leftMs);
  const reported = await Promise.race([ask().catch(() => null), late.promise]);
  clearTimeout(timer);
  const pauseMs = reported === null ? Math.min(2 * last.pauseMs, LONGEST_PAUSE_MS) : CLIENT_REPORT_MS;
  asked.set(key, { at, pauseMs });
  return reported === null ? {} : { reported };
};
