import type { NewEvent } from '#lib/model/event.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

/** A start that went back further probably has a wrong clock itself, so earlier times are kept as they are. */
export const MAX_BACK_MS: Ms = 4 * DAY_MS;

/** When Quorate last ran before a start, by the clock of that run. */
export const lastAliveOf = ({ at, detail }: NewEvent): Ms =>
  typeof detail.lastAliveAt === 'number' ? detail.lastAliveAt : at;

/** The fields with a past time by our clock. `startedAt` is by the clock of a node. */
const PAST = /^(?:since|at)$|Since$|(?<!^started)At$/;

/**
 * Moves the times that a start has put into the future, or durations would be negative until the former time came again.
 * @returns the value itself if it has none
 */
export const setBack = <Value>(value: Value, at: Ms, backMs: Ms): Value => {
  if (typeof value !== 'object' || value === null) return value;
  // The end of an acknowledgement moves with its start.
  const hasMoved = 'at' in value && typeof value.at === 'number' && value.at > at;
  const moved = (key: string, each: unknown): unknown => {
    if (typeof each !== 'number') return setBack(each, at, backMs);
    if (key === 'until' && hasMoved) return each - backMs;
    return PAST.test(key) && each > at ? Math.min(at, each - backMs) : each;
  };
  const entries = Object.entries(value);
  const next = entries.map(([key, each]) => [key, moved(key, each)] as const);
  if (next.every(([, each], i) => Object.is(each, entries[i]?.[1]))) return value;
  return (Array.isArray(value) ? next.map(([, each]) => each) : Object.fromEntries(next)) as Value; // only numbers differ
};
