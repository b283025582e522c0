import { createHash } from 'node:crypto';

import type { Ms } from '#lib/model/time.ts';

/**
 * Targets start in groups at these steps. What a scrape costs is mostly waking up and finding code and data no longer in
 * the CPU's caches, which a group pays once.
 */
const STEP_MS = 100;

/** The offset of a target within its interval: stable across restarts, and spread over targets and monitors. */
export const offsetOf = (url: string, job: string, identity: string, intervalMs: Ms): Ms => {
  const hash = createHash('sha256').update(`${url}\u0000${job}\u0000${identity}`).digest().readUInt32BE(0);
  return Math.floor((hash % intervalMs) / STEP_MS) * STEP_MS;
};

/** The first tick at or after a time. Ticks are at `offset + k·interval` since the wall clock's epoch. */
export const tickAfter = (at: Ms, offsetMs: Ms, intervalMs: Ms): Ms =>
  Math.ceil((at - offsetMs) / intervalMs) * intervalMs + offsetMs;

/**
 * The timestamp to store: the scheduled time if the scrape started close to it, so that timestamps compress to
 * almost nothing.
 * @param isShared replicas scrape the target too, and a store recognizes their copies by equal timestamps
 */
export const stampOf = (scheduled: Ms, started: Ms, intervalMs: Ms, isShared = false): Ms =>
  Math.abs(started - scheduled) <= (isShared ? intervalMs / 2 : Math.min(2, intervalMs / 100))
    ? scheduled
    : started;
