import type { FoundSeries } from '#lib/model/series/found-series.ts';
import { SampleColumns } from '#lib/model/series/points.ts';
import type { LookbackSteps, PointColumns } from '#lib/model/series/points.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Sample } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';

import {
  chainOf,
  isComparison,
  type Binary,
  type Call,
  type DurationExpr,
  type Expr,
  type Subquery,
  type TimeShift,
  type VectorSelector,
} from './ast.ts';
import { COMPARE } from './binary.ts';
import { durationMs } from './duration.ts';
import { infoSelector } from './info.ts';
import { MAX_SECONDS } from './literal.ts';
import { counterSelector, startSeconds, startSelector } from './start-timestamps.ts';
import type { EvalOptions, Queryable } from './value.ts';
import type { HeldSeries, Span } from './window.ts';
import { Holding, NUMBERS_PER_SAMPLE, samplesOfHistogram, type Work } from './work.ts';

/** The times at which a query is evaluated. */
export interface QuerySteps {
  readonly from: Ms;
  readonly to: Ms;
  readonly stepMs: Ms;
}

export interface FetchedSeries extends HeldSeries {
  /** The indexes of the points that are stale markers. */
  readonly stale: ReadonlySet<number>;
}

/** What a selector reads for all steps of a query. */
export interface Reach extends Span {
  /** Samples that none of these steps sees aren't needed; null: all are. */
  readonly steps: LookbackSteps | null;
  /** Ranges contain no stale markers. */
  readonly withMarkers: boolean;
}

/** With more, a single series of a subquery would have more samples than any query may hold. */
const MAX_SUBQUERY_STEPS = 50_000_000;

/** Keeps columns as they are. */
const heldOf = (samples: Iterable<Sample>, withMarkers: boolean): SampleColumns => {
  if (samples instanceof SampleColumns && (withMarkers || samples.stale.size === 0)) return samples;
  const columns = new SampleColumns();
  if (samples instanceof SampleColumns) {
    let first = 0;
    for (const end of [...samples.stale, samples.length]) {
      columns.append(samples, first, end);
      first = end + 1;
    }
    return columns;
  }
  for (const { at, value, stale, histogram } of samples)
    if (withMarkers || !stale) columns.push(at, histogram ?? value, stale);
  return columns;
};

/** The memory of a series, counted in samples. */
const sizeOf = (points: PointColumns): number => {
  let size = points.length;
  if (points.histograms.size === 0) return size;
  for (const histogram of points.histograms.values()) size += samplesOfHistogram(histogram);
  return size;
};

/** The time range whose samples a selector reads. Extended ones also read samples outside of their own. */
export const reachOf = ({ extended }: VectorSelector, { from, to }: Span, lookbackMs: Ms): Span => ({
  from: extended === null ? from : from - lookbackMs,
  to: extended === 'smoothed' ? to + lookbackMs : to,
});

/** Finds the samples that an expression needs, and reads them when they are needed. */
export class Selection {
  readonly steps: QuerySteps;
  readonly options: EvalOptions;
  /** What each selector of the expression reads, in the order in which they are written. */
  readonly reaches = new Map<VectorSelector, Reach>();
  readonly #queryable: Queryable;
  readonly #work: Work;
  readonly #kept = new Map<VectorSelector, readonly FetchedSeries[]>();
  /** The selectors whose start timestamps are read: to find resets, or instead of their values. */
  readonly #starts = new Map<VectorSelector, 'resets' | 'values'>();
  /** At most how often the expression that is being prepared is evaluated. */
  #evaluations: number;

  /** @throws PromqlEvalError if a duration is out of range, or a subquery has too many steps */
  constructor(expr: Expr, queryable: Queryable, steps: QuerySteps, options: EvalOptions, work: Work) {
    this.steps = steps;
    this.options = options;
    this.#queryable = queryable;
    this.#work = work;
    this.#evaluations = steps.stepMs > 0 ? Math.floor((steps.to - steps.from) / steps.stepMs) + 1 : 1;
    // An instant query has a single step, so it needs only the newest sample of each series.
    this.#prepare(expr, steps, steps.stepMs > 0 ? steps.stepMs : 1);
  }

  /** A duration of this query in milliseconds. */
  spanMs(span: DurationExpr): Ms {
    const { stepMs, from, to } = this.steps;
    const ms = durationMs(span, { stepMs, rangeMs: to - from });
    if (!(Math.abs(ms) <= MAX_SECONDS * 1000)) throw new PromqlEvalError('duration out of range');
    return ms;
  }

  /** A range or the step of a subquery. */
  positiveMs(span: DurationExpr): Ms {
    const ms = this.spanMs(span);
    if (ms <= 0) throw new PromqlEvalError('duration must be greater than 0');
    return ms;
  }

  /** Applies `offset` and `@` to an evaluation time. */
  shifted({ at, offset }: TimeShift, time: Ms): Ms {
    const { from, to } = this.steps;
    const base = at === null ? time : at === 'start' ? from : at === 'end' ? to : at.at;
    return base - (offset === null ? 0 : this.spanMs(offset));
  }

