import type { Ms } from '#lib/model/time.ts';

/**
 * Decides when outages that keep coming back are one outage. Each scores points, like the penalty of route flap damping
 * (RFC 2439). Four deploys in a row stay below the limit. Three outages that each notify, or that follow each other
 * within seconds, reach it, and so do five of any length.
 */

const WINDOW_MS: Ms = 600_000;
const LIMIT = 5;
/** An outage that begins this soon after the last one scores a point more: clients have hardly been served in between. */
const RELAPSE_MS: Ms = 10_000;
/** An alert that is pending for a shorter time, as in an election, scores nothing. */
const MIN_PENDING_MS: Ms = 2000;
/** It is over after twice the longest time between its outages, within these bounds. */
const MIN_CALM_MS: Ms = 120_000;
const MAX_CALM_MS: Ms = 300_000;

interface Outage {
  readonly from: Ms;
  readonly to: Ms;
  readonly points: number;
}

/** The recent outages of one alert. */
export interface Course {
  readonly outages: readonly Outage[];
  /** When the present one began; null: there is none. */
  readonly since: Ms | null;
  /** For how long it must be calm; null: it isn't flapping. */
  readonly calmMs: Ms | null;
}

/** What an evaluation has found. */
export interface Step {
  readonly at: Ms;
  readonly isOutage: boolean;
  readonly hasFired: boolean;
  /** An outage of this length whose alert has fired has notified, and scores a point more. */
  readonly toldAfterMs: Ms;
}

/** For an alert that was flapping before a restart, which has lost its outages. */
export const resumedCourse = (calmSince: Ms): Course => ({
  outages: [{ from: calmSince, to: calmSince, points: 0 }],
  since: null,
  calmMs: MIN_CALM_MS,
});

const ended = (course: Course, from: Ms, { at, hasFired, toldAfterMs }: Step): Course => {
  const earlier = course.outages.filter(({ to }) => at - to < WINDOW_MS).slice(-LIMIT);
  if (course.calmMs === null && !hasFired && at - from < MIN_PENDING_MS) return { ...course, since: null };
  const isTold = hasFired && at - from >= toldAfterMs;
  const isRelapse = from - (earlier.at(-1)?.to ?? -Infinity) < RELAPSE_MS;
  const outages = [...earlier, { from, to: at, points: isTold || isRelapse ? 2 : 1 }];
  const isFlapping = course.calmMs !== null || outages.reduce((sum, { points }) => sum + points, 0) >= LIMIT;
  const gapsMs = outages.slice(1).map((each, i) => each.from - (outages[i]?.to ?? 0));
  const calmMs = Math.min(MAX_CALM_MS, Math.max(MIN_CALM_MS, 2 * Math.max(0, ...gapsMs)));
  return { outages, since: null, calmMs: isFlapping ? calmMs : null };
};

/** Advances a course by one evaluation. Null: there is nothing to remember. */
export const advanceCourse = (before: Course | null, step: Step): Course | null => {
  const { at, isOutage } = step;
  if (isOutage) return before?.since != null ? before : { outages: [], calmMs: null, ...before, since: at };
  if (before === null) return null;
  const course = before.since === null ? before : ended(before, before.since, step);
  const calmForMs = at - (course.outages.at(-1)?.to ?? -Infinity);
  // Negative: the clock was set back.
  return calmForMs < 0 || calmForMs >= (course.calmMs ?? WINDOW_MS) ? null : course;
};
