import type { Labels } from '#lib/model/series/labels.ts';
import { MISSING_DATA, missingDataOf, RESOLVE_WHEN } from '#lib/model/alerts/rule-annotations.ts';
import type { MissingDataPolicy } from '#lib/model/alerts/rule-annotations.ts';
import type { Expr } from '#lib/query/promql/ast.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { printOperator } from '#lib/query/promql/print.ts';
import { parsePromql, printExpr } from '#lib/query/promql/promql.ts';

import { isComparison } from './expr.ts';

/** What a rule evaluates besides its expression, if it has a resolve condition or a policy for missing data. */
export interface Conditions {
  /** PromQL that returns the rule's series while they have data, whether or not they meet its condition. */
  readonly present: string;
  /** PromQL; null: an alert resolves when the rule's expression no longer returns it. */
  readonly resolve: string | null;
  readonly missingData: MissingDataPolicy;
}

/** An expression without the comparisons that filter it; null: it has none. */
const unfiltered = (expr: Expr): string | null => {
  if (expr.kind === 'paren') return unfiltered(expr.expr);
  if (expr.kind !== 'binary') return null;
  if (expr.op === 'and' || expr.op === 'unless') return unfiltered(expr.left);
  if (expr.op === 'or') {
    const [left, right] = [unfiltered(expr.left), unfiltered(expr.right)];
    return left === null || right === null ? null : `(${left}) or (${right})`;
  }
  if (!isComparison(expr.op) || expr.bool) return null;
  const [vector, other] = [expr.left, expr.right].filter((side) => typeOf(side) !== 'scalar');
  if (vector === undefined) return null;
  if (other === undefined) return unfiltered(vector) ?? printExpr(vector);
  // This has the labels and the values that the comparison returns.
  return `(${printExpr(vector)}) ${printOperator({ ...expr, op: '+' })} (0 * (${printExpr(other)}))`;
};

/** PromQL for the series of a rule that have data, with their values; null: it compares nothing. */
export const presentOf = (expr: string): string | null => unfiltered(parsePromql(expr));

/** The comparison of an expression, without the conditions that `and` and `unless` add. */
const comparisonOf = (expr: Expr): Expr => {
  if (expr.kind === 'paren') return comparisonOf(expr.expr);
  return expr.kind === 'binary' && (expr.op === 'and' || expr.op === 'unless')
    ? comparisonOf(expr.left)
    : expr;
};

/** PromQL for the series of a rule that have a value within its limit; null: it compares nothing. */
export const passingOf = (expr: string): string | null => {
  const comparison = comparisonOf(parsePromql(expr));
  const present = unfiltered(comparison);
  return present === null ? null : `(${present}) unless (${printExpr(comparison)})`;
};

/**
 * The conditions of an alerting rule; null: it behaves as in Prometheus.
 * @throws Error that says how to correct the rule, if its expression is invalid or compares nothing
 */
export const conditionsOf = (expr: string, annotations: Labels): Conditions | null => {
  const missingData = missingDataOf(annotations);
  if (missingData === null) throw new Error(`${MISSING_DATA} must be resolve, keep or alert`);
  const resolve = annotations[RESOLVE_WHEN] ?? null;
  if (resolve === null && missingData === 'resolve') return null;
  const present = presentOf(expr);
  if (present === null)
    throw new Error(
      'a resolve condition or a policy for missing data needs an expression that compares, such as load > 5',
    );
  return { present, resolve, missingData };
};
