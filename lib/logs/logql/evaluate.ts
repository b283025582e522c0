import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { pickLabels, omitLabels } from '#lib/query/promql/label-set.ts';

import type { BinaryOp, Grouping, MetricExpr, RangeExpr, VectorOp } from './ast.ts';
import { LogqlError } from './error.ts';
import type { Grid } from './grid.ts';
import { isSum } from './range.ts';
import type { GridSeries } from './range.ts';

/** The series of a range expression. `grouping` combines them; null: each has all labels of its lines. */
export type EvaluateRange = (expr: RangeExpr, grouping: Grouping | null) => Promise<readonly GridSeries[]>;

type Result = { readonly scalar: number } | { readonly series: readonly GridSeries[] };

export const groupLabels = (labels: Labels, { without, labels: names }: Grouping): Labels =>
  without ? omitLabels(labels, names) : pickLabels(labels, names);

const mean = (values: readonly number[]): number =>
  values.reduce((sum, value) => sum + value, 0) / values.length;
const variance = (values: readonly number[]): number => {
  const center = mean(values);
  return mean(values.map((value) => (value - center) ** 2));
};

const AGGREGATE: Readonly<Partial<Record<VectorOp, (values: readonly number[]) => number>>> = {
  sum: (values) => values.reduce((sum, value) => sum + value, 0),
  avg: mean,
  min: (values) => Math.min(...values),
  max: (values) => Math.max(...values),
  count: (values) => values.length,
  stdvar: variance,
  stddev: (values) => Math.sqrt(variance(values)),
};

const groups = (series: readonly GridSeries[], grouping: Grouping): Map<string, GridSeries[]> =>
  Map.groupBy(series, ({ labels }) => labelsKey(groupLabels(labels, grouping)));

/** Keeps the largest or smallest values of each group and instant. */
const select = (
  series: readonly GridSeries[],
  count: number,
  sign: 1 | -1,
  grid: Grid,
): readonly GridSeries[] => {
  const kept = series.map(({ labels }) => ({
    labels,
    values: new Float64Array(grid.count).fill(Number.NaN),
  }));
  for (let i = 0; i < grid.count; i += 1) {
    const found = series
      .flatMap(({ values }, index) => (Number.isNaN(values[i]) ? [] : [{ index, value: values[i] ?? 0 }]))
      .sort((a, b) => sign * (b.value - a.value));
    for (const { index, value } of found.slice(0, count)) {
      const values = kept[index]?.values;
      if (values !== undefined) values[i] = value;
    }
  }
  return kept.filter(({ values }) => !values.every(Number.isNaN));
};

const aggregate = (
  { op, grouping, parameter }: Extract<MetricExpr, { type: 'vector' }>,
  series: readonly GridSeries[],
  grid: Grid,
): readonly GridSeries[] => {
  if (op === 'sort' || op === 'sort_desc') {
    const sign = op === 'sort' ? 1 : -1;
    return series.toSorted((a, b) => sign * ((a.values.at(-1) ?? 0) - (b.values.at(-1) ?? 0)));
  }
  const combine = AGGREGATE[op];
  return [...groups(series, grouping).values()].flatMap((group) => {
    if (combine === undefined) return select(group, parameter, op === 'topk' ? 1 : -1, grid);
    const values = Float64Array.from({ length: grid.count }, (_, i) => {
      const present = group.flatMap((each) => (Number.isNaN(each.values[i]) ? [] : [each.values[i] ?? 0]));
      return present.length === 0 ? Number.NaN : combine(present);
    });
    return [{ labels: groupLabels(group[0]?.labels ?? {}, grouping), values }];
  });
};

const ARITHMETIC: Readonly<Partial<Record<BinaryOp, (a: number, b: number) => number>>> = {
  '+': (a, b) => a + b,
  '-': (a, b) => a - b,
  '*': (a, b) => a * b,
  '/': (a, b) => a / b,
  '%': (a, b) => a % b,
  '^': (a, b) => a ** b,
};
const COMPARISON: Readonly<Partial<Record<BinaryOp, (a: number, b: number) => boolean>>> = {
  '==': (a, b) => a === b,
  '!=': (a, b) => a !== b,
  '>': (a, b) => a > b,
  '>=': (a, b) => a >= b,
  '<': (a, b) => a < b,
  '<=': (a, b) => a <= b,
};

/** Applies an operator to two values. A comparison that fails has no value, or 0 with `bool`. */
const createApply = (op: BinaryOp, returnsBool: boolean, kept: 'left' | 'right') => {
  const [calculate, compare] = [ARITHMETIC[op], COMPARISON[op]];
  return (a: number, b: number): number => {
    if (Number.isNaN(a) || Number.isNaN(b)) return Number.NaN;
    if (calculate !== undefined) return calculate(a, b);
    const isTrue = compare?.(a, b) === true;
    if (returnsBool) return isTrue ? 1 : 0;
    return isTrue ? (kept === 'left' ? a : b) : Number.NaN;
  };
};

type Binary = Extract<MetricExpr, { type: 'binary' }>;

