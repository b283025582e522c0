import assert from 'node:assert/strict';

import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';
import { arraySamples, evalInstant } from '#lib/query/promql/testdata/queries.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';
import { clusterProfile } from '#lib/status/profile.ts';

/** Evaluates PromQL at the end of a replay, on the series that it wrote. */
export const lastSamples = (moments: readonly Moment[]): ((expr: string) => readonly VectorSample[]) => {
  const { series } = moments.at(-1) ?? assert.fail();
  const points = series.flatMap(({ at, values, stale }) => [
    ...values.map(({ labels, value }) => ({ labels, value, at, stale: false })),
    ...stale.map((labels) => ({ labels, value: Number.NaN, at, stale: true })),
  ]);
  const stored = arraySamples(
    [...Map.groupBy(points, ({ labels }) => labelsKey(labels)).values()].map((samples) => ({
      labels: samples[0]?.labels ?? {},
      samples,
    })),
  );
  return (expr) => {
    const { value } = evalInstant(parsePromql(expr), stored, points.at(-1)?.at ?? 0);
    assert.ok(value.type === 'vector');
    return value.samples;
  };
};

/** What the charts on the page of a replayed cluster show at the end, by title. */
export const chartValues = (moments: readonly Moment[]): Record<string, number[]> => {
  const { cluster } = moments.at(-1) ?? assert.fail();
  const query = lastSamples(moments);
  const valuesOf = ({ expr }: { expr: string }): number[] => query(expr).map(({ value }) => value);
  const { charts } = clusterProfile(cluster.status, [], { lang: 'en', stepMs: 0, hosts: [] });
  return Object.fromEntries(charts.map(({ title, queries }) => [title.code, queries.flatMap(valuesOf)]));
};

/** Asserts that every chart of the system has values, except those whose source the responses lack. */
export const assertCharts = (moments: readonly Moment[], lacking: readonly string[] = []): void => {
  const charts = Object.entries(chartValues(moments));
  const empty = charts.flatMap(([title, values]) => (values.some(Number.isFinite) ? [] : title));
  assert.ok(charts.length > 1, 'it has charts of its own');
  assert.deepEqual(empty, lacking, `empty charts of ${moments[0]?.cluster.status.system}: ${empty.join()}`);
};
