import { isLimitWarning } from '#lib/model/rules/comparison.ts';
import { chainOf } from '#lib/query/promql/ast.ts';
import type { Binary, ComparisonOp, Expr } from '#lib/query/promql/ast.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { PromqlError } from '#lib/query/promql/error.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import type { CheckExpr } from './file.ts';

/** Returns the error in an expression; null: it is valid. */
export const checkExpr: CheckExpr = (expr) => {
  try {
    parsePromql(expr);
    return null;
  } catch (cause) {
    if (cause instanceof PromqlError) return { text: cause.text, offset: cause.offset };
    throw cause;
  }
};

/** Returns why an expression doesn't return series; null: it does. */
export const checkVectorExpr = (expr: string): string | null =>
  checkExpr(expr)?.text ??
  (typeOf(parsePromql(expr)) === 'instant vector' ? null : 'the expression must return an instant vector');

/** A comparison with a number, as in `margin < 0`. */
export interface Comparison {
  /** The side that isn't the number. Charts of the rule show its series. */
  readonly left: Expr;
  readonly op: ComparisonOp;
  readonly limit: number;
}

/** The operators with swapped operands. */
const MIRRORED: Readonly<Record<ComparisonOp, ComparisonOp>> = {
  '==': '==',
  '!=': '!=',
  '>': '<',
  '<': '>',
  '>=': '<=',
  '<=': '>=',
};

export const isComparison = (op: Binary['op']): op is ComparisonOp => op in MIRRORED;

const compute = (op: Binary['op'], left: number, right: number): number | null => {
  switch (op) {
    case '+':
      return left + right;
    case '-':
      return left - right;
    case '*':
      return left * right;
    case '/':
      return left / right;
    case '^':
      return left ** right;
    default:
      return null;
  }
};

/** The value of an expression that consists only of numbers; null for any other. */
export const numberOf = (expr: Expr): number | null => {
  if (expr.kind === 'number') return expr.value;
  if (expr.kind === 'paren') return numberOf(expr.expr);
  if (expr.kind === 'unary') {
    const value = numberOf(expr.expr);
    return value === null || expr.op === '+' ? value : -value;
  }
  if (expr.kind !== 'binary') return null;
  const { first, operations } = chainOf(expr);
  let number = numberOf(first);
  for (const { op, right } of operations) {
    const other = number === null ? null : numberOf(right);
    number = number === null || other === null ? null : compute(op, number, other);
  }
  return number;
};

/** A system's warning about a limit also fires by its forecast, which follows its threshold after `or`. */
export const withoutForecast = (whole: Expr, text: string): Expr =>
  whole.kind === 'binary' && whole.op === 'or' && isLimitWarning(text) ? whole.left : whole;

/** The part of an expression that its values come from: `a` in `a and b unless c`. */
export const filteredPart = (whole: Expr): Expr => {
  let expr = whole;
  while (expr.kind === 'paren' || (expr.kind === 'binary' && (expr.op === 'and' || expr.op === 'unless')))
    expr = expr.kind === 'paren' ? expr.expr : expr.left;
  return expr;
};

/**
 * Finds the outermost comparison of an expression with a number. In `a > 1 and b` that is `a > 1`, because the
 * result has its values. Returns null if there is none, or if it has the modifier `bool` and so doesn't filter.
 */
export const splitComparison = (whole: Expr): Comparison | null => {
  const expr = filteredPart(whole);
  if (expr.kind !== 'binary') return null;
  if (!isComparison(expr.op) || expr.bool) return null;
  const right = numberOf(expr.right);
  if (right !== null) return { left: expr.left, op: expr.op, limit: right };
  const left = numberOf(expr.left);
  return left === null ? null : { left: expr.right, op: MIRRORED[expr.op], limit: left };
};

/**
 * The threshold of a rule, as in `> 3`; null: none, or the expression is invalid.
 * @param parse a parser with a cache, for callers that pass the same expression repeatedly
 */
export const limitText = (expr: string, parse: (text: string) => Expr = parsePromql): string | null => {
  try {
    const comparison = splitComparison(parse(expr));
    return comparison === null ? null : `${comparison.op} ${comparison.limit}`;
  } catch (cause) {
    if (cause instanceof PromqlError) return null;
    throw cause;
  }
};
