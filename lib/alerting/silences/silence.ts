import { impliedValues } from '#lib/model/alerts/alert-matching.ts';
import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { MAX_REGEX_SIZE, regexSize } from '#lib/model/strings/regex.ts';
import type { Ms } from '#lib/model/time.ts';

import { MatcherError, matchesAll, parseMatchers } from '../notify/matcher.ts';
import type { LabelMatcher } from '../notify/matcher.ts';

/** The nodes that a maintenance has reserved. */
export interface Reservation {
  readonly selection: NodeSelection;
  readonly nodes: readonly string[];
  /** The names and addresses of the hosts that stop as a whole. */
  readonly hosts: readonly string[];
  /** It began although stopping them wasn't known to be safe. */
  readonly isForced: boolean;
  /** Its caller keeps the nodes reserved past the end, by renewing that. */
  readonly isHeld?: boolean | undefined;
  /** Quorate began it, because Kubernetes stops a pod. */
  readonly isAutomatic?: boolean | undefined;
  /** Somebody ended it, or its nodes were back after its end. Otherwise, it overruns from then on. */
  readonly isReleased: boolean;
}

/** Mutes the notifications of all alerts that its matchers select, from `startsAt` until `endsAt`. */
export interface SilenceDraft {
  readonly matchers: readonly LabelMatcher[];
  readonly startsAt: Ms;
  readonly endsAt: Ms;
  readonly createdBy: string;
  readonly comment: string;
  /** Names a planned maintenance, which all pages announce. Not in Alertmanager; absent: it isn't one. */
  readonly title?: string | undefined;
  /** With it, the matchers are only shown: see `maintenance.ts` for what it withholds. */
  readonly reservation?: Reservation | undefined;
}

export interface Silence extends SilenceDraft {
  readonly id: string;
}

export const SILENCE_STATES = ['active', 'pending', 'expired'] as const;
export type SilenceState = (typeof SILENCE_STATES)[number];

/** How long an expired silence is kept (Alertmanager's default for `--data.retention`). */
export const SILENCE_RETENTION_MS = 120 * 3_600_000;

export const silenceState = ({ startsAt, endsAt }: SilenceDraft, at: Ms): SilenceState =>
  at >= endsAt ? 'expired' : at < startsAt ? 'pending' : 'active';

/** As in Alertmanager, `!=` and `!~` never count as matching the empty string. */
const matchesEmpty = (matcher: LabelMatcher): boolean =>
  !matcher.op.startsWith('!') && matchesAll([matcher], {});

/**
 * Parses the matchers of a silence.
 * @throws MatcherError if one is invalid, or if alerts without any of their labels would be silenced
 */
export const silenceMatchers = (texts: readonly string[]): LabelMatcher[] => {
  const size = texts.reduce((sum, text) => sum + text.length + regexSize(text), 0);
  if (size > MAX_REGEX_SIZE) throw new MatcherError('the matchers are too large; shorten them');
  const matchers = texts.flatMap((text) => parseMatchers(text));
  if (matchers.length === 0) throw new MatcherError('at least one matcher is required');
  if (matchers.every(matchesEmpty))
    throw new MatcherError('at least one matcher must not match the empty string');
  return matchers;
};

/** The silence after a user ended it. One that hasn't started yet never does. */
export const endedAt = (silence: SilenceDraft, at: Ms): SilenceDraft => ({
  ...silence,
  startsAt: Math.min(silence.startsAt, at),
  endsAt: Math.min(silence.endsAt, at),
  ...(silence.reservation && { reservation: { ...silence.reservation, isReleased: true } }),
});

/**
 * The silence after the clock was set back by some time. One that has begun keeps what is left of it, instead of beginning
 * again in the future.
 * @returns null if it needs no change
 */
export const setBack = (silence: SilenceDraft, backMs: Ms, at: Ms): SilenceDraft | null => {
  if (silence.startsAt > at + backMs || silence.endsAt <= at) return null;
  return { ...silence, startsAt: silence.startsAt - backMs, endsAt: silence.endsAt - backMs };
};

/** Whether a maintenance is past its end, and its nodes aren't known to be back. */
export const isOverdue = ({ reservation, endsAt }: SilenceDraft, at: Ms): boolean =>
  reservation?.isReleased === false && at >= endsAt;

const secondsOf = (at: Ms): number => Math.floor(at / 1000);

const hasSameMatchers = (a: SilenceDraft, b: SilenceDraft): boolean =>
  a.matchers.length === b.matchers.length &&
  a.matchers.every(({ name, op, value }, i) => {
    const other = b.matchers[i];
    return other?.name === name && other.op === op && other.value === value;
  });

/**
 * Whether an edit leaves the past as it was. Otherwise the silence ends, and a new one replaces it (Alertmanager's
 * `silence` package, `canUpdate`).
 */
export const keepsPast = (before: SilenceDraft, after: SilenceDraft, at: Ms): boolean => {
  if (!hasSameMatchers(before, after)) return false;
  const state = silenceState(before, at);
  if (state === 'active')
    return secondsOf(after.startsAt) === secondsOf(before.startsAt) && after.endsAt >= at;
  return state === 'pending' && after.startsAt >= at;
};

const NONE: readonly string[] = [];

/** Files silences under their first `=` matcher, so that an alert is compared only with those that may select it. */
const indexOf = (silences: readonly Silence[]): ((labels: Labels, context: AlertContext) => Silence[]) => {
  const keyOf = ({ matchers }: Silence) => matchers.find(({ op }) => op === '=');
  const others = silences.filter((silence) => keyOf(silence) === undefined);
  const byLabel = [...Map.groupBy(silences, (silence) => keyOf(silence)?.name)].flatMap(([name, named]) =>
    name === undefined ? [] : [{ name, byValue: Map.groupBy(named, (silence) => keyOf(silence)?.value) }],
  );
  return (labels, context) =>
    others.concat(
      ...byLabel.map(({ name, byValue }) =>
        [...new Set([labelOf(labels, name), ...impliedValues(name, labels, context)])].flatMap(
          (value) => byValue.get(value) ?? [],
        ),
      ),
    );
};

/**
 * Finds the active silences of alerts. Determines the active silences only once between two starts or ends, because
 * thousands of alerts are checked.
 */
export const createSilencer = (silences: readonly Silence[]) => {
  const edges = [...new Set(silences.flatMap(({ startsAt, endsAt }) => [startsAt, endsAt]))].sort(
    (a, b) => a - b,
  );
  let from: Ms = Infinity;
  let until: Ms = -Infinity;
  let current: readonly Silence[] = [];
  let candidatesOf = indexOf(current);
  const active = (at: Ms): readonly Silence[] => {
    if (at >= from && at < until) return current;
    from = edges.findLast((edge) => edge <= at) ?? -Infinity;
    until = edges.find((edge) => edge > at) ?? Infinity;
    current = silences.filter((silence) => silenceState(silence, at) === 'active');
    candidatesOf = indexOf(current);
    return current;
  };
  return {
    /** The same list as before, unless a silence started or ended. */
    active,
    /** The ids of the active silences that select a label set, sorted. */
    silencedBy: (labels: Labels, at: Ms, context: AlertContext = {}): readonly string[] => {
      if (active(at).length === 0) return NONE;
      return candidatesOf(labels, context)
        .filter(({ matchers }) => matchesAll(matchers, labels, context))
        .map(({ id }) => id)
        .sort();
    },
  };
};
