import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import { firstRole, LEASE_MS, mayContend, stepRole } from '../role.ts';
import type { RoleInput, RoleState } from '../role.ts';
import type { SharedDatabase } from '../storage/shared-database.ts';
import { processMs } from './permit.ts';
import type { Office } from './terms.ts';

const TROUBLE_MS: Ms = 6000;

/** Runs the state machine of `role.ts` with the lease in the database. @param onStep called after each input */
export const createElection = (id: string, database: SharedDatabase, onStep: () => void) => {
  let state = firstRole(id, processMs());
  let fence: Office['fence'] = null;
  let ledUntil: Ms | null = null;
  let failingSince: Ms | null = null;
  let isYielding = false;
  const step = (input: RoleInput): void => {
    state = stepRole(state, input, processMs());
    onStep();
  };
  return {
    step,
    state: (): RoleState => state,
    office: (): Office => ({ role: state.role, fence: state.role === 'leader' ? fence : null }),
    /** See `Term`. */
    ledUntil: (): Ms | null => ledUntil,
    /** Gives up the lease at the next turn. */
    stepDown: (): void => void (isYielding = true),
    /** Takes or renews the lease if it may. @returns the error of the database; null: none */
    turn: async (): Promise<unknown> => {
      if (isYielding) {
        isYielding = false;
        step({ kind: 'yielded' });
        await database.release();
      }
      const askedAt = processMs();
      try {
        const ageMs =
          state.role === 'leader' && askedAt < state.soleUntil ? null : await database.leaseAgeMs();
        if (ageMs !== null) ledUntil = Date.now() - ageMs;
        fence = mayContend(state, askedAt) ? await database.contend() : null;
        failingSince = null;
        // A database that has just started keeps an expired lease for its holder, who may be dead.
        const isUndecided = state.role === 'interim' && ageMs !== null && ageMs > LEASE_MS;
        if (fence !== null) step({ kind: 'granted', askedAt });
        else step({ kind: isUndecided ? 'unreachable' : 'denied' });
        return null;
      } catch (cause) {
        failingSince ??= processMs();
        step({ kind: 'unreachable' });
        if (processMs() - failingSince >= LEASE_MS / 2)
          reportTrouble({
            kind: 'database',
            subject: database.name,
            reason: messageOf(cause).replace(`${database.name}: `, ''),
            lastsMs: TROUBLE_MS,
          });
        return cause;
      }
    },
  };
};