  /**
   * Reads the series of a selector, one after another, with null in between so that the caller can pause. Each is held
   * until the next one.
   * @param isRepeated keeps all of them, because they are read again
   */
  *series(selector: VectorSelector, isRepeated: boolean): Generator<FetchedSeries | null, void> {
    const known = this.#kept.get(selector);
    if (known !== undefined) {
      yield* known;
      return;
    }
    const reach = this.reaches.get(selector);
    if (reach === undefined) throw new Error('a selector is not part of the expression');
    const kept: FetchedSeries[] = [];
    const holding = new Holding(this.#work);
    let largest = 0;
    const { from, to, steps, withMarkers } = reach;
    const starts = this.#starts.get(selector);
    for (const found of this.#queryable.select(selector.matchers, from, to, steps, starts !== undefined)) {
      if (found === null) {
        yield null;
        continue;
      }
      const { points, stale } = heldOf(found.samples, withMarkers);
      const size = sizeOf(points);
      const plain = { labels: found.labels, points, stale };
      const series = starts === undefined ? plain : this.#withStarts(plain, found, starts);
      this.#work.series += 1;
      if (isRepeated) holding.add(size);
      else if (size > largest) {
        holding.add(size - largest);
        largest = size;
      }
      if (this.#work.touch(1 + Math.ceil(size / NUMBERS_PER_SAMPLE))) yield null;
      yield series;
      if (isRepeated) kept.push(series);
    }
    if (isRepeated) this.#kept.set(selector, kept);
    else holding.release();
  }

  #withStarts(series: FetchedSeries, { startOf }: FoundSeries, use: 'resets' | 'values'): FetchedSeries {
    if (use === 'values') return { ...series, points: startSeconds(series.points, startOf) };
    const { lookbackMs } = this.options;
    return startOf === undefined ? series : { ...series, starts: { of: startOf, lookbackMs } };
  }

  /** The expressions that a call evaluates. Notes which start timestamps it needs. */
  #argumentsOf(call: Call): readonly (Expr | undefined)[] {
    if (call.name === 'info') return [call.args[0], infoSelector(call)];
    const [counter, started] = [counterSelector(call), startSelector(call)];
    if (counter !== null) this.#starts.set(counter, 'resets');
    if (started === null) return call.args;
    this.#starts.set(started, 'values');
    return [started];
  }

  /** Lets the store leave out the series that a comparison with a number removes. Of most rules, that is nearly all. */
  #narrow(operation: Binary | undefined): void {
    if (operation === undefined) return;
    const { op, left, right, bool } = operation;
    if (!isComparison(op) || bool || left.kind !== 'selector' || right.kind !== 'number') return;
    const reach = this.reaches.get(left);
    if (reach?.steps == null) return;
    const compare = COMPARE[op];
    const wants = (value: number): boolean => compare(value, right.value);
    this.reaches.set(left, { ...reach, steps: { ...reach.steps, wants } });
  }

  #prepareSubquery(node: Subquery, span: Span): void {
    const rangeMs = this.positiveMs(node.range);
    const stepMs = node.step === null ? this.options.subqueryStepMs : this.positiveMs(node.step);
    const [from, to] = [this.shifted(node, span.from) - rangeMs, this.shifted(node, span.to)];
    const outer = this.#evaluations;
    // Windows that overlap share their steps, and there are none between windows.
    const steps = Math.min(Math.ceil((to - from) / stepMs), outer * Math.ceil(rangeMs / stepMs));
    if (steps > MAX_SUBQUERY_STEPS)
      throw new PromqlEvalError(
        `a subquery has ${steps} steps, and at most ${MAX_SUBQUERY_STEPS} are possible; use a longer step or a shorter range`,
      );
    this.#evaluations = steps;
    this.#prepare(node.expr, { from, to }, null);
    this.#evaluations = outer;
  }

  /**
   * Notes what the selectors of an expression read if it is evaluated in a time range.
   * @param stepMs interval of these evaluations, or null if they may be at any time
   */
  #prepare(node: Expr, span: Span, stepMs: Ms | null): void {
    const { lookbackMs } = this.options;
    switch (node.kind) {
      case 'number':
      case 'string':
        return;
      case 'selector': {
        const [first, last] = [this.shifted(node, span.from), this.shifted(node, span.to)];
        const isSmoothed = node.extended === 'smoothed';
        this.reaches.set(node, {
          from: first - lookbackMs,
          to: isSmoothed ? last + lookbackMs : last,
          steps: stepMs === null || isSmoothed ? null : { from: first, stepMs },
          withMarkers: !isSmoothed,
        });
        return;
      }
      case 'matrix': {
        const { selector } = node;
        const from = this.shifted(selector, span.from) - this.positiveMs(node.range);
        const read = reachOf(selector, { from, to: this.shifted(selector, span.to) }, lookbackMs);
        this.reaches.set(selector, { ...read, steps: null, withMarkers: false });
        return;
      }
      case 'subquery':
        this.#prepareSubquery(node, span);
        return;
      case 'paren':
      case 'unary':
        this.#prepare(node.expr, span, stepMs);
        return;
      case 'binary': {
        const { first, operations } = chainOf(node);
        this.#prepare(first, span, stepMs);
        if (this.options.isValueOnly && span.from === span.to) this.#narrow(operations[0]);
        for (const { right } of operations) this.#prepare(right, span, stepMs);
        return;
      }
      case 'call':
        for (const argument of this.#argumentsOf(node))
          if (argument !== undefined) this.#prepare(argument, span, stepMs);
        return;
      case 'aggregate':
        if (node.param !== null) this.#prepare(node.param, span, stepMs);
        this.#prepare(node.expr, span, stepMs);
    }
  }
}
