import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { MissingDataPolicy } from '#lib/model/alerts/rule-annotations.ts';
import type { Ms } from '#lib/model/time.ts';
import type { MatrixSeries } from '#lib/query/promql/value.ts';
import type { Task } from '#lib/model/task.ts';

import { advanceBy, MISSING_KEPT_MS } from './holding.ts';
import type { Holding, Holds, Reading } from './holding.ts';
import { overlay, withoutName } from './labelset.ts';

export interface BandSegment {
  readonly from: Ms;
  readonly to: Ms;
  readonly state: 'pending' | 'firing';
}

/** The times in which an alert would have been pending and firing. */
export interface Band {
  readonly labels: Labels;
  readonly segments: readonly BandSegment[];
}

export interface Backtest {
  /** Alerts that were ever active, in the order of their series. */
  readonly bands: readonly Band[];
  /** Those that are still pending or firing after the last evaluation. */
  readonly active: ReadonlySet<Band>;
  /** How many times an alert started to fire. */
  readonly fired: number;
}

/** The evaluation times of a rule: `from`, and every step up to `to`. */
export interface Steps {
  readonly from: Ms;
  readonly to: Ms;
  readonly stepMs: Ms;
}

/** The range results of a rule's `Conditions`. */
export interface ObservedRange {
  readonly missingData: MissingDataPolicy;
  readonly present: readonly MatrixSeries[];
  /** Null: the rule has no resolve condition. */
  readonly resolving: readonly MatrixSeries[] | null;
}

const shownState = (holding: Holding | null): BandSegment['state'] | null =>
  holding === null || holding.state === 'resolved' ? null : holding.state;

interface Change {
  readonly at: Ms;
  readonly state: BandSegment['state'] | null;
}

/**
 * Steps one alert through all evaluations.
 * @param holds the times at which its condition holds, oldest first
 */
const changesOf = (holds: readonly Ms[], { from, to, stepMs }: Steps, rule: Holds): Change[] => {
  const changes: Change[] = [];
  let holding: Holding | null = null;
  let next = 0;
  for (let at = from; at <= to; at += stepMs) {
    const isHeld = holds[next] === at;
    if (isHeld) next += 1;
    holding = advanceBy(holding, isHeld ? 'holds' : 'ended', at, rule, 'resolve');
    const state = shownState(holding);
    if (state !== (changes.at(-1)?.state ?? null)) changes.push({ at, state });
    // Nothing changes until the condition holds again, so skip the steps in between.
    if (state === null) at = Math.max(at, (holds[next] ?? to + stepMs) - stepMs);
  }
  return changes;
};

/** Steps one alert of a rule with `Conditions` through all evaluations. */
const observedChangesOf = (
  read: (at: Ms, isActive: boolean) => Reading,
  { from, to, stepMs }: Steps,
  rule: Holds,
  missingData: MissingDataPolicy,
): Change[] => {
  const changes: Change[] = [];
  let holding: Holding | null = null;
  for (let at = from; at <= to; at += stepMs) {
    holding = advanceBy(holding, read(at, shownState(holding) !== null), at, rule, missingData);
    const state = shownState(holding);
    if (state !== (changes.at(-1)?.state ?? null)) changes.push({ at, state });
  }
  return changes;
};

type History = readonly [labels: Labels, changes: readonly Change[]];

function* plainHistories(
  series: readonly MatrixSeries[],
  steps: Steps,
  rule: Holds,
  labels: Labels,
): Task<History[]> {
  const histories: History[] = [];
  for (const { labels: shown, holds } of (yield* joinAlike(series, labels)).values()) {
    histories.push([shown, changesOf(holds, steps, rule)]);
    yield;
  }
  return histories;
}

function* observedHistories(
  series: readonly MatrixSeries[],
  steps: Steps,
  rule: Holds,
  labels: Labels,
  { missingData, present, resolving }: ObservedRange,
): Task<History[]> {
  const holding = yield* joinAlike(series, labels);
  const withData = yield* joinAlike(present, labels);
  const resolved = resolving === null ? null : yield* joinAlike(resolving, labels);
  const histories: History[] = [];
  const whole = overlay({}, labels);
  const wholeKey = labelsKey(whole);
  const anyData = new Set<Ms>();
  for (const [key, { labels: shown, holds: times }] of withData) {
    const [holds, has, resolves] = [
      new Set(holding.get(key)?.holds),
      new Set(times),
      new Set(resolved?.get(key)?.holds),
    ];
    const read = (at: Ms, isActive: boolean): Reading => {
      if (holds.has(at)) return 'holds';
      if (has.has(at)) return resolved === null || resolves.has(at) ? 'ended' : 'between';
      if (key === wholeKey && missingData === 'alert') return 'empty';
      return isActive || has.has(at - steps.stepMs) ? 'missing' : 'ended';
    };
    histories.push([shown, observedChangesOf(read, steps, rule, missingData)]);
    for (const at of times) anyData.add(at);
    yield;
  }
  if (missingData !== 'alert' || withData.has(wholeKey)) return histories;
  // The alert for the whole rule, while there is no series that could be missing.
  let lastDataAt = -Infinity;
  const read = (at: Ms): Reading => {
    if (anyData.has(at)) lastDataAt = at;
    return at - lastDataAt > MISSING_KEPT_MS + steps.stepMs ? 'empty' : 'ended';
  };
  return [...histories, [whole, observedChangesOf(read, steps, rule, missingData)]];
}

const segmentsOf = (changes: readonly Change[], to: Ms): BandSegment[] =>
  changes.flatMap(({ at, state }, index) =>
    state === null ? [] : [{ from: at, to: changes[index + 1]?.at ?? to, state }],
  );

/**
 * Simulates a rule over a time range, as a cooperative task: steps the range result of its expression through the
 * alert states.
 * @param series the range result; the condition holds wherever there is a point
 * @param labels the rule's own labels; templates in them are not expanded
 * @param observed null: the rule has neither a resolve condition nor a policy for missing data
 */
export function* backtest(
  series: readonly MatrixSeries[],
  steps: Steps,
  rule: Holds,
  labels: Labels = {},
  observed: ObservedRange | null = null,
): Task<Backtest> {
  const bands: Band[] = [];
  const active = new Set<Band>();
  let fired = 0;
  const histories = yield* observed === null
    ? plainHistories(series, steps, rule, labels)
    : observedHistories(series, steps, rule, labels, observed);
  for (const [shown, changes] of histories) {
    const band = { labels: shown, segments: segmentsOf(changes, steps.to) };
    fired += band.segments.filter(({ state }) => state === 'firing').length;
    if (band.segments.length > 0) bands.push(band);
    if ((changes.at(-1)?.state ?? null) !== null) active.add(band);
    yield;
  }
  return { bands, active, fired };
}

interface Condition {
  readonly labels: Labels;
  /** The times at which it holds, oldest first. */
  readonly holds: readonly Ms[];
}

/** Series that differ only in their metric name are one alert. */
function* joinAlike(series: readonly MatrixSeries[], labels: Labels): Task<ReadonlyMap<string, Condition>> {
  const joined = new Map<string, Condition>();
  for (const one of series) {
    const shown = overlay(withoutName(one.labels), labels);
    const key = labelsKey(shown);
    const known = joined.get(key)?.holds ?? [];
    const own = Array.from(one.points, ({ at }) => at);
    const holds = known.length === 0 ? own : [...known, ...own].sort((a, b) => a - b);
    joined.set(key, { labels: shown, holds });
    yield;
  }
  return joined;
}
