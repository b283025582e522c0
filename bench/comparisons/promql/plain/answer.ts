import type { Expr } from '#lib/query/promql/ast.ts';
import { typeOf } from '#lib/query/promql/check.ts';
import { formatValue } from '#lib/model/series/format-value.ts';
import { histogramJson } from '#lib/query/promql/histogram-buckets.ts';

import type { PeerAnswer, PeerData } from '../peer.ts';
import { scalarAt, vectorAt } from './evaluate.ts';
import type { Query } from './selection.ts';
import { isNumber, Refusal, seriesOf } from './vector.ts';

const dataOf = (query: Query, expr: Expr): PeerData => {
  const { from, to, stepMs } = query;
  const isScalar = typeOf(expr) === 'scalar';
  if (isScalar && stepMs === 0)
    return { resultType: 'scalar', result: [from / 1000, formatValue(scalarAt(query, expr, from))] };
  const steps = [];
  for (let at = from; at <= to; at += stepMs || Infinity) {
    const vector = isScalar ? [{ labels: {}, value: scalarAt(query, expr, at) }] : vectorAt(query, expr, at);
    steps.push({ at, vector });
  }
  const result = seriesOf(steps).map(({ labels, points }) => ({
    metric: labels,
    values: points.flatMap(({ at, value }) => (isNumber(value) ? [[at / 1000, formatValue(value)]] : [])),
    histograms: points.flatMap(({ at, value }) =>
      isNumber(value) ? [] : [[at / 1000, JSON.parse(histogramJson(value))]],
    ),
  }));
  return { resultType: stepMs === 0 ? 'vector' : 'matrix', result };
};

/** Evaluates a query one step after another. Like in a matrix, each series of a vector has a list of values. */
export const plainAnswer = (query: Query, expr: Expr): PeerAnswer => {
  try {
    return { status: 'success', data: dataOf(query, expr) };
  } catch (cause) {
    if (cause instanceof Refusal) return { status: 'error', errorType: 'execution', error: cause.message };
    throw cause;
  }
};
