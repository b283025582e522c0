import { compareLabels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { PointColumns } from '#lib/model/series/points.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { createAnnotations } from './annotations.ts';
import { type Expr, unwrapParens } from './ast.ts';
import { typeOf } from './check.ts';
import { Evaluator } from './evaluate.ts';
import { withEnds } from './extended-range.ts';
import { valuesOf } from './histogram-windows.ts';
import { isNameDropped, nameOf, resultLabels } from './label-set.ts';
import { HeldRows, Matrix, NO_HISTOGRAMS, Uniqueness, vectorAt } from './row.ts';
import { Selection, type QuerySteps } from './selection.ts';
import type { EvalOptions, MatrixSeries, Queryable, QueryResult, QueryValue } from './value.ts';
import type { Window } from './window.ts';
import { sortTask, Work } from './work.ts';

const DEFAULTS: EvalOptions = {
  lookbackMs: 300_000,
  maxSamples: 50_000_000,
  onHeld: () => undefined,
  onPhase: () => undefined,
  alongside: null,
  subqueryStepMs: 60_000,
  closedWindows: false,
  isValueOnly: false,
};

const sorted = ({ series }: { readonly series: readonly MatrixSeries[] }, work: Work): Task<MatrixSeries[]> =>
  sortTask(series, (a, b) => compareLabels(a.labels, b.labels), work);

/** The samples that a query selects from its source. */
export interface SelectedRange {
  readonly matchers: readonly Matcher[];
  readonly from: Ms;
  readonly to: Ms;
}

/** What a query will select, so that a source that isn't synchronous can be read before. */
export const selectedRanges = (
  expr: Expr,
  steps: QuerySteps,
  given: Partial<EvalOptions>,
): readonly SelectedRange[] => {
  const options = { ...DEFAULTS, ...given };
  const nothing: Queryable = { select: () => [] };
  const { reaches } = new Selection(expr, nothing, steps, options, new Work(1, () => undefined));
  return Array.from(reaches, ([{ matchers }, { from, to }]) => ({ matchers, from, to }));
};

function* answer(
  expr: Expr,
  queryable: Queryable,
  steps: QuerySteps,
  given: Partial<EvalOptions>,
  calculate: (evaluator: Evaluator) => Task<QueryValue | Matrix>,
): Task<QueryResult> {
  const options = { ...DEFAULTS, ...given };
  const notes = createAnnotations();
  const work = new Work(options.maxSamples, options.onHeld);
  const selection = new Selection(expr, queryable, steps, options, work);
  options.onPhase('evaluate');
  const evaluator = new Evaluator(selection, notes, work, options.alongside);
  const unsorted = yield* calculate(evaluator);
  options.onPhase('sort');
  const value =
    unsorted instanceof Matrix
      ? ({ type: 'matrix', series: yield* sorted(unsorted, work) } as const)
      : unsorted;
  const alongside = yield* sorted(evaluator.alongside, work);
  return { value, alongside, warnings: notes.warnings(), infos: notes.infos(), work };
}

/** The result of an instant query, without the metric names whose removal was delayed. */
function* instantVector(expr: Expr, at: Ms, evaluator: Evaluator): Task<QueryValue> {
  const rows = new HeldRows(evaluator.work);
  const unique = new Uniqueness(resultLabels);
  yield* evaluator.rows(expr, [at], (row) => {
    const labels = resultLabels(row.labels);
    rows.add(labels === row.labels ? row : { ...row, labels });
    unique.add(row.labels, row.has, isNameDropped(row.labels) ? nameOf(row.labels) : '');
  });
  yield* unique.check(evaluator.work);
  return { type: 'vector', samples: yield* vectorAt(rows.all, 0, at, evaluator.work) };
}

function* instantValue(expr: Expr, at: Ms, evaluator: Evaluator): Task<QueryValue> {
  switch (typeOf(expr)) {
    case 'scalar': {
      const [value = Number.NaN] = yield* evaluator.scalar(expr, [at]);
      return { type: 'scalar', at, value };
    }
    case 'string': {
      const inner = unwrapParens(expr);
      return { type: 'string', at, value: inner.kind === 'string' ? inner.value : '' };
    }
    case 'instant vector':
      return yield* instantVector(expr, at, evaluator);
    case 'range vector': {
      const series: MatrixSeries[] = [];
      const add = (window: Window): void => {
        const points = new PointColumns();
        for (const { at: instant, value } of valuesOf(withEnds(window))) points.push(instant, value);
        if (points.length > 0) series.push({ labels: resultLabels(window.labels), points });
        evaluator.work.hold(points.length);
      };
      yield* evaluator.windows(expr, [at], add, () => undefined);
      return { type: 'matrix', series: yield* sorted({ series }, evaluator.work) };
    }
  }
}

/**
 * Evaluates a query at one time (Prometheus documentation, "HTTP API": instant queries), as a cooperative task.
 * @throws PromqlEvalError if the query can't be evaluated over the samples found
 */
export const instantQuery = (
  expr: Expr,
  queryable: Queryable,
  at: Ms,
  options: Partial<EvalOptions> = {},
): Task<QueryResult> =>
  answer(expr, queryable, { from: at, to: at, stepMs: 0 }, options, (evaluator) =>
    instantValue(expr, at, evaluator),
  );

function* rangeValue(expr: Expr, { from, to, stepMs }: QuerySteps, evaluator: Evaluator): Task<Matrix> {
  const { work } = evaluator;
  const matrix = new Matrix(work);
  const times: Ms[] = [];
  for (let at = from; at <= to; at += stepMs) {
    times.push(at);
    if (work.touch()) yield;
  }
  if (typeOf(expr) === 'scalar') {
    const values = yield* evaluator.scalar(expr, times);
    const has = new Uint8Array(times.length).fill(1);
    if (times.length > 0) matrix.add({ labels: {}, has, values, histograms: NO_HISTOGRAMS }, times);
  } else yield* evaluator.rows(expr, times, (row) => matrix.add(row, times, resultLabels(row.labels)));
  return matrix;
}

/**
 * Evaluates a query at `from`, `from + stepMs`, … up to `to` (Prometheus documentation, "HTTP API": range queries),
 * as a cooperative task. The series are sorted by labels.
 * @throws PromqlEvalError if the query can't be evaluated over the samples found
 */
export const rangeQuery = (
  expr: Expr,
  queryable: Queryable,
  from: Ms,
  to: Ms,
  stepMs: Ms,
  options: Partial<EvalOptions> = {},
): Task<QueryResult> => {
  const type = typeOf(expr);
  if (type !== 'scalar' && type !== 'instant vector')
    throw new PromqlEvalError(
      `invalid expression type "${type}" for range query, must be Scalar or instant Vector`,
    );
  if (!(stepMs > 0))
    throw new PromqlEvalError(
      'zero or negative query resolution step widths are not accepted. Try a positive integer',
    );
  const steps = { from, to, stepMs };
  return answer(expr, queryable, steps, options, (evaluator) => rangeValue(expr, steps, evaluator));
};
