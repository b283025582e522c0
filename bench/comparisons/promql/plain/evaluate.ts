import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { unwrapParens } from '#lib/query/promql/ast.ts';
import type { Binary, Call, Expr } from '#lib/query/promql/ast.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { multiplied } from '#lib/query/promql/histogram-math.ts';

import { aggregate } from './aggregate.ts';
import { operate, withScalar, withVector } from './binary.ts';
import { VECTOR_FUNCTIONS } from './functions.ts';
import { withInfo } from './info.ts';
import { RANGE_FUNCTIONS } from './over-time.ts';
import { instants, msOf, ranges, shifted } from './selection.ts';
import type { Query } from './selection.ts';
import { computed, isNumber, item, keyOf, nameless, Refusal, seriesOf } from './vector.ts';
import type { Range, Vector } from './vector.ts';

const SUBQUERY_STEP_MS = 60_000;

const unknown = (expr: Expr): never => {
  throw new Error(`the plain evaluator has no ${expr.kind === 'call' ? expr.name : expr.kind}`);
};

const scalarCall = (query: Query, call: Call, at: Ms): number => {
  if (call.name === 'time') return at / 1000;
  if (call.name === 'pi') return Math.PI;
  if (call.name !== 'scalar') return unknown(call);
  const values = vectorAt(query, item(call.args, 0), at).map(({ value }) => value);
  const numbers = values.filter(isNumber);
  return numbers.length === 1 ? item(numbers, 0) : Number.NaN;
};

/** Evaluates a scalar expression at one time. */
export const scalarAt = (query: Query, expr: Expr, at: Ms): number => {
  switch (expr.kind) {
    case 'number':
      return expr.value;
    case 'paren':
      return scalarAt(query, expr.expr, at);
    case 'unary':
      return (expr.op === '-' ? -1 : 1) * scalarAt(query, expr.expr, at);
    case 'binary':
      return Number(operate(expr.op, scalarAt(query, expr.left, at), scalarAt(query, expr.right, at)));
    case 'call':
      return scalarCall(query, expr, at);
    default:
      return unknown(expr);
  }
};

const rangesAt = (query: Query, expr: Expr, now: Ms): readonly Range[] => {
  if (expr.kind === 'matrix') return ranges(query, expr, now);
  if (expr.kind !== 'subquery') return unknown(expr);
  const to = shifted(query, expr, now);
  const from = to - msOf(query, expr.range);
  const stepMs = expr.step === null ? SUBQUERY_STEP_MS : msOf(query, expr.step);
  const steps = [];
  for (let at = from - (from % stepMs) + stepMs; at <= to; at += stepMs)
    steps.push({ at, vector: vectorAt(query, expr.expr, at) });
  return seriesOf(steps).map((series) => ({ ...series, from, to, extended: null }));
};

/** The labels that a selector requires by its only matcher for them. */
const absentLabels = (expr: Expr): Labels => {
  const selector = expr.kind === 'matrix' ? expr.selector : expr;
  if (selector.kind !== 'selector') return {};
  const { matchers } = selector;
  const required = matchers.filter(
    ({ name, op }) => op === '=' && matchers.filter((other) => other.name === name).length === 1,
  );
  return nameless(Object.fromEntries(required.map(({ name, value }) => [name, value])));
};

const vectorCall = (query: Query, call: Call, at: Ms): Vector => {
  const { name } = call;
  const args = call.args.map(unwrapParens);
  const scalars = args.filter((each) => typeOf(each) === 'scalar').map((each) => scalarAt(query, each, at));
  if (name === 'vector') return [{ labels: {}, value: item(scalars, 0) }];
  const strings = args.flatMap((each) => (each.kind === 'string' ? [each.value] : []));
  const operand = args.find((each) => typeOf(each).endsWith('vector')) ?? unknown(call);
  const absent = (found: readonly unknown[]): Vector =>
    found.length === 0 ? [{ labels: absentLabels(operand), value: 1 }] : [];

  if (typeOf(operand) === 'range vector') {
    const all = rangesAt(query, operand, at);
    if (name === 'absent_over_time') return absent(all);
    if (name === 'first_over_time' || name === 'last_over_time')
      return all.map(({ labels, points }) => ({
        labels,
        value: item(points, name === 'first_over_time' ? 0 : -1).value,
      }));
    const calculate = RANGE_FUNCTIONS[name] ?? unknown(call);
    return computed(all, (range) => calculate(range, scalars, at));
  }
  if (name === 'timestamp' && operand.kind === 'selector')
    return computed(instants(query, operand, at), (sample) => sample.at / 1000);
  const vector = vectorAt(query, operand, at);
  if (name === 'timestamp') return computed(vector, () => at / 1000);
  if (name === 'absent') return absent(vector);
  if (name === 'info') return withInfo(query, call, vector, at);
  return (VECTOR_FUNCTIONS[name] ?? unknown(call))(vector, scalars, strings);
};

const operation = (query: Query, node: Binary, at: Ms): Vector => {
  const { left, right } = node;
  if (typeOf(left) === 'scalar')
    return withScalar(node, vectorAt(query, right, at), scalarAt(query, left, at), true);
  if (typeOf(right) === 'scalar')
    return withScalar(node, vectorAt(query, left, at), scalarAt(query, right, at), false);
  return withVector(node, vectorAt(query, left, at), vectorAt(query, right, at));
};

const elementsAt = (query: Query, expr: Expr, at: Ms): Vector => {
  switch (expr.kind) {
    case 'selector':
      return instants(query, expr, at).map(({ labels, value }) => ({ labels, value }));
    case 'paren':
      return vectorAt(query, expr.expr, at);
    case 'unary': {
      const vector = vectorAt(query, expr.expr, at);
      if (expr.op === '+') return vector;
      return computed(vector, ({ value }) => (isNumber(value) ? -value : multiplied(value, -1)));
    }
    case 'binary':
      return operation(query, expr, at);
    case 'call':
      return vectorCall(query, expr, at);
    case 'aggregate': {
      const { param } = expr;
      const parameter =
        param === null ? 0 : param.kind === 'string' ? param.value : scalarAt(query, param, at);
      return aggregate(expr, vectorAt(query, expr.expr, at), parameter);
    }
    default:
      return unknown(expr);
  }
};

/**
 * Evaluates an instant vector at one time, from scratch. It knows what the query generator writes, and shares with the
 * real evaluator only the syntax tree, and arithmetic on single numbers and histograms.
 * @throws Refusal if Prometheus reports an error
 */
export const vectorAt = (query: Query, expr: Expr, at: Ms): Vector => {
  const vector = elementsAt(query, expr, at);
  if (new Set(vector.map(({ labels }) => keyOf(labels))).size < vector.length)
    throw new Refusal('vector cannot contain metrics with the same labelset');
  return vector;
};
