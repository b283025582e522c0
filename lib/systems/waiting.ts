import type { Rules, Scope } from '#lib/consensus/readings/rules.ts';
import type { Ms } from '#lib/model/time.ts';

/** Commits are in order, so one that waits this long holds up all others. */
const STALLED_MS: Ms = 4000;

export type WaitingField = 'waiter' | 'waitingSince';

/** Follows a commit that waits. @param json the path of a value that stays the same for as long as it does */
export const waitingRules = (json: string): Rules<WaitingField> => ({
  waiter: { json },
  waitingSince: {
    derive: ({ waiter, observedAt }, before) =>
      waiter == null ? null : Number((waiter === before.waiter ? before.waitingSince : null) ?? observedAt),
  },
});

/** Whether that commit has waited for too long. */
export const isStalled = ({ waitingSince, observedAt }: Scope['fields']): boolean =>
  waitingSince != null && Number(observedAt) - Number(waitingSince) >= STALLED_MS;
