import type { Ms } from '#lib/model/time.ts';

import type { Output } from '../output.ts';
import type { Plan } from '../plan.ts';

interface Canary {
  answeredAt: Ms;
  failedAt: Ms;
}

/** How often canaries are probed while only they can tell whether the network works. */
const CANARY_MS = 1000;
const NEVER = Number.NEGATIVE_INFINITY;

/** Probes the canaries when needed, and tells from their responses whether this monitor has a network. */
export const createCanaryCheck = (output: Output) => {
  const canaries = new Map<string, Canary>();
  let probedAt = NEVER;
  return {
    follow: (plan: Plan): void => {
      const keys = plan.probes.filter(({ endpoint }) => endpoint === 'canary').map(({ key }) => key);
      for (const key of canaries.keys()) if (!keys.includes(key)) canaries.delete(key);
      for (const key of keys)
        if (!canaries.has(key)) canaries.set(key, { answeredAt: NEVER, failedAt: NEVER });
    },
    /** Requests a probe of each canary, at most once a second. */
    probe: (at: Ms): void => {
      if (at - probedAt < CANARY_MS) return;
      probedAt = at;
      for (const key of canaries.keys()) output.request(key, 0, true);
    },
    /** Records the result of a canary probe. */
    take: (key: string, answered: boolean, at: Ms): void => {
      const canary = canaries.get(key);
      if (canary !== undefined) canary[answered ? 'answeredAt' : 'failedAt'] = at;
    },
    /** When any canary last responded; -Infinity: never. */
    answeredAt: (): Ms => Math.max(...canaries.values().map(({ answeredAt }) => answeredAt)),
    /**
     * What the canaries have shown since an instant. One that responds is enough; `pending`: one still may.
     * @param trustedFrom a canary that hasn't responded since then is ignored
     */
    result: (since: Ms, trustedFrom: Ms): 'responds' | 'pending' | 'silent' | 'no-canary' => {
      const trusted = [...canaries.values()].filter(({ answeredAt }) => answeredAt >= trustedFrom);
      if (trusted.some(({ answeredAt, failedAt }) => answeredAt >= since && answeredAt > failedAt))
        return 'responds';
      if (trusted.some(({ failedAt }) => failedAt < since)) return 'pending';
      return trusted.length > 0 ? 'silent' : 'no-canary';
    },
  };
};
