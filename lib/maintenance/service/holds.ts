import { isOverdue } from '#lib/alerting/silences/silence.ts';
import type { Silence } from '#lib/alerting/silences/silence.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

const HOLD_MS: Ms = 120_000;

/**
 * Keeps reservations past their end while their callers renew them. Renewals aren't stored: after a restart or a takeover,
 * each caller gets the whole time again.
 */
export const createHolds = ({ mono, wall }: Clock) => {
  const renewedAt = new Map<string, Ms>();
  return {
    renew: ({ id }: Silence): void => {
      if (renewedAt.has(id)) renewedAt.set(id, mono());
    },
    /** Those of all planned silences that are overdue, but still reserve their nodes. */
    among: (planned: readonly Silence[]): Silence[] => {
      const overdue = planned.filter((each) => each.reservation?.isHeld === true && isOverdue(each, wall()));
      for (const id of renewedAt.keys()) if (overdue.every((each) => each.id !== id)) renewedAt.delete(id);
      for (const { id } of overdue) renewedAt.set(id, renewedAt.get(id) ?? mono());
      return overdue.filter(({ id }) => mono() - (renewedAt.get(id) ?? 0) < HOLD_MS);
    },
  };
};

export type Holds = ReturnType<typeof createHolds>;
