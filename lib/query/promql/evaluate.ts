import type { Labels } from '#lib/model/series/labels.ts';
import type { PointColumns } from '#lib/model/series/points.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { aggregation } from './aggregate.ts';
import { AllWindows } from './all-steps.ts';
import type { Annotations } from './annotations.ts';
import { type Expr, type Subquery, type VectorSelector, unwrapParens } from './ast.ts';
import { mapped, scalarCall, vectorCall } from './calls.ts';
import type { Emit, Evaluation } from './evaluation.ts';
import { smoothedHistogram } from './extended-histograms.ts';
import { smoothedValue } from './extended-range.ts';
import { multiplied } from './histogram-math.ts';
import { METRIC_NAME } from './label-set.ts';
import { chain } from './operations.ts';
import { Matrix, RowWriter } from './row.ts';
import { enteredSince } from './samples-read.ts';
import { reachOf, type FetchedSeries, type QuerySteps, type Selection } from './selection.ts';
import { type HeldSeries, type HistogramPoint, type Span, Window } from './window.ts';
import { NUMBERS_PER_SAMPLE, samplesOfHistogram, type Work } from './work.ts';

/** As many inner steps of a subquery are evaluated together, about as many steps as a range query has at most. */
const MAX_STEPS = 10_000;
/** So many numbers in the windows of a series take less than a millisecond. */
const MAX_NUMBERS_AT_ONCE = 200_000;

const samplesOfAll = (points: readonly HistogramPoint[]): number =>
  points.reduce((sum, { histogram }) => sum + samplesOfHistogram(histogram), 0);

/**
 * Evaluates expressions one series after another, each at all steps: so labels are read and grouped once per query,
 * and the samples of a series are needed only while it is processed. Operations that need all series at once process
 * one step after another instead. Yields regularly, so that it can be paused.
 */
export class Evaluator implements Evaluation {
  readonly work: Work;
  readonly notes: Annotations;
  /** The values of the instrumented expression. */
  readonly alongside: Matrix;
  readonly #selection: Selection;
  readonly #instrumented: Expr | null;
  /** Within a subquery: for each of its current steps, the first step of the query that needs it. */
  #outerSteps: ReadonlyMap<Ms, Ms> | null = null;
  /** Whether the current expression is evaluated several times, at different steps. */
  #isRepeated = false;

  /** @param instrumented a part of the expression whose values are returned, too */
  constructor(selection: Selection, notes: Annotations, work: Work, instrumented: Expr | null) {
    this.#selection = selection;
    this.notes = notes;
    this.work = work;
    this.#instrumented = instrumented;
    this.alongside = new Matrix(work);
  }

  get isValueOnly(): boolean {
    return this.#selection.options.isValueOnly;
  }

  get steps(): QuerySteps {
    return this.#selection.steps;
  }

  *scalar(expr: Expr, times: readonly Ms[]): Task<Float64Array> {
    switch (expr.kind) {
      case 'number':
        return new Float64Array(times.length).fill(expr.value);
      case 'paren':
        return yield* this.scalar(expr.expr, times);
      case 'unary': {
        const values = yield* this.scalar(expr.expr, times);
        return expr.op === '-' ? values.map((value) => -value) : values;
      }
      case 'binary': {
        const result = yield* chain(this, expr, times);
        if (result instanceof Float64Array) return result;
        break;
      }
      case 'call':
        return yield* scalarCall(this, expr, times);
    }
    throw new Error(`${expr.kind} is no scalar`);
  }

  *rows(expr: Expr, times: readonly Ms[], receive: Emit): Task<void> {
    const emit: Emit =
      expr === this.#instrumented
        ? (row) => {
            this.alongside.add(row, times);
            receive(row);
          }
        : receive;
    switch (expr.kind) {
      case 'selector':
        yield* this.instants(expr, times, emit);
        return;
      case 'paren':
        yield* this.rows(expr.expr, times, emit);
        return;
      case 'unary':
        yield* expr.op === '+'
          ? this.rows(expr.expr, times, emit)
          : mapped(
              this,
              expr.expr,
              times,
              (value) => -value,
              (histogram) => multiplied(histogram, -1),
              emit,
            );
        return;
      case 'binary': {
        const { work, alongside } = this;
        const part = this.#instrumented;
        const results = yield* chain(this, expr, times, function* (operation, rows) {
          for (const row of operation === part && operation !== expr ? rows : []) {
            alongside.add(row, times);
            if (work.touch(times.length)) yield;
          }
        });
        if (results instanceof Float64Array) break;
        for (const row of results.all) {
          if (work.touch(times.length)) yield;
          emit(row);
        }
        results.release();
        return;
      }
      case 'call':
        yield* vectorCall(this, expr, times, emit);
        return;
      case 'aggregate':
        yield* aggregation(this, expr, times, emit);
        return;
    }
    throw new Error(`${expr.kind} is no instant vector`);
  }

