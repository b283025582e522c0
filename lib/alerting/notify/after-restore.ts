import type { Ms } from '#lib/model/time.ts';

import type { RoutedAlert } from './routed-alert.ts';

/** After a restore, rules first see the backup's states and samples. Alerts may then begin and end for no reason. */

/** By then, nodes were checked again. */
const SETTLE_MS: Ms = 30_000;
/** By then, rules have ended the alerts whose samples are gone, and other programs have sent theirs again. */
const CONFIRM_MS: Ms = 420_000;

/**
 * Decides which messages wait after a restore.
 * @param restored the ids of the alerts that were stored as firing
 * @param isConfirmed whether such an alert was evaluated since
 */
export const afterRestore = (
  restoredAt: Ms,
  restored: ReadonlySet<string>,
  isConfirmed: (alertId: string) => boolean,
) => {
  const isWithin = (ms: Ms, at: Ms): boolean => at >= restoredAt && at < restoredAt + ms;
  return {
    isSettling: (at: Ms): boolean => isWithin(SETTLE_MS, at),
    /** @param firing the ids of the group's firing alerts. A new one doesn't wait for the others. */
    holds: (firing: () => readonly string[], at: Ms): boolean => {
      if (!isWithin(CONFIRM_MS, at)) return false;
      if (isWithin(SETTLE_MS, at)) return true;
      const ids = firing();
      return ids.every((id) => restored.has(id)) && !ids.every(isConfirmed);
    },
    /** Whether an alert that has ended may only have fired in the backup. */
    isEcho: ({ id, endsAt }: RoutedAlert): boolean =>
      endsAt !== null && isWithin(restored.has(id) ? CONFIRM_MS : SETTLE_MS, endsAt),
  };
};

export type AfterRestore = ReturnType<typeof afterRestore>;
