import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { isComparison, isTrimOp } from '#lib/query/promql/ast.ts';
import type { Binary, BinaryOp } from '#lib/query/promql/ast.ts';
import { operateHistogram } from '#lib/query/promql/histogram-operators.ts';
import { power } from '#lib/query/promql/math.ts';

import { isNumber, keyOf, nameless, only, Refusal, withLabel, without } from './vector.ts';
import type { Element, Vector } from './vector.ts';

const OPERATORS: Readonly<Record<string, (x: number, y: number) => number | boolean>> = {
  '+': (x, y) => x + y,
  '-': (x, y) => x - y,
  '*': (x, y) => x * y,
  '/': (x, y) => x / y,
  '%': (x, y) => x % y,
  '^': power,
  atan2: Math.atan2,
  '==': (x, y) => x === y,
  '!=': (x, y) => x !== y,
  '>': (x, y) => x > y,
  '<': (x, y) => x < y,
  '>=': (x, y) => x >= y,
  '<=': (x, y) => x <= y,
};

/** The result of an operator, or whether a comparison holds. Null if it isn't defined for these values. */
export const operate = (op: BinaryOp, x: SampleValue, y: SampleValue): SampleValue | boolean | null => {
  if (isNumber(x) && isNumber(y)) return OPERATORS[op]?.(x, y) ?? null;
  const { value, holds } = operateHistogram(op, x, y);
  return value !== null && isComparison(op) ? holds : value;
};

/** @param kept what a comparison without `bool` returns if it holds */
const resultOf = (
  node: Binary,
  labels: Labels,
  outcome: SampleValue | boolean,
  kept: SampleValue,
): Vector => {
  if (typeof outcome !== 'boolean') return [{ labels, value: outcome }];
  if (node.bool) return [{ labels, value: Number(outcome) }];
  return outcome ? [{ labels, value: kept }] : [];
};

const ownLabels = ({ op, bool }: Binary, labels: Labels): Labels =>
  (isComparison(op) && !bool) || isTrimOp(op) ? labels : nameless(labels);

/** Applies an operator to a vector and a scalar. */
export const withScalar = (node: Binary, vector: Vector, scalar: number, isScalarFirst: boolean): Vector =>
  vector.flatMap(({ labels, value }) => {
    const outcome = isScalarFirst ? operate(node.op, scalar, value) : operate(node.op, value, scalar);
    return outcome === null ? [] : resultOf(node, ownLabels(node, labels), outcome, value);
  });

const matchLabels = ({ matching }: Binary, { labels }: Element): Labels =>
  matching.on ? only(labels, matching.labels) : without(nameless(labels), matching.labels);

const pairLabels = (node: Binary, many: Element, one: Element): Labels => {
  const { matching } = node;
  const own = ownLabels(node, many.labels);
  if (matching.many !== null)
    return matching.include.reduce((labels, name) => withLabel(labels, name, one.labels[name] ?? ''), own);
  return matching.on ? only(own, matching.labels) : without(own, matching.labels);
};

const matched = (node: Binary, left: Vector, right: Vector): Vector => {
  const { many: side, fill } = node.matching;
  const ordered = <T>(a: T, b: T): readonly [T, T] => (side === 'right' ? [b, a] : [a, b]);
  const [many, ones] = ordered(left, right);
  const [manyFill, oneFill] = ordered(fill.left, fill.right);
  if (many.length === 0 && manyFill === null && oneFill === null) return [];
  const matchOf = (element: Element): string => keyOf(matchLabels(node, element));
  const oneOf = new Map(ones.map((one) => [matchOf(one), one]));
  if (oneOf.size < ones.length) throw new Refusal('found duplicate series for the match group');

  const results: Element[] = [];
  const pairs: { readonly match: string; readonly key: string }[] = [];
  const pair = (match: string, ofMany: Element, ofOne: Element): void => {
    const [x, y] = ordered(ofMany.value, ofOne.value);
    const outcome = operate(node.op, x, y);
    if (outcome === null) return;
    const labels = pairLabels(node, ofMany, ofOne);
    const key = keyOf(labels);
    if (pairs.some((other) => other.match === match && (side === null || other.key === key)))
      throw new Refusal('multiple matches for labels');
    pairs.push({ match, key });
    results.push(...resultOf(node, labels, outcome, x));
  };
  for (const element of many) {
    const match = matchOf(element);
    const one = oneOf.get(match);
    if (one !== undefined) pair(match, element, one);
    else if (oneFill !== null) pair(match, element, { labels: matchLabels(node, element), value: oneFill });
  }
  for (const [match, one] of oneOf)
    if (manyFill !== null && !pairs.some((other) => other.match === match))
      pair(match, { labels: matchLabels(node, one), value: manyFill }, one);
  return results;
};

/** Applies an operator to two vectors. @throws Refusal if a match isn't unique */
export const withVector = (node: Binary, left: Vector, right: Vector): Vector => {
  const having = (vector: Vector, others: Vector, hasMatch: boolean): Vector => {
    const matches = others.map((other) => keyOf(matchLabels(node, other)));
    return vector.filter((element) => matches.includes(keyOf(matchLabels(node, element))) === hasMatch);
  };
  switch (node.op) {
    case 'and':
      return having(left, right, true);
    case 'unless':
      return having(left, right, false);
    case 'or':
      return [...left, ...having(right, left, false)];
    default:
      return matched(node, left, right);
  }
};
