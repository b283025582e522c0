import type { Labels } from '#lib/model/series/labels.ts';
import type { PointColumns } from '#lib/model/series/points.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { AllWindows } from './all-steps.ts';
import type { Annotations } from './annotations.ts';
import { unwrapParens, type Expr, type VectorSelector } from './ast.ts';
import { HeldRows, RowTable, type Row } from './row.ts';
import type { QuerySteps } from './selection.ts';
import type { VectorSample } from './value.ts';
import type { Window } from './window.ts';
import type { Work } from './work.ts';

/** Receives the series of a result, one after another. */
export type Emit = (row: Row) => void;

/** Evaluates the parts of an expression, each at ascending times. */
export interface Evaluation {
  readonly work: Work;
  readonly notes: Annotations;
  readonly steps: QuerySteps;
  /** As in `EvalOptions`. */
  readonly isValueOnly: boolean;
  /** Evaluates a scalar expression. */
  scalar(expr: Expr, times: readonly Ms[]): Task<Float64Array>;
  /** Evaluates an expression that returns an instant vector. */
  rows(expr: Expr, times: readonly Ms[], emit: Emit): Task<void>;
  /**
   * The newest sample of each series that isn't older than the lookback.
   * @param withTimes includes the timestamps of the samples
   */
  instants(selector: VectorSelector, times: readonly Ms[], emit: Emit, withTimes?: boolean): Task<void>;
  /**
   * Moves a window over each series of a range vector.
   * @param visit called for each step at which the window has samples
   * @param onEnd called after the last step of each series
   * @param visitAll is offered some series instead of `visit`, and returns whether it took one
   */
  windows(
    expr: Expr,
    times: readonly Ms[],
    visit: (window: Window, step: number) => void,
    onEnd: (labels: Labels) => void,
    visitAll?: (points: PointColumns, windows: AllWindows) => boolean,
  ): Task<void>;
}

/** Evaluates an expression whose series are needed several times, or all at once. */
export function* heldRows(evaluation: Evaluation, expr: Expr, times: readonly Ms[]): Task<HeldRows> {
  const held = new HeldRows(evaluation.work);
  yield* evaluation.rows(expr, times, (row) => held.add(row));
  return held;
}

/** Calculates the vector of one step after another. */
export function* eachStep(
  { work }: Evaluation,
  times: readonly Ms[],
  calculate: (step: number, at: Ms) => Task<readonly VectorSample[]>,
  emit: Emit,
): Task<void> {
  const table = new RowTable(times.length, work);
  for (const [step, at] of times.entries()) {
    yield* table.add(step, yield* calculate(step, at));
    if (work.touch()) yield;
  }
  for (const row of table.rows) {
    if (work.touch(times.length)) yield;
    emit(row);
  }
  table.release();
}

/** The value of an argument that is a string. */
export const stringOf = (expr: Expr): string => {
  const inner = unwrapParens(expr);
  return inner.kind === 'string' ? inner.value : '';
};
