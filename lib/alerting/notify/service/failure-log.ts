import type { Ms } from '#lib/model/time.ts';

import { outcomeOf } from './delivery.ts';
import type { Posted } from './delivery.ts';

const REPEAT_MS: Ms = 300_000;

/** Writes the failures of one integration to Quorate's log. Those that only go on are left out for some minutes. */
export const createFailureLog = () => {
  let last: { readonly status: number | null; readonly at: Ms } | null = null;
  let isOpen = false;
  return {
    /**
     * @param name the receiver and the type of the integration
     * @param attempt 1 for the first of its message
     * @returns whether the attempt is worth an event
     */
    note: (name: string, posted: Posted, attempt: number, now: Ms): boolean => {
      const outcome = outcomeOf(posted);
      if (outcome === 'accepted') {
        if (isOpen) console.info(`notifications to ${name} work again`);
        isOpen = false;
        return true;
      }
      const isNew = outcome === 'rejected' || (outcome === 'failed' && attempt === 1 && !isOpen);
      if (!isNew && last?.status === posted.status && now - last.at < REPEAT_MS) return false;
      console.warn(`notification to ${name} failed, attempt ${attempt}: ${posted.error}`);
      last = { status: posted.status, at: now };
      isOpen = true;
      return true;
    },
  };
};
