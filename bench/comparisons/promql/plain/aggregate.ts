import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Aggregate } from '#lib/query/promql/ast.ts';
import { formatPlain } from '#lib/model/series/format-value.ts';
import { histogramText } from '#lib/query/promql/histogram-buckets.ts';

import { maximum, mean, minimum, quantile, sum, totalOf } from './statistics.ts';
import { groupsOf, isNumber, only, withLabel, without } from './vector.ts';
import type { Vector } from './vector.ts';

type Reduction = (values: readonly SampleValue[], parameter: number) => SampleValue | null;

const ofNumbers =
  (calculate: (values: readonly number[], parameter: number) => number): Reduction =>
  (values, parameter) =>
    values.some(isNumber) ? calculate(values.filter(isNumber), parameter) : null;

/** By Welford's running mean, like Prometheus. */
const variance = (values: readonly number[]): number => {
  let [center, squares] = [0, 0];
  for (const [i, value] of values.entries()) {
    const distance = value - center;
    center += distance / (i + 1);
    squares += distance * (value - center);
  }
  return squares / values.length;
};

const REDUCTIONS: Readonly<Record<string, Reduction>> = {
  sum: (values) => totalOf(values, sum),
  avg: (values) => totalOf(values, mean),
  count: (values) => values.length,
  group: () => 1,
  min: ofNumbers(minimum),
  max: ofNumbers(maximum),
  stdvar: ofNumbers(variance),
  stddev: ofNumbers((values) => Math.sqrt(variance(values))),
  quantile: ofNumbers((values, share) => quantile(share, values)),
};

/** The numbers of a vector in ascending or descending order, with NaN last. */
export const sortedByValue = (vector: Vector, direction: 1 | -1): Vector => {
  const numbers = vector.flatMap(({ labels, value }) => (isNumber(value) ? [{ labels, value }] : []));
  return [
    ...numbers
      .filter(({ value }) => !Number.isNaN(value))
      .toSorted((a, b) => direction * (a.value - b.value)),
    ...numbers.filter(({ value }) => Number.isNaN(value)),
  ];
};

/** The aggregations that keep the first series of each group, and the order in which they choose them. */
const ORDERS: Readonly<Record<string, (members: Vector) => Vector>> = {
  topk: (members) => sortedByValue(members, -1),
  bottomk: (members) => sortedByValue(members, 1),
  limitk: (members) => members,
};

/** Counts the series by their values, which become a label that they are grouped by, too. */
const countValues = (node: Aggregate, vector: Vector, label: string): Vector =>
  aggregate(
    { ...node, op: 'count', grouping: node.without ? node.grouping : [...node.grouping, label] },
    vector.map(({ labels, value }) => ({
      labels: withLabel(labels, label, isNumber(value) ? formatPlain(value) : histogramText(value)),
      value,
    })),
    0,
  );

/** Applies an aggregation to the vector of one step. */
export const aggregate = (node: Aggregate, vector: Vector, parameter: number | string): Vector => {
  if (typeof parameter === 'string') return countValues(node, vector, parameter);
  const { op, grouping } = node;
  const groups = groupsOf(vector, (labels) =>
    node.without ? without(labels, ['__name__', ...grouping]) : only(labels, grouping),
  );
  return groups.flatMap(({ labels, members }) => {
    const order = ORDERS[op];
    if (order !== undefined) return order(members).slice(0, Math.max(0, parameter));
    const reduce = REDUCTIONS[op];
    if (reduce === undefined) throw new Error(`the plain evaluator has no ${op}`);
    const values = members.map(({ value }) => value);
    const value = reduce(values, parameter);
    return value === null ? [] : [{ labels, value }];
  });
};
