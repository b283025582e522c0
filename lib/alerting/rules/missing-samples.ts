import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { chainOf } from '#lib/query/promql/ast.ts';
import type { DurationExpr, Expr, VectorSelector } from '#lib/query/promql/ast.ts';
import { durationMs } from '#lib/query/promql/duration.ts';
import { parsePromql, printExpr } from '#lib/query/promql/promql.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';

import type { Alert, Rule } from './rule.ts';

/**
 * When an expression no longer returns an alert, this tells a condition that has ended from samples that Quorate lacks
 * because it didn't run. A replica may also lack them because they were pushed to another, or it can't scrape them.
 */

/** What is known about the alerts that go on after a start, a pause or a takeover. */
export interface Inheritance {
  /** When that was. */
  readonly since: Ms;
  /** Whether the samples before may be others than those that the alerts came from. */
  readonly isReplica: boolean;
  /** Whether missing samples may be our own fault, so that they don't end an alert. */
  readonly isInDoubt: (alert: Alert, at: Ms) => boolean;
  /** Whether an alert was active then. */
  readonly isInherited: (alert: Alert) => boolean;
  /** Whether its expression hasn't returned it since. */
  readonly isUnconfirmed: (alert: Alert) => boolean;
  /** Whether it may come from a rule or target that only another replica has. Absent: no. */
  readonly isForeign?: (alert: Alert) => boolean;
  /** The expressions of the rules that record a metric. */
  readonly sourcesOf: (metric: string) => readonly string[];
}

/** Series that an expression reads, and how far back. */
export interface Need {
  readonly selector: VectorSelector;
  readonly backMs: Ms;
  /** The alert may not depend on them, as on one side of `or`. */
  readonly isOptional: boolean;
  /** It is read through a recording rule. Absent: false. */
  readonly isSource?: boolean;
}

type Evidence = 'none' | 'lacking' | 'enough';

const LOOKBACK_MS: Ms = 300_000;
/** By then, Quorate has written every series of its own that still exists. */
const OWN_SERIES_MS: Ms = 30_000;

const lengthOf = (duration: DurationExpr | null): Ms =>
  duration === null ? 0 : Math.max(0, durationMs(duration, { stepMs: 0, rangeMs: 0 }));

/** Leaves out series whose absence can't end an alert. */
const needsOf = (expr: Expr, backMs: Ms, isOptional: boolean): Need[] => {
  switch (expr.kind) {
    case 'selector':
      return [
        {
          selector: { ...expr, offset: null, at: null, extended: null },
          backMs: backMs + lengthOf(expr.offset),
          isOptional,
        },
      ];
    case 'matrix':
      return needsOf(expr.selector, backMs + lengthOf(expr.range), isOptional);
    case 'subquery':
      return needsOf(expr.expr, backMs + lengthOf(expr.range) + lengthOf(expr.offset), isOptional);
    case 'call':
      return expr.name.startsWith('absent')
        ? []
        : expr.args.flatMap((each) => needsOf(each, backMs, isOptional));
    case 'binary': {
      const { first, operations } = chainOf(expr);
      const operands = [first, ...operations.flatMap(({ op, right }) => (op === 'unless' ? [] : right))];
      const hasChoice = isOptional || operations.some(({ op }) => op === 'or');
      return operands.flatMap((each) => needsOf(each, backMs, hasChoice));
    }
    default:
      return 'expr' in expr ? needsOf(expr.expr, backMs, isOptional) : [];
  }
};

/** A recorded series is only as complete as those that it was computed from. */
export const allNeedsOf = (expr: string, sourcesOf: Inheritance['sourcesOf']): Need[] => {
  const needs = needsOf(parsePromql(expr), 0, false);
  const followed = new Set<string>();
  for (const {
    selector: { name },
    backMs,
  } of needs) {
    if (followed.has(name)) continue;
    followed.add(name);
    for (const source of sourcesOf(name))
      for (const need of needsOf(parsePromql(source), backMs, true)) needs.push({ ...need, isSource: true });
  }
  return needs;
};

/** The labels that an alert has from its series. */
export const seriesLabelsOf = ({ labels }: Alert, rule: Rule): Labels =>
  Object.fromEntries(
    Object.entries(labels).filter(([name]) => name !== 'alertname' && !Object.hasOwn(rule.labels, name)),
  );

/** Finds the samples that agree with labels in all names that both have. */
export const indexOf = (samples: readonly VectorSample[]): ((labels: Labels) => readonly VectorSample[]) => {
  const known = new Set(samples.flatMap(({ labels }) => Object.keys(labels)));
  const indexes = new Map<string, Map<string, VectorSample[]>>();
  return (wanted) => {
    const names = Object.keys(wanted).filter((name) => known.has(name));
    const keyOf = (labels: Labels): string => JSON.stringify(names.map((name) => labels[name]));
    const index = indexes.get(names.join()) ?? Map.groupBy(samples, ({ labels }) => keyOf(labels));
    indexes.set(names.join(), index);
    return index.get(keyOf(wanted)) ?? [];
  };
};

