import type { MissingDataPolicy } from '#lib/model/alerts/rule-annotations.ts';
import type { Ms } from '#lib/model/time.ts';

import { advanceCourse, resumedCourse } from './flapping.ts';
import type { Course } from './flapping.ts';

const RESOLVED_KEPT_MS = 15 * 60_000;

/** After this time without data, a series counts as removed. */
export const MISSING_KEPT_MS = 24 * 3_600_000;

/** How long a condition must hold before an alert fires, and how long the alert outlasts the condition. */
export interface Holds {
  readonly forMs: Ms;
  readonly keepFiringForMs: Ms;
}

/** The part of an alert's state that depends only on time. */
export interface Holding {
  readonly state: 'pending' | 'firing' | 'resolved';
  /** When the expression started to hold, without interruption since then. */
  readonly activeAt: Ms;
  readonly firedAt: Ms | null;
  readonly resolvedAt: Ms | null;
  /** When the expression stopped holding, if only `keep_firing_for` keeps the alert firing. */
  readonly keptSince: Ms | null;
  /** Why and since when the alert is active although its expression doesn't hold. */
  readonly held?:
    | { readonly by: 'resolve-condition' | 'no-data' | 'worse' | 'flapping'; readonly since: Ms }
    | undefined;
}

const begin = (at: Ms): Holding => ({
  state: 'pending',
  activeAt: at,
  firedAt: null,
  resolvedAt: null,
  keptSince: null,
});

const holdOn = (before: Holding | null, at: Ms, { forMs }: Pick<Holds, 'forMs'>): Holding => {
  const now = before === null || before.state === 'resolved' ? begin(at) : before;
  // After the clock was set back, `for` starts over. Otherwise the alert would wait until the old time is reached again.
  if (now.state === 'pending' && now.activeAt > at) return holdOn(null, at, { forMs });
  if (now.state === 'pending' && at - now.activeAt >= forMs) return { ...now, state: 'firing', firedAt: at };
  return now.keptSince === null ? now : { ...now, keptSince: null };
};

const letGo = (before: Holding, at: Ms, { keepFiringForMs }: Holds): Holding | null => {
  if (before.state === 'pending') return null;
  if (before.state === 'resolved') return at - (before.resolvedAt ?? at) > RESOLVED_KEPT_MS ? null : before;
  const keptSince = Math.min(before.keptSince ?? at, at);
  if (at - keptSince >= keepFiringForMs)
    return { ...before, state: 'resolved', resolvedAt: at, keptSince: null };
  return before.keptSince === keptSince ? before : { ...before, keptSince };
};

/**
 * Advances an alert by one evaluation, as Prometheus does (Prometheus documentation, "Alerting rules": `for`,
 * `keep_firing_for`). An alert is pending until its condition has held for `for`, then it fires. After the
 * condition ends, it keeps firing for `keep_firing_for`, then it resolves. A pending alert whose condition ends is
 * removed, and a resolved one whose condition holds again starts over.
 * @param before null: not active
 * @param holds whether the condition holds at this evaluation
 * @returns null if there is no alert anymore; `before` itself if nothing changed
 */
const advance = (before: Holding | null, holds: boolean, at: Ms, rule: Holds): Holding | null => {
  if (holds) return holdOn(before, at, rule);
  return before === null ? null : letGo(before, at, rule);
};

/**
 * What an evaluation says about a series: the rule's expression returns it, it is good again, it is `between` the
 * rule's condition and its resolve condition, or it is `missing`. `empty` is for the alert of a rule that has no
 * series at all, which has no time limit. It is `unknown` if this replica lacks the samples, whatever the rule's policy,
 * and `unobserved`, without a time limit, until the observer of its target knows the state again. It is `worse` while a
 * graver fault hides it.
 */
export type Reading =
  | 'holds'
  | 'ended'
  | 'between'
  | 'missing'
  | 'empty'
  | 'unknown'
  | 'unobserved'
  | 'worse';

const LASTING: ReadonlySet<Reading> = new Set(['between', 'unobserved', 'worse']);

/**
 * Advances an alert like `advance`, for a rule that may have a resolve condition and a policy for missing data.
 * @param reading `missing` only if the series has just ended, or its alert is active
 */
export const advanceBy = (
  before: Holding | null,
  reading: Reading,
  at: Ms,
  rule: Holds,
  missingData: MissingDataPolicy,
): Holding | null => {
  if (reading === 'unknown') return advanceBy(before, 'missing', at, rule, 'keep');
  const by = reading === 'between' ? 'resolve-condition' : reading === 'worse' ? reading : 'no-data';
  const held = before?.held?.by === by ? before.held : ({ by, since: at } as const);
  const hold = (holding: Holding): Holding => ({ ...holding, keptSince: null, held });
  if (LASTING.has(reading) && before?.state === 'firing') return hold(before);
  if (reading === 'empty') return hold(holdOn(before, at, rule));
  const isMissing = reading === 'missing' && missingData !== 'resolve';
  if (isMissing && at - held.since < MISSING_KEPT_MS) {
    if (missingData === 'alert') return hold(holdOn(before, at, rule));
    if (before !== null && before.state !== 'resolved') return hold(before);
  }
  // `keep_firing_for` doesn't apply to a series that has been missing for so long.
  const after = advance(before, reading === 'holds', at, isMissing ? { ...rule, keepFiringForMs: 0 } : rule);
  return after?.held === undefined ? after : { ...after, held: undefined };
};

/**
 * Keeps the alert of an outage active between its returns. A pending one fires when it is back after its `for`.
 * @param after what `advanceBy` has made of `before`
 */
export const dampen = (
  known: Course | null,
  before: Holding | null,
  after: Holding | null,
  reading: Reading,
  at: Ms,
  toldAfterMs: Ms,
): { readonly course: Course | null; readonly holding: Holding | null } => {
  const held = before?.held?.by === 'flapping' ? before.held : undefined;
  const isActive = after !== null && after.state !== 'resolved';
  // `keep_firing_for` extends an outage, but must not begin again in the calm after it.
  const isOutage = isActive && !(held !== undefined && reading === 'ended');
  // The alert of a silent node dates from before the evaluation that found it.
  const noticedAfterMs = (known?.since ?? at) - (before?.activeAt ?? at);
  const course = advanceCourse(known ?? (held === undefined ? null : resumedCourse(held.since)), {
    at,
    isOutage,
    hasFired: before?.state === 'firing',
    toldAfterMs: toldAfterMs - noticedAfterMs,
  });
  if (isOutage || before === null || before.state === 'resolved') return { course, holding: after };
  if (course?.calmMs != null)
    return { course, holding: { ...before, keptSince: null, held: held ?? { by: 'flapping', since: at } } };
  const end = held === undefined ? after : letGo(before, at, { forMs: 0, keepFiringForMs: 0 });
  return { course, holding: end && { ...end, held: undefined } };
};
