import type { Ms } from '#lib/model/time.ts';

import { Problem } from './problem.ts';

/** What all readers without an account may ask for together, by what it costs. Each is a token bucket. */
export const ANONYMOUS_RATES = {
  cached: { perSecond: 2000, burst: 4000, what: 'panels and status pages' },
  computed: { perSecond: 100, burst: 1000, what: 'newly computed responses' },
  rendered: { perSecond: 10, burst: 200, what: 'newly rendered pages' },
} as const;
type Kind = keyof typeof ANONYMOUS_RATES;

const LOG_MS: Ms = 60_000;
let loggedAt = -Infinity;
const buckets = new Map<Kind, { left: number; at: Ms }>();

/** Counts a request of a reader without an account. @throws Problem `too-many-requests` */
export const countAnonymous = (kind: Kind): void => {
  const { perSecond, burst, what } = ANONYMOUS_RATES[kind];
  const at = performance.now();
  const before = buckets.get(kind) ?? { left: burst, at };
  const left = Math.min(burst, before.left + (Math.max(0, at - before.at) * perSecond) / 1000);
  if (left >= 1) return void buckets.set(kind, { left: left - 1, at });
  const limit = `readers without an account get ${perSecond} ${what} a second in all`;
  if (at - loggedAt >= LOG_MS) {
    loggedAt = at;
    console.warn(`Some requests are refused with status 429: ${limit}`);
  }
  throw new Problem('too-many-requests', `${limit}; try again in a moment`);
};
