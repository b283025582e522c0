import type { SyntaxNode } from '@lezer/common';
import { parser } from '@prometheus-io/lezer-promql';

import { LIMIT_METRICS } from '../risks/limit.ts';

export const COMPARISONS = ['>', '>=', '<', '<=', '==', '!='] as const;
export type ComparisonOp = (typeof COMPARISONS)[number];

/** What messages call each. */
export const OP_WORDS = {
  '>': 'above',
  '>=': 'least',
  '<': 'below',
  '<=': 'most',
  '==': 'equal',
  '!=': 'unequal',
} as const;

const opOf = (node: SyntaxNode | null, expr: string): ComparisonOp | undefined => {
  const operator = node?.name === 'BinaryExpr' ? node.firstChild?.nextSibling : null;
  return COMPARISONS.find((op) => operator != null && op === expr.slice(operator.from, operator.to));
};

/** What an expression compares with something, as `load` in `load > 8`; without a comparison, all of it. */
export const comparedPart = (expr: string): string => {
  const whole = parser.parse(expr).topNode.firstChild;
  const left = opOf(whole, expr) && whole?.firstChild;
  return left == null ? expr : expr.slice(left.from, left.to);
};

/** The comparison that the values of a rule come from. */
export interface Comparison {
  readonly query: string;
  readonly op: ComparisonOp;
  /** NaN: it isn't a plain number. */
  readonly threshold: number;
  /** False: `and` or `unless` adds conditions. */
  readonly isWhole: boolean;
  /** The expression with another threshold. */
  readonly withThreshold: (threshold: number) => string;
}

/** Longer expressions are generated, and too slow to parse for each row of a list. */
const MAX_DESCRIBED = 20_000;

const FILTERS: ReadonlySet<string | undefined> = new Set(['And', 'Unless']);

/** Whether it is a system's warning about a limit: a threshold, `or` a forecast with the same values. */
export const isLimitWarning = (expr: string): boolean => expr.includes(`${LIMIT_METRICS.timeLeft}{rule=`);

/** Finds `a > 1` also in `(a > 1) and b`. Null: there is no comparison that filters. */
export const comparisonIn = (expr: string): Comparison | null => {
  let node = expr.length > MAX_DESCRIBED ? null : parser.parse(expr).topNode.firstChild;
  if (node?.firstChild?.nextSibling?.name === 'Or' && isLimitWarning(expr)) node = node.firstChild;
  while (
    node?.name === 'ParenExpr' ||
    (node?.name === 'BinaryExpr' && FILTERS.has(node.firstChild?.nextSibling?.name))
  )
    node = node.firstChild;
  const [op, left, right] = [opOf(node, expr), node?.firstChild, node?.lastChild];
  if (op === undefined || left == null || right == null || node?.getChild('BoolModifier') != null)
    return null;
  const { from, to } = right;
  return {
    query: expr.slice(left.from, left.to),
    op,
    isWhole: /^[\s()]*$/.test(expr.slice(0, left.from) + expr.slice(to)),
    threshold: Number(expr.slice(from, to).trim() || Number.NaN),
    withThreshold: (threshold) => `${expr.slice(0, from)}${threshold}${expr.slice(to)}`,
  };
};

/** These return one of their values, or one in between. */
const KEEPS_UNIT: ReadonlySet<string | undefined> = new Set(['Max', 'Min', 'Avg', 'Sum']);

/** The part of a query that its values come from: `a` in `max(a > 0 and b)`. */
export const measuredPart = (query: string): string => {
  const inner = (node: SyntaxNode): SyntaxNode | null | undefined => {
    const { name, firstChild } = node;
    if (name === 'AggregateExpr')
      return KEEPS_UNIT.has(firstChild?.firstChild?.name)
        ? node.getChild('FunctionCallBody')?.firstChild
        : null;
    const isFilter =
      (name === 'BinaryExpr' && FILTERS.has(firstChild?.nextSibling?.name)) ||
      (opOf(node, query) !== undefined && node.getChild('BoolModifier') === null);
    return name === 'PromQL' || name === 'ParenExpr' || isFilter ? firstChild : null;
  };
  let node = parser.parse(query).topNode;
  for (let next = inner(node); next != null; next = inner(node)) node = next;
  return query.slice(node.from, node.to);
};

/** 1 if higher values are worse, -1 if lower ones are, and 0 for `==` and `!=`. */
export const directionOf = (op: ComparisonOp): number =>
  Number(op.startsWith('>')) - Number(op.startsWith('<'));

/** Whether a value meets a comparison. */
export const meets = (value: number, op: ComparisonOp, threshold: number): boolean =>
  value === threshold
    ? op.endsWith('=') && op !== '!='
    : op === '!=' || directionOf(op) * (value - threshold) > 0;
