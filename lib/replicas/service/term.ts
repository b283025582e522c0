import type { Ms } from '#lib/model/time.ts';
import type { Fence } from '#lib/storage/postgres/fence.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

import type { Role } from '../role.ts';
import type { Permit } from './permit.ts';

/** What the database may lack of a term that has ended. */
export interface Leftovers {
  /** The alerts, notifications, pings, silences and acknowledgements that it couldn't store. */
  readonly unstored: StateChange;
  /** All that it couldn't store, and its last stored changes, which a failover of the database may have lost. */
  readonly recent: StateChange;
}

/** The time in which a replica has one role and one fence. Its threads start again for each, so nothing in their memory is from another. */
export interface Term {
  readonly role: Role;
  /** Null unless it is the leader. */
  readonly fence: Fence | null;
  readonly permit: Permit;
  /** Until when a leader is known to have stored what it received, by our wall clock; null: unknown. */
  readonly ledUntil: Ms | null;
  /** A leader stores the first of these that the database accepts, before it reads anything. */
  readonly replay: readonly StateChange[];
}
