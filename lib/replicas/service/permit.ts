import type { Standing } from '#lib/alerting/duty.ts';
import type { Ms } from '#lib/model/time.ts';

import type { RoleState } from '../role.ts';

/** Until when a replica may notify, in memory that its threads share. It runs out by itself, so a freeze ends it, too. */
export type Permit = BigInt64Array;

const [SOLE, ACTS] = [0, 1];

/** A monotonic clock that is the same in all threads. */
export const processMs = (): Ms => Number(process.hrtime.bigint() / 1_000_000n);

/** One that has run out. */
export const newPermit = (): Permit =>
  new BigInt64Array(new SharedArrayBuffer(2 * BigInt64Array.BYTES_PER_ELEMENT));

/** @param times by `processMs`; null ends the permit */
export const setPermit = (permit: Permit, times: Pick<RoleState, 'soleUntil' | 'actsUntil'> | null): void => {
  Atomics.store(permit, SOLE, BigInt(Math.max(0, times?.soleUntil ?? 0)));
  Atomics.store(permit, ACTS, BigInt(Math.max(0, times?.actsUntil ?? 0)));
};

export const standingBy = (permit: Permit): Standing => {
  const now = processMs();
  if (now < Atomics.load(permit, SOLE)) return 'sole';
  return now < Atomics.load(permit, ACTS) ? 'unsure' : 'quiet';
};
