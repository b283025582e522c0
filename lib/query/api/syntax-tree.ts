import { invalidParameter } from '#lib/http/prometheus/envelope.ts';
import { formatPlain } from '#lib/model/series/format-value.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';

import { chainOf, isSetOp } from '../promql/ast.ts';
import type { DurationExpr, Expr, TimeShift, ValueType, VectorSelector } from '../promql/ast.ts';
import { typeOf } from '../promql/check.ts';
import { durationMs } from '../promql/duration.ts';
import { MAX_DEPTH, TOO_DEEP } from '../promql/node.ts';
import { signatureOf } from '../promql/signature.ts';

const TYPE_NAMES: Readonly<Record<ValueType, string>> = {
  scalar: 'scalar',
  string: 'string',
  'instant vector': 'vector',
  'range vector': 'matrix',
};
const CARDINALITIES = { left: 'many-to-one', right: 'one-to-many' } as const;

/** A duration in milliseconds. Parts that depend on the query's step or range count as 0. */
const span = (duration: DurationExpr | null): number =>
  duration === null ? 0 : durationMs(duration, { stepMs: 0, rangeMs: 0 });

/** A duration that is only known when the query runs; null for constants. */
const spanTree = (duration: DurationExpr | null, wrapped = false): object | null => {
  if (duration === null || (duration.kind === 'seconds' && !wrapped)) return null;
  const operation = (op: string, lhs: object | null, rhs: object | null): object => ({
    type: 'durationExpr',
    op,
    lhs,
    rhs,
    wrapped,
  });
  const inner = (part: DurationExpr): object | null =>
    part.kind === 'seconds'
      ? { type: 'numberLiteral', val: formatPlain(part.seconds), duration: true }
      : spanTree(part);
  switch (duration.kind) {
    case 'seconds':
      return operation('+', null, inner(duration));
    case 'group':
      return spanTree(duration.of, true);
    case 'negative':
      return operation('-', null, inner(duration.of));
    case 'operation':
      return operation(duration.op, inner(duration.left), inner(duration.right));
    default:
      return operation(duration.kind, null, null);
  }
};

const shiftOf = ({ offset, at }: TimeShift): object => ({
  offset: span(offset),
  offsetExpr: spanTree(offset),
  timestamp: typeof at === 'object' && at !== null ? at.at : null,
  startOrEnd: typeof at === 'string' ? at : null,
});
const matchersOf = (matchers: readonly Matcher[]): object[] =>
  matchers.map(({ name, op, value }) => ({ name, value, type: op }));
const selectorOf = (selector: VectorSelector): object => ({
  name: selector.name,
  ...shiftOf(selector),
  matchers: matchersOf(selector.matchers),
  anchored: selector.extended === 'anchored',
  smoothed: selector.extended === 'smoothed',
});

const matchingOf = (expr: Extract<Expr, { kind: 'binary' }>): object | null => {
  if (typeOf(expr.left) === 'scalar' || typeOf(expr.right) === 'scalar') return null;
  const { many, labels, on, include, fill } = expr.matching;
  const card = isSetOp(expr.op) ? 'many-to-many' : many === null ? 'one-to-one' : CARDINALITIES[many];
  return { card, labels, on, include, fillValues: { lhs: fill.left, rhs: fill.right } };
};

/**
 * Converts an expression to the tree that `/api/v1/parse_query` returns (Prometheus documentation, "HTTP API":
 * parsing PromQL).
 */
export const syntaxTree = (expr: Expr): object => {
  switch (expr.kind) {
    case 'number':
      return { type: 'numberLiteral', val: formatPlain(expr.value) };
    case 'string':
      return { type: 'stringLiteral', val: expr.value };
    case 'selector':
      return { type: 'vectorSelector', ...selectorOf(expr) };
    case 'matrix':
      return {
        type: 'matrixSelector',
        ...selectorOf(expr.selector),
        range: span(expr.range),
        rangeExpr: spanTree(expr.range),
      };
    case 'subquery':
      return {
        type: 'subquery',
        expr: syntaxTree(expr.expr),
        range: span(expr.range),
        rangeExpr: spanTree(expr.range),
        step: span(expr.step),
        stepExpr: spanTree(expr.step),
        ...shiftOf(expr),
      };
    case 'paren':
      return { type: 'parenExpr', expr: syntaxTree(expr.expr) };
    case 'unary':
      return { type: 'unaryExpr', op: expr.op, expr: syntaxTree(expr.expr) };
    case 'binary': {
      const { first, operations } = chainOf(expr);
      if (operations.length > MAX_DEPTH) throw invalidParameter('query', TOO_DEEP); // hardly readable as JSON
      return operations.reduce(
        (lhs, operation) => ({
          type: 'binaryExpr',
          op: operation.op,
          lhs,
          rhs: syntaxTree(operation.right),
          matching: matchingOf(operation),
          bool: operation.bool,
        }),
        syntaxTree(first),
      );
    }
    case 'call': {
      const signature = signatureOf(expr.name);
      return {
        type: 'call',
        func: {
          name: expr.name,
          argTypes: (signature?.args ?? []).map((type) => TYPE_NAMES[type]),
          variadic: signature?.variadic ?? 0,
          returnType: TYPE_NAMES[signature?.returns ?? 'instant vector'],
        },
        args: expr.args.map(syntaxTree),
      };
    }
    case 'aggregate':
      return {
        type: 'aggregation',
        op: expr.op,
        expr: syntaxTree(expr.expr),
        param: expr.param === null ? null : syntaxTree(expr.param),
        grouping: expr.grouping,
        without: expr.without,
      };
  }
};