/** Judges the alerts of one evaluation of a rule. They share their queries. */
export class SampleCheck {
  readonly #rule: Rule;
  readonly #at: Ms;
  readonly #query: (expr: string, at: Ms) => Task<readonly VectorSample[]>;
  readonly #inheritance: Inheritance;
  readonly #results = new Map<string, ReturnType<typeof indexOf>>();
  #needs: readonly Need[] | null = null;

  constructor(
    rule: Rule,
    at: Ms,
    query: (expr: string, at: Ms) => Task<readonly VectorSample[]>,
    inheritance: Inheritance,
  ) {
    this.#rule = rule;
    this.#at = at;
    this.#query = query;
    this.#inheritance = inheritance;
  }

  /** Whether the samples can't show that the condition of an active alert has ended. */
  *lacksSamples(alert: Alert): Task<boolean> {
    if (!this.#inheritance.isInDoubt(alert, this.#at)) return false;
    if (this.#inheritance.isForeign?.(alert) === true) return true;
    const isUnconfirmed = this.#inheritance.isUnconfirmed(alert);
    if (alert.state === 'pending' && !isUnconfirmed) return false;
    this.#needs ??= allNeedsOf(this.#rule.expr, this.#inheritance.sourcesOf);
    let hasAny = this.#needs.length === 0;
    for (const need of this.#needs) {
      const evidence = yield* this.#evidence(need, alert);
      if (evidence === 'lacking' || (evidence === 'none' && isUnconfirmed && !need.isOptional)) return true;
      hasAny ||= evidence === 'enough';
    }
    return isUnconfirmed && !hasAny;
  }

  *#find(expr: string, at: Ms, labels: Labels): Task<readonly VectorSample[]> {
    const key = `${at} ${expr}`;
    const index = this.#results.get(key) ?? indexOf(yield* this.#query(expr, at));
    this.#results.set(key, index);
    return index(labels);
  }

  /** The series that were written in a time before `to`. */
  #written(selector: string, ms: Ms, to: Ms, labels: Labels): Task<readonly VectorSample[]> {
    return this.#find(`last_over_time(${selector}[${Math.max(1, Math.ceil(ms))}ms])`, to, labels);
  }

  /** Whether the last scrape of a series' target succeeded; null: this replica doesn't scrape it, or hasn't yet. */
  *#isUp({ job, instance }: Labels): Task<boolean | null> {
    if (job === undefined || instance === undefined) return null;
    const fresh = `up == 0 or up and timestamp(up) >= ${this.#inheritance.since / 1000}`;
    const [up] = yield* this.#find(fresh, this.#at, { job, instance });
    return up === undefined ? null : up.value === 1;
  }

  *#evidence({ selector: parsed, backMs }: Need, alert: Alert): Task<Evidence> {
    const [at, selector] = [this.#at, printExpr(parsed)];
    const { since, isInherited, isUnconfirmed } = this.#inheritance;
    const labels = seriesLabelsOf(alert, this.#rule);
    const heldSince = alert.held?.by === 'no-data' ? alert.held.since : null;
    const isSettled = parsed.name.startsWith('quorate_') && at - since >= OWN_SERIES_MS;
    if ((yield* this.#find(selector, at, labels)).length === 0) {
      const known = yield* this.#written(
        selector,
        at - Math.min(at, heldSince ?? at) + LOOKBACK_MS,
        at,
        labels,
      );
      const scrapes: (boolean | null)[] = [];
      for (const series of known.length === 0 ? [alert] : known)
        scrapes.push(yield* this.#isUp(series.labels));
      if (scrapes.every((isUp) => isUp === false)) return 'lacking';
      return isSettled || scrapes.includes(true) ? 'enough' : 'none';
    }
    // A sample from before the takeover may be older than the alert.
    if (
      this.#inheritance.isReplica &&
      isUnconfirmed(alert) &&
      !isSettled &&
      (yield* this.#written(selector, Math.min(at - since, LOOKBACK_MS), at, labels)).length === 0
    )
      return 'lacking';
    const from = at - backMs;
    if (backMs === 0 || (heldSince === null && !(isInherited(alert) && from < since))) return 'enough';
    if ((yield* this.#find(selector, from, labels)).length === 0) return 'lacking';
    // That sample may be the last one before a gap.
    const isAfterGap = from - LOOKBACK_MS >= (heldSince ?? since);
    const startMs = Math.min(backMs / 4, LOOKBACK_MS);
    return isAfterGap || (yield* this.#written(selector, startMs, from + startMs, labels)).length > 0
      ? 'enough'
      : 'lacking';
  }
}
