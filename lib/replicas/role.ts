import type { Ms } from '#lib/model/time.ts';

/** Decides what a replica does, from what the database and the other replicas answer. All times are monotonic. */

/** How long the database keeps a lease that isn't renewed. */
export const LEASE_MS: Ms = 5000;
/** The holder counts from before its request, and leaves a fifth for clocks that run at different speeds. */
const SOLE_MS: Ms = 0.8 * LEASE_MS;
/** How long the answers of the others allow acting without a lease. A replica that was frozen has to ask again. */
const UNSURE_MS: Ms = 3500;

/**
 * - `leader`: its state is in the database, under the fence of its lease.
 * - `interim`: it notifies without the database, from what it last read.
 * - `standby`: it notifies nobody.
 */
export const ROLES = ['leader', 'interim', 'standby'] as const;
export type Role = (typeof ROLES)[number];

/** What a replica says about itself. */
export interface Statement {
  readonly id: string;
  readonly role: Role;
  /** Whether its lease is certain to last. */
  readonly isSole: boolean;
  readonly hasDatabase: boolean;
  /** Whether its threads can't alert. */
  readonly isFaulty: boolean;
}

export interface RoleState {
  readonly id: string;
  readonly role: Role;
  /** Until then, no other replica can have the lease. */
  readonly soleUntil: Ms;
  /** Until then, it may notify. */
  readonly actsUntil: Ms;
  readonly hasDatabase: boolean;
  readonly isFaulty: boolean;
  /** When the database last answered, and when it last didn't. */
  readonly answeredAt: Ms;
  readonly failedAt: Ms;
  /** When another replica last said that it notifies. */
  readonly ledAt: Ms;
}

export type RoleInput =
  | { readonly kind: 'granted'; readonly askedAt: Ms }
  /** The database has answered, and the lease isn't ours. */
  | { readonly kind: 'denied' }
  | { readonly kind: 'unreachable' }
  /** It is about to release the lease, and lets the others go first. */
  | { readonly kind: 'yielded' }
  /** The threads haven't read their state yet. */
  | { readonly kind: 'unloaded' }
  | { readonly kind: 'checked'; readonly isFaulty: boolean }
  /** All others that answered. */
  | { readonly kind: 'peers'; readonly askedAt: Ms; readonly peers: readonly Statement[] };

const NEVER = Number.NEGATIVE_INFINITY;

/** The state of a replica that has just started. */
export const firstRole = (id: string, now: Ms): RoleState => ({
  id,
  role: 'standby',
  soleUntil: NEVER,
  actsUntil: NEVER,
  hasDatabase: false,
  isFaulty: false,
  answeredAt: now,
  failedAt: NEVER,
  ledAt: NEVER,
});

export const statementOf = (
  { id, role, soleUntil, hasDatabase, isFaulty }: RoleState,
  now: Ms,
): Statement => ({
  id,
  role,
  isSole: now < soleUntil,
  hasDatabase,
  isFaulty,
});

/** Sorts replicas by their right to notify. All replicas come to the same order. */
export const byRank = (a: Statement, b: Statement): number =>
  Number(b.isSole) - Number(a.isSole) ||
  ROLES.indexOf(a.role) - ROLES.indexOf(b.role) ||
  Number(a.isFaulty) - Number(b.isFaulty) ||
  (a.id < b.id ? -1 : 1);

/** Whether to ask for the lease. When the database is back, the replica that notified meanwhile goes first: it knows what was sent. */
export const mayContend = ({ role, failedAt, ledAt }: RoleState, now: Ms): boolean =>
  role !== 'standby' || now - Math.min(failedAt, ledAt) >= LEASE_MS;

const standBy = (state: RoleState): RoleState => ({
  ...state,
  role: 'standby',
  soleUntil: NEVER,
  actsUntil: NEVER,
});

const withPeers = (before: RoleState, peers: readonly Statement[], askedAt: Ms): RoleState => {
  const state = peers.some(({ role }) => role !== 'standby') ? { ...before, ledAt: askedAt } : before;
  if (state.hasDatabase) return state;
  const own = statementOf(state, askedAt);
  const isFirst = own.isSole || peers.every((peer) => byRank(own, peer) < 0);
  const actsUntil = Math.max(state.actsUntil, askedAt + UNSURE_MS);
  if (state.role !== 'standby') return isFirst ? { ...state, actsUntil } : standBy(state);
  const isVacant = askedAt - Math.max(state.answeredAt, state.ledAt) >= LEASE_MS;
  return isFirst && isVacant && !peers.some(({ hasDatabase }) => hasDatabase)
    ? { ...state, role: 'interim', actsUntil }
    : state;
};

/** The state after an input. */
export const stepRole = (state: RoleState, input: RoleInput, now: Ms): RoleState => {
  const answered = { ...state, hasDatabase: true, answeredAt: now };
  switch (input.kind) {
    case 'granted': {
      const until = input.askedAt + SOLE_MS;
      return { ...answered, role: 'leader', soleUntil: until, actsUntil: until };
    }
    case 'denied':
      return standBy(answered);
    case 'unreachable':
      return { ...state, hasDatabase: false, failedAt: now };
    case 'yielded':
      return { ...standBy(state), failedAt: now, ledAt: now };
    case 'unloaded':
      return state.role === 'leader' && !state.hasDatabase && now >= state.soleUntil
        ? { ...state, role: 'interim' }
        : state;
    case 'checked':
      return { ...state, isFaulty: input.isFaulty };
    case 'peers':
      return now - input.askedAt < UNSURE_MS ? withPeers(state, input.peers, input.askedAt) : state;
  }
};
