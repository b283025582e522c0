import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { NodePlan } from '../plan.ts';

/** When a check is repeated outside its interval. No target gets more requests than the default interval would send. */

/** A refusal is confirmed after this time. */
export const CONFIRM_MS: Ms = 250;
const PACE_MS: Ms = 1000;
/** A deploy is over within this time. */
const BRIEF_MS: Ms = 20_000;
/** After that, the pause is this share of the outage, so that its length is known as precisely. */
const BACK_OFF = 0.05;
const MAX_PAUSE_MS: Ms = 10_000;
const LASTING_MS: Ms = 3_600_000;
const LASTING_PAUSE_MS: Ms = 30_000;
/** Servers count these against a client, or ask it to slow down. */
const TURNED_AWAY: ReadonlySet<number | null> = new Set([401, 403, 407, 429]);
const TURNED_AWAY_MS: Ms = 2500;
/** A node is up again after heartbeats over this time. */
const RECOVERY_MS: Ms = 5000;
/** For this long after an outage, a check is repeated often enough to see a crash loop. */
export const WATCHED_MS: Ms = 180_000;
const WATCH_PACE_MS: Ms = 5000;

/** Whether a node is a check whose interval is too long to follow an outage. */
export const isRare = ({ isCheck, etaMs }: NodePlan): boolean => isCheck === true && etaMs > PACE_MS;

/**
 * When a check that has just failed is repeated; Infinity: at its interval.
 * @param failingMs since its first failure
 */
export const repeatAfterMs = ({ status, outcome, rttMs }: ProbeAnswer, failingMs: Ms, tolerateMs: Ms): Ms => {
  if (TURNED_AWAY.has(status)) return failingMs < BRIEF_MS + tolerateMs ? TURNED_AWAY_MS : Infinity;
  const tookMs = outcome === 'timeout' ? PACE_MS : Math.floor(rttMs ?? 0);
  if (failingMs < BRIEF_MS) return Math.max(CONFIRM_MS, PACE_MS - tookMs);
  // A server that takes long to fail gets as long to rest.
  return Math.max(
    tookMs,
    failingMs < LASTING_MS ? Math.min(MAX_PAUSE_MS, BACK_OFF * failingMs) : LASTING_PAUSE_MS,
  );
};

/**
 * When a check that has just succeeded is repeated; Infinity: at its interval.
 * @param backMs since the end of its last outage
 */
export const recheckAfterMs = (backMs: Ms): Ms =>
  backMs < RECOVERY_MS ? PACE_MS : backMs < WATCHED_MS ? WATCH_PACE_MS : Infinity;
