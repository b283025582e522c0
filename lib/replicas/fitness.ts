import type { Ms } from '#lib/model/time.ts';

const PATIENCE_MS: Ms = 2000;
const FORGOTTEN_MS: Ms = 900_000;
/** Longer than it takes until a replica notifies without the lease. */
const LEADERLESS_MS: Ms = 15_000;

/**
 * Returns a function that says when a leader that can't alert should yield. Its patience doubles each time: work that
 * stalls every leader must not keep the replicas busy with takeovers.
 */
export const createFaultCheck = () => {
  let since: Ms | null = null;
  let yields: readonly Ms[] = [];
  return (isFaulty: boolean, hasSuccessor: boolean, now: Ms): boolean => {
    since = isFaulty ? (since ?? now) : null;
    yields = yields.filter((at) => now - at < FORGOTTEN_MS);
    if (since === null || !hasSuccessor || now - since < PATIENCE_MS * 2 ** yields.length) return false;
    yields = [...yields, now];
    since = null;
    return true;
  };
};

/**
 * Why a replica fails a check for lack of a leader; null: it doesn't.
 * @param forMs for how long it has neither notified nor reached a replica that does
 * @param isLeaseRenewed a leader lives, so a restart of this replica would repair nothing
 */
export const whyLeaderless = (
  check: 'ready' | 'healthy',
  forMs: Ms,
  isLeaseRenewed: boolean,
): string | null => {
  if (forMs < LEADERLESS_MS) return null;
  if (!isLeaseRenewed) return `no replica has led for ${Math.round(forMs / 1000)} s`;
  return check === 'ready' ? 'this standby can’t reach the leader' : null;
};