  *instants(selector: VectorSelector, times: readonly Ms[], emit: Emit, withTimes = false): Task<void> {
    const { work } = this;
    const selection = this.#selection;
    const { lookbackMs, closedWindows } = selection.options;
    const ends = times.map((at) => selection.shifted(selector, at));
    const read = new Float64Array(times.length);
    const writer = new RowWriter(times.length);
    let instants = new Float64Array(withTimes ? times.length : 0);

    const smooth = (series: FetchedSeries): void => {
      const window = new Window(series, 'smoothed');
      const warn = (text: (name: string) => string): void =>
        this.notes.warn(text(series.labels[METRIC_NAME] ?? ''), selector.place);
      for (const [step, to] of ends.entries()) {
        const span = { from: to, to };
        window.moveTo(span, reachOf(selector, span, lookbackMs), closedWindows);
        const value =
          window.histograms.length > 0 ? smoothedHistogram(window, to, warn) : smoothedValue(window, to);
        if (value === null) continue;
        if (withTimes) {
          const sampled = [...window.instants, ...window.histograms.map(({ at }) => at)];
          instants[step] = sampled.findLast((at) => at <= to) ?? times[step] ?? to;
        }
        writer.setAny(step, value);
        read[step] = (read[step] ?? 0) + (typeof value === 'number' ? 1 : samplesOfHistogram(value));
      }
    };
    const newest = ({ points, stale }: FetchedSeries): void => {
      const { instants: sampled, histograms } = points;
      const isPlain = stale.size + histograms.size === 0;
      // A series that is read again may be long, so the first step searches it.
      let index = points.countUntil(ends[0] ?? 0) - 1;
      for (let step = 0; step < ends.length; step += 1) {
        const to = ends[step] ?? 0;
        while (index + 1 < sampled.length && (sampled[index + 1] ?? 0) <= to) index += 1;
        if (index < 0) continue;
        const at = sampled[index] ?? 0;
        const oldest = to - lookbackMs;
        if (at < oldest || (at === oldest && !closedWindows) || (!isPlain && stale.has(index))) continue;
        if (withTimes) instants[step] = at;
        const histogram = isPlain ? undefined : histograms.get(index);
        if (histogram === undefined) writer.set(step, points.values[index] ?? Number.NaN);
        else writer.setHistogram(step, histogram);
        read[step] = (read[step] ?? 0) + (histogram === undefined ? 1 : samplesOfHistogram(histogram));
      }
    };

    for (const series of selection.series(selector, this.#isRepeated)) {
      if (series === null) {
        yield;
        continue;
      }
      if (selector.extended === 'smoothed') smooth(series);
      else newest(series);
      const row = writer.end(series.labels);
      if (row !== null) emit(withTimes ? { ...row, instants } : row);
      if (withTimes) instants = new Float64Array(times.length);
      if (work.touch(times.length)) yield;
    }
    this.#count(times, read, selector.at === null ? read : read.subarray(0, 1));
  }

  *windows(
    expr: Expr,
    times: readonly Ms[],
    visit: (window: Window, step: number) => void,
    onEnd: (labels: Labels) => void,
    visitAll?: (points: PointColumns, windows: AllWindows) => boolean,
  ): Task<void> {
    const { work } = this;
    const selection = this.#selection;
    const { lookbackMs, closedWindows } = selection.options;
    const inner = unwrapParens(expr);
    if (inner.kind !== 'matrix' && inner.kind !== 'subquery')
      throw new Error(`${inner.kind} is no range vector`);
    const rangeMs = selection.positiveMs(inner.range);
    const selector = inner.kind === 'matrix' ? inner.selector : null;
    const shift = inner.kind === 'matrix' ? inner.selector : inner;
    const spans = times.map((at): Span => {
      const to = selection.shifted(shift, at);
      return { from: to - rangeMs, to };
    });
    const extended = selector?.extended ?? null;
    const reaches =
      selector === null || extended === null
        ? spans
        : spans.map((span) => reachOf(selector, span, lookbackMs));
    const read = new Float64Array(times.length);
    const entered = new Float64Array(times.length);
    const results = inner.kind === 'subquery' ? yield* this.#subquery(inner, spans, times) : null;
    const series: Iterable<HeldSeries | null> =
      selector === null ? (results?.series ?? []) : selection.series(selector, this.#isRepeated);
    /** Visits steps until it is time to pause. Such a loop is much slower in a generator. @returns the next step */
    const slide = (window: Window, first: number): number => {
      for (let step = first; step < spans.length; step += 1) {
        const span = spans[step];
        if (span === undefined) break;
        const { end } = window;
        window.moveTo(span, reaches[step] ?? span, closedWindows);
        const { count, histograms } = window;
        if (count + histograms.length === 0) continue;
        read[step] = (read[step] ?? 0) + count + (histograms.length === 0 ? 0 : samplesOfAll(histograms));
        entered[step] = (entered[step] ?? 0) + enteredSince(window, end, reaches, step);
        visit(window, step);
        if (work.touch(1 + Math.floor(count / NUMBERS_PER_SAMPLE) + histograms.length)) return step + 1;
      }
      return Number.POSITIVE_INFINITY;
    };
    const all = visitAll === undefined || extended !== null || closedWindows ? null : new AllWindows(spans);
    /** @returns whether it has visited all steps of a series */
    const atOnce = ({ points, starts }: HeldSeries): boolean => {
      if (all === null || starts !== undefined || points.histograms.size > 0) return false;
      const samples = all.locate(points.instants);
      if (samples > MAX_NUMBERS_AT_ONCE || visitAll?.(points, all) !== true) return false;
      all.count(read, entered);
      work.spend(spans.length + Math.floor(samples / NUMBERS_PER_SAMPLE));
      return true;
    };
    for (const one of series) {
      if (one === null) {
        yield;
        continue;
      }
      if (!atOnce(one)) {
        const window = new Window(one, extended);
        for (let step = slide(window, 0); step <= spans.length; step = slide(window, step)) yield;
      }
      onEnd(one.labels);
      if (work.touch()) yield;
    }
    results?.release();
    this.#count(times, read, selector === null ? [] : entered);
  }

  /**
   * @param returned the samples of a selector at each step, which only count outside of all subqueries
   * @param read those of them that no earlier step had
   */
  #count(times: readonly Ms[], returned: Float64Array, read: ArrayLike<number>): void {
    for (const [step, at] of times.entries()) {
      if (this.#outerSteps === null) this.work.count(at, returned[step] ?? 0);
      this.work.countRead(this.#outerSteps?.get(at) ?? at, read[step] ?? 0);
    }
  }

  /** Evaluates the inner expression at each multiple of the step within the windows. */
  *#subquery(node: Subquery, spans: readonly Span[], outerTimes: readonly Ms[]): Task<Matrix> {
    const selection = this.#selection;
    const { closedWindows, subqueryStepMs } = selection.options;
    const stepMs = node.step === null ? subqueryStepMs : selection.positiveMs(node.step);
    const matrix = new Matrix(this.work);
    let times: Ms[] = [];
    const outer = this.#isRepeated;
    const around = this.#outerSteps;
    const outerSteps = new Map<Ms, Ms>();
    this.#outerSteps = outerSteps;
    let next = Number.NEGATIVE_INFINITY;
    for (const [step, { from, to }] of spans.entries()) {
      const at = outerTimes[step] ?? 0;
      const start = Math.ceil(from / stepMs) * stepMs;
      next = Math.max(next, start === from && !closedWindows ? start + stepMs : start);
      for (; next <= to; next += stepMs) {
        times.push(next);
        outerSteps.set(next, around?.get(at) ?? at);
        if (times.length < MAX_STEPS) continue;
        this.#isRepeated = true;
        yield* this.#addSteps(node.expr, times, matrix);
        times = [];
        outerSteps.clear();
      }
    }
    yield* this.#addSteps(node.expr, times, matrix);
    this.#outerSteps = around;
    this.#isRepeated = outer;
    return matrix;
  }

  *#addSteps(expr: Expr, times: readonly Ms[], matrix: Matrix): Task<void> {
    yield* this.rows(expr, times, (row) => matrix.add(row, times));
    if (this.work.touch(times.length)) yield;
  }
}