/** The labels by which series of both sides belong together. */
const matched = (labels: Labels, { matching }: Binary): Labels =>
  matching === null ? labels : groupLabels(labels, { without: !matching.isOn, labels: matching.labels });

/** Keeps values that have, or don't have, one that belongs to them on the other side at the same instant. */
const combineSets = (
  expr: Binary,
  left: readonly GridSeries[],
  right: readonly GridSeries[],
): readonly GridSeries[] => {
  const keyOf = ({ labels }: GridSeries): string => labelsKey(matched(labels, expr));
  const among = (series: readonly GridSeries[], others: readonly GridSeries[], isWanted: boolean) => {
    const known = Map.groupBy(others, keyOf);
    return series.map((each) => {
      const partners = known.get(keyOf(each)) ?? [];
      const hasPartner = (i: number): boolean =>
        partners.some(({ values }) => !Number.isNaN(values[i] ?? Number.NaN));
      return {
        ...each,
        values: each.values.map((value, i) => (hasPartner(i) === isWanted ? value : Number.NaN)),
      };
    });
  };
  return expr.op === 'or' ? [...left, ...among(right, left, false)] : among(left, right, expr.op === 'and');
};

/** Applies an operator to the series that belong together. */
const combineSeries = (
  expr: Binary,
  left: readonly GridSeries[],
  right: readonly GridSeries[],
  apply: (a: number, b: number) => number,
): readonly GridSeries[] => {
  const { many = null, include = [] } = expr.matching ?? {};
  const [these, those] = many === 'right' ? [right, left] : [left, right];
  const ambiguous = (): never => {
    throw new LogqlError(
      'several series match the same one; name the side that has more with group_left or group_right',
    );
  };
  const others = new Map<string, GridSeries>();
  for (const other of those) {
    const key = labelsKey(matched(other.labels, expr));
    if (others.has(key)) ambiguous();
    others.set(key, other);
  }
  const used = new Set<string>();
  return these.flatMap(({ labels, values }) => {
    const common = matched(labels, expr);
    const key = labelsKey(common);
    const other = others.get(key);
    if (other === undefined) return [];
    if (many === null && used.has(key)) ambiguous();
    used.add(key);
    const included = pickLabels(other.labels, include);
    return {
      labels: many === null ? common : { ...omitLabels(labels, include), ...included },
      values: values.map((value, i) => {
        const theirs = other.values[i] ?? Number.NaN;
        return many === 'right' ? apply(theirs, value) : apply(value, theirs);
      }),
    };
  });
};

const binary = (expr: Binary, left: Result, right: Result): Result => {
  const { op, returnsBool } = expr;
  const apply = createApply(op, returnsBool, 'scalar' in left ? 'right' : 'left');
  if ('scalar' in left && 'scalar' in right) return { scalar: apply(left.scalar, right.scalar) };
  if (op === 'and' || op === 'or' || op === 'unless') {
    if ('scalar' in left || 'scalar' in right) throw new LogqlError(`${op} needs series on both sides`);
    return { series: combineSets(expr, left.series, right.series) };
  }
  if ('scalar' in right && 'series' in left)
    return {
      series: left.series.map(({ labels, values }) => ({
        labels,
        values: values.map((value) => apply(value, right.scalar)),
      })),
    };
  if ('scalar' in left && 'series' in right)
    return {
      series: right.series.map(({ labels, values }) => ({
        labels,
        values: values.map((value) => apply(left.scalar, value)),
      })),
    };
  if ('scalar' in left || 'scalar' in right) return { series: [] };
  return { series: combineSeries(expr, left.series, right.series, apply) };
};

const evaluate = async (expr: MetricExpr, grid: Grid, range: EvaluateRange): Promise<Result> => {
  switch (expr.type) {
    case 'number':
      return expr.isVector
        ? { series: [{ labels: {}, values: new Float64Array(grid.count).fill(expr.value) }] }
        : { scalar: expr.value };
    case 'range':
      return { series: await range(expr, expr.grouping) };
    case 'binary':
      return binary(expr, await evaluate(expr.left, grid, range), await evaluate(expr.right, grid, range));
    case 'vector': {
      const { inner, op, grouping } = expr;
      // Lines are added up by the wanted labels at once, because they may have thousands of others.
      if (
        op === 'sum' &&
        inner.type === 'range' &&
        inner.grouping === null &&
        isSum(inner) &&
        inner.op !== 'absent_over_time'
      )
        return { series: await range(inner, grouping) };
      const value = await evaluate(inner, grid, range);
      if ('scalar' in value) throw new LogqlError(`${op} needs series`);
      return { series: aggregate(expr, value.series, grid) };
    }
  }
};

/** Evaluates a metric query at each instant of a grid. */
export const evaluateMetric = async (
  expr: MetricExpr,
  grid: Grid,
  range: EvaluateRange,
): Promise<readonly GridSeries[]> => {
  const result = await evaluate(expr, grid, range);
  const series =
    'scalar' in result
      ? [{ labels: {}, values: new Float64Array(grid.count).fill(result.scalar) }]
      : result.series;
  return series.filter(({ values }) => !values.every(Number.isNaN));
};
