import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Labels } from '#lib/model/series/labels.ts';
import type { SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';
import { arraySamples, evalInstant } from '#lib/query/promql/testdata/queries.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { builtinGroups } from './builtin-rules.ts';
import { readTestFile } from './unit-test/test-file.ts';

/** A fault for which a rule of a system fires: the samples of its unit test, and when. */
interface Fault {
  readonly group: string;
  readonly rule: string;
  readonly expr: string;
  readonly series: readonly SeriesPoints[];
  readonly at: Ms;
}

const systemGroups = builtinGroups(new Set(SYSTEMS.map(({ id }) => id))).slice(2);
const faults = systemGroups.flatMap(({ name: group, rules }) =>
  rules.flatMap(({ name: rule, expr, tests }): Fault[] => {
    const read = readTestFile(tests ?? '', rule);
    assert.ok(read.ok);
    return read.file.tests.flatMap(({ series, intervalMs, alerts }) =>
      alerts
        .filter(({ expected }) => expected.length > 0)
        .map(({ at }) => ({
          ...{ group, rule, expr, at },
          series: series.map(({ labels, values }) => ({
            labels,
            samples: values.flatMap((value, i) =>
              typeof value === 'number' ? [{ at: i * intervalMs, value, stale: false }] : [],
            ),
          })),
        })),
    );
  }),
);

const firing = (expr: string, series: readonly SeriesPoints[], at: Ms): Labels[] => {
  const { value } = evalInstant(parsePromql(expr), arraySamples(series), at);
  assert.ok(value.type === 'vector');
  return value.samples.map(({ labels }) => labels);
};

test('a fault of one system is no alert of another, if both are monitored', () => {
  assert.ok(faults.length > 40);
  for (const { group, rule, series, at } of faults)
    for (const other of systemGroups.filter(({ name }) => name !== group))
      for (const { name, expr } of other.rules)
        assert.deepEqual(
          firing(expr, series, at),
          [],
          `${name} of ${other.name} fires for ${rule} of ${group}`,
        );
});

test('two clusters with the same fault are two alerts, each with its own labels', () => {
  /** The same names of nodes in another cluster, scraped by another job. */
  const elsewhere = (labels: Labels): Labels =>
    Object.fromEntries(
      Object.entries(labels).map(([name, value]) => [
        name,
        /^(cluster|job|instance)$/.test(name) ? `${value}-2` : value,
      ]),
    );
  for (const { rule, expr, series, at } of faults) {
    const twin = series.map(({ labels, samples }) => ({ labels: elsewhere(labels), samples }));
    const alerts = firing(expr, series, at);
    const both = firing(expr, [...series, ...twin], at);
    const keys = (all: readonly Labels[]): string[] =>
      all.map((labels) => JSON.stringify(Object.entries(labels).sort())).sort();
    assert.ok(alerts.length > 0, rule);
    assert.deepEqual(keys(both), keys([...alerts, ...alerts.map(elsewhere)]), rule);
  }
});
