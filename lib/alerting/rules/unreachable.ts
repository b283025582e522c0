import { message } from '#lib/messages/message.ts';
import { thresholdText } from '#lib/messages/unit-text.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { directionOf, meets, OP_WORDS } from '#lib/model/rules/comparison.ts';
import { criticalLevelOf } from '#lib/model/rules/levels.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Text } from '#lib/model/text.ts';
import { scaleOf } from '#lib/model/units/scales.ts';
import type { Binary, Expr } from '#lib/query/promql/ast.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { isComparison, numberOf, splitComparison, withoutForecast } from './expr.ts';
import type { Rule } from './rule.ts';

type Range = readonly [least: number, most: number];
const ANY: Range = [-Infinity, Infinity];
const POSITIVE: Range = [0, Infinity];

const FLAG = /^(?:up|(?:quorate_)?probe_success|quorate_(?:node_state|cluster_has_leader|vault_sealed))$/;
const AMOUNT = /^node_(?:memory|filesystem)_\w+_bytes$|_(?:total|count|duration_seconds|applied_lag)$/;
const COUNTING = /^(?:i?rate|increase|changes|resets|abs|count_over_time)$/;
/** Their result is one of their values, or between them. */
const PICKING = /^(?:(?:avg|min|max|last)(?:_over_time)?|topk|bottomk)$/;
/** Deeper expressions are generated. */
const MAX_DEPTH = 20;

const rangeOfBinary = ({ op, bool, left, right }: Binary, depth: number): Range => {
  const [[a, b], [c, d]] = [rangeOf(left, depth), rangeOf(right, depth)];
  if (op === 'and' || op === 'unless') return [a, b];
  if (isComparison(op)) return bool ? [0, 1] : a === b ? ANY : [a, b];
  if (op === '+') return [a + c, b + d];
  if (op === '-') return [a - d, b - c];
  if ((op === '*' || op === '/') && c === d && c > 0) return op === '*' ? [a * c, b * c] : [a / c, b / c];
  if (op === '*' && a === b && a > 0) return [a * c, a * d];
  return (op === '*' || op === '/') && a >= 0 && c >= 0 ? POSITIVE : ANY;
};

/** What the values of an expression stay within, as far as its form and well-known metrics tell. */
const rangeOf = (expr: Expr | undefined, depth = 0): Range => {
  if (expr === undefined || depth > MAX_DEPTH) return ANY;
  const number = numberOf(expr);
  if (number !== null) return [number, number];
  if (expr.kind === 'selector')
    return FLAG.test(expr.name) ? [0, 1] : AMOUNT.test(expr.name) ? POSITIVE : ANY;
  if (expr.kind === 'matrix') return rangeOf(expr.selector, depth);
  if (expr.kind === 'paren' || expr.kind === 'subquery') return rangeOf(expr.expr, depth + 1);
  if (expr.kind === 'binary') return rangeOfBinary(expr, depth + 1);
  if (expr.kind === 'call')
    return COUNTING.test(expr.name)
      ? POSITIVE
      : PICKING.test(expr.name)
        ? rangeOf(expr.args[0], depth + 1)
        : ANY;
  if (expr.kind !== 'aggregate') return ANY;
  const range = rangeOf(expr.expr, depth + 1);
  if (PICKING.test(expr.op)) return range;
  return expr.op === 'count' || (expr.op === 'sum' && range[0] >= 0) ? POSITIVE : ANY;
};

type Checked = Pick<Rule, 'expr' | 'labels' | 'annotations' | 'source'>;

const warningOf = (rule: Checked, lang: Lang): Text[] => {
  const { comparison: isShort, subject, unit } = quantityOf(rule);
  const comparison = isShort && splitComparison(withoutForecast(parsePromql(rule.expr), rule.expr));
  if (comparison === null || directionOf(comparison.op) === 0) return [];
  const { left, op, limit } = comparison;
  // Other percentages may exceed 100%, such as the CPU use of a process.
  const isShare = unit.startsWith('percent') && (subject?.kind === 'signal' || rule.source === 'builtin');
  // The use of a quota may get a little past it.
  if (isShare && rule.source === 'builtin' && limit >= 1 && limit <= 1.1) return [];
  const [least, most] = isShare ? [0, 100 / scaleOf(unit).factor] : rangeOf(left);
  const end = directionOf(op) > 0 ? most : least;
  if (!Number.isFinite(end) || meets(end, op, limit)) return [];
  return [
    message('rule.unreachable', {
      op: OP_WORDS[op],
      threshold: thresholdText(limit, unit, lang),
      end: thresholdText(end, unit, lang),
    }),
  ];
};

/** Says which threshold of a valid rule no value can ever pass. Empty: none is known to be out of reach. */
export const unreachable = (rule: Checked, lang: Lang): Text[] => {
  const own = warningOf(rule, lang);
  const critical = own.length === 0 ? criticalLevelOf(rule) : null;
  return critical === null ? own : warningOf(critical, lang);
};
