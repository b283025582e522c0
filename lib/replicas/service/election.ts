import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import { firstRole, LEASE_MS, mayContend, stepRole } from '../role.ts';
import type { RoleInput, RoleState } from '../role.ts';
import type { SharedDatabase } from '../storage/shared-database.ts';
import { processMs } from './permit.ts';
import type { Office } from './terms.ts';

const TROUBLE_MS: Ms = 6000;
/** A lease that has the age 0 this often in a row ends in the far future, as after the server's clock was set back. */
const AGELESS_READS = 4;
/** How long a leader goes on without the stored state before it tries to read it again. */
const UNREADABLE_MS: Ms = 20_000;
const MAX_UNREADABLE_MS: Ms = 320_000;
const VACANT =
  'no replica leads, and the lease can’t be taken. A restore may be unfinished, or the server’s clock was set back';

/**
 * Runs the state machine of `role.ts` with the lease in the database.
 * @param onStep called after each input
 * @param now the clock of the permit
 */
export const createElection = (
  id: string,
  database: Pick<SharedDatabase, 'name' | 'leaseAgeMs' | 'contend' | 'release'>,
  onStep: () => void,
  now: () => Ms = processMs,
) => {
  let state = firstRole(id, now());
  let fence: Office['fence'] = null;
  let ledUntil: Ms | null = null;
  let failingSince: Ms | null = null;
  let isYielding = false;
  let agelessReads = 0;
  let isRenewed = false;
  let isVacant = false;
  let unreadable: { readonly fence: Office['fence']; readonly waitMs: Ms; readonly until: Ms } | null = null;
  const isUnreadable = (): boolean =>
    state.role === 'leader' && unreadable?.fence === fence && now() < unreadable.until;
  const step = (input: RoleInput): void => {
    state = stepRole(state, input, now());
    onStep();
  };
  const report = (reason: string, lastsMs: Ms): void =>
    reportTrouble({
      kind: 'database',
      subject: database.name,
      reason: reason.replace(`${database.name}: `, ''),
      lastsMs,
    });
  const fail = (reason: string): void => {
    failingSince ??= now();
    isRenewed = false;
    step({ kind: 'unreachable' });
    if (now() - failingSince >= LEASE_MS / 2) report(reason, TROUBLE_MS);
  };
  const readLease = async (): Promise<void> => {
    const ageMs = await database.leaseAgeMs();
    agelessReads = ageMs === 0 ? agelessReads + 1 : 0;
    isRenewed = ageMs !== null && ageMs <= LEASE_MS && agelessReads < AGELESS_READS;
    if (ageMs !== null && agelessReads < AGELESS_READS) ledUntil = Date.now() - ageMs;
  };
  const ask = async (): Promise<void> => {
    const askedAt = now();
    if (state.role !== 'leader' || askedAt >= state.soleUntil) await readLease();
    const contends = mayContend(state, askedAt);
    const granted = contends ? await database.contend() : null;
    // Another replica may just have been faster.
    if (contends && granted === null && !isRenewed) await readLease();
    // A database that lets nobody lead counts as away, so that one replica notifies without it.
    isVacant = granted === null && !isRenewed && (contends || isVacant);
    if (isVacant) return fail(VACANT);
    fence = granted;
    failingSince = null;
    isRenewed &&= granted === null;
    step(granted === null ? { kind: 'denied' } : { kind: 'granted', askedAt });
  };
  return {
    step,
    state: (): RoleState => (isUnreadable() ? { ...state, soleUntil: Number.NEGATIVE_INFINITY } : state),
    office: (): Office =>
      isUnreadable()
        ? { role: 'interim', fence: null }
        : { role: state.role, fence: state.role === 'leader' ? fence : null },
    /** See `Term`. */
    ledUntil: (): Ms | null => ledUntil,
    /** Whether another replica has renewed the lease lately. */
    isLeaseRenewed: (): boolean => isRenewed,
    /** Gives up the lease at the next turn. */
    stepDown: (): void => void (isYielding = true),
    /** Keeps the lease, but notifies from what was last read for a while: another replica couldn't read the state either. */
    cannotRead: (reason: string): void => {
      if (state.role !== 'leader' || !state.hasDatabase) return;
      // Each attempt restarts the threads, which repeats the messages that couldn't be recorded.
      const waitMs =
        unreadable?.fence === fence ? Math.min(MAX_UNREADABLE_MS, 2 * unreadable.waitMs) : UNREADABLE_MS;
      unreadable = { fence, waitMs, until: now() + waitMs };
      report(`the leader can’t read its state: ${reason}`, waitMs + UNREADABLE_MS);
      onStep();
    },
    /** Takes or renews the lease if it may. @returns the error of the database; null: none */
    turn: async (): Promise<unknown> => {
      if (isYielding) {
        isYielding = false;
        step({ kind: 'yielded' });
        await database.release();
      }
      try {
        await ask();
        return null;
      } catch (cause) {
        fail(messageOf(cause));
        return cause;
      }
    },
  };
};
