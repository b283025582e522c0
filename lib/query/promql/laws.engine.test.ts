import assert from 'node:assert/strict';
import { test } from 'node:test';

import { FROM, makeDataSet, TO } from '#bench/comparisons/promql/data-set.ts';
import { QueryGenerator } from '#bench/comparisons/promql/generator.ts';
import { Random } from '#bench/harness/random.ts';
import { enableFeatures } from '#lib/model/series/features.ts';
import type { Ms } from '#lib/model/time.ts';

import { keyOf } from './label-set.ts';
import { parsePromql, PromqlError, PromqlEvalError } from './promql.ts';
import { arraySamples, evalInstant, evalRange } from './testdata/queries.ts';
import type { Queryable, QueryValue } from './value.ts';

enableFeatures(['promql-experimental-functions']);

const MINUTE: Ms = 60_000;

/** The values by series, or the error without the series that it names: which of several comes first isn't defined. */
type Values = ReadonlyMap<string, number> | string;

const outcomeOf = <T>(run: () => T): T | string => {
  try {
    return run();
  } catch (error) {
    if (error instanceof PromqlError || error instanceof PromqlEvalError)
      return error.message.replaceAll(/\{[^{}]*\}/g, '{}');
    throw error;
  }
};

const valuesOf = (value: QueryValue): ReadonlyMap<string, number> => {
  if (value.type === 'scalar') return new Map([['', value.value]]);
  assert.ok(value.type === 'vector');
  return new Map(value.samples.map((sample) => [keyOf(sample.labels), sample.value]));
};

const valuesAt = (query: string, samples: Queryable, at: Ms): Values =>
  outcomeOf(() => valuesOf(evalInstant(parsePromql(query), samples, at).value));

/** Sums may differ in their last digits, because the order of the series isn't defined. */
const isClose = (a: number, b: number): boolean =>
  Object.is(a, b) || a === b || Math.abs(a - b) <= 1e-9 * Math.max(1, Math.abs(a), Math.abs(b));

const sameValues = (actual: Values, expected: Values, where: string): void => {
  if (typeof actual === 'string' || typeof expected === 'string') {
    assert.deepEqual(actual, expected, where);
    return;
  }
  assert.deepEqual([...actual.keys()].sort(), [...expected.keys()].sort(), where);
  for (const [key, value] of expected)
    assert.ok(isClose(actual.get(key) ?? 0, value), `${where}: ${actual.get(key)}, not ${value}`);
};

test('a random range query has the values of an instant query at each of its steps', () => {
  const random = new Random(11);
  const samples = arraySamples(makeDataSet(random));
  let compared = 0;
  for (let i = 0; i < 300; i += 1) {
    const pin = ((FROM + random.below(TO - FROM)) / 1000).toFixed(3);
    const query = new QueryGenerator(random, pin, 'numbers').query();
    if (/start\(\)|end\(\)/.test(query)) continue; // mean the ends of the query, which differ
    const from = FROM + random.below(TO - FROM);
    const stepMs = random.pick([13_000, MINUTE, 7 * MINUTE]);
    const steps = Array.from({ length: 6 }, (_, step) => from + step * stepMs);
    const each = steps.map((at) => valuesAt(query, samples, at));
    const failure = each.find((values) => typeof values === 'string');
    const whole = outcomeOf(() => {
      const { value } = evalRange(parsePromql(query), samples, from, from + 5 * stepMs, stepMs);
      assert.ok(value.type === 'matrix');
      return value.series;
    });
    if (typeof whole === 'string' || failure !== undefined) {
      assert.equal(whole, failure, query);
      continue;
    }
    steps.forEach((at, step) => {
      const points = whole.flatMap(({ labels, points: own }) =>
        Array.from(own)
          .filter((point) => point.at === at)
          .map((point) => [keyOf(labels), point.value] as const),
      );
      sameValues(new Map(points), each[step] ?? '', `${query} at ${at} by ${stepMs}`);
      compared += points.length;
    });
  }
  assert.ok(compared > 2000, `${compared} values`);
});

/** Queries that must return the same, by the definitions in Prometheus's documentation. */
const LAWS: readonly (readonly [string, string])[] = [
  ['increase(requests_total[5m])', 'rate(requests_total[5m]) * 300'],
  ['sum by (job) (temperature)', 'sum by (job) (sum by (job, zone) (temperature))'],
  ['sum by (job) (temperature)', 'sum without (instance, zone) (temperature)'],
  ['avg by (job) (temperature)', 'sum by (job) (temperature) / count by (job) (temperature)'],
  ['stddev(temperature)', 'sqrt(stdvar(temperature))'],
  ['stdvar(temperature)', 'avg(temperature ^ 2) - scalar(avg(temperature)) ^ 2'],
  ['quantile(0, temperature)', 'min(temperature)'],
  ['quantile(1, temperature)', 'max(temperature)'],
  ['quantile(0.25, temperature)', '-quantile(0.75, -temperature)'],
  ['max by (job) (topk by (job) (1, temperature))', 'max by (job) (temperature)'],
  ['count(bottomk(2, temperature))', 'clamp_max(count(temperature), 2)'],
  ['sum(count_values("v", temperature))', 'count(temperature)'],
  ['count(limit_ratio(0.3, up) or limit_ratio(-0.7, up))', 'count(up)'],
  ['odd', '(odd and temperature) or (odd unless temperature)'],
  ['odd and on (job) temperature', 'odd unless on (job) (odd unless on (job) temperature)'],
  ['temperature > 3', 'temperature unless (temperature <= 3)'],
  ['temperature > bool 3', '1 - (temperature <= bool 3)'],
  ['count(temperature > 3) or vector(0)', 'sum(temperature > bool 3) or vector(0)'],
  ['-temperature', '0 - temperature'],
  ['temperature % 7', 'temperature - 7 * sgn(temperature) * floor(abs(temperature) / 7)'],
  ['clamp(temperature, -5, 5)', 'clamp_max(clamp_min(temperature, -5), 5)'],
  ['round(temperature, 4)', 'floor(temperature / 4 + 0.5) * 4'],
  ['ceil(temperature)', '-floor(-temperature)'],
  ['log10(requests_total)', 'ln(requests_total) / scalar(ln(vector(10)))'],
  ['rad(temperature)', 'temperature * pi() / 180'],
  ['avg_over_time(temperature[9m])', 'sum_over_time(temperature[9m]) / count_over_time(temperature[9m])'],
  ['stddev_over_time(temperature[9m])', 'stdvar_over_time(temperature[9m]) ^ 0.5'],
  ['quantile_over_time(1, temperature[9m])', 'max_over_time(temperature[9m])'],
  ['present_over_time(up[9m])', 'count_over_time(up[9m]) > bool 0'],
  ['max_over_time(temperature[9m])', 'max_over_time(temperature[9m]) >= min_over_time(temperature[9m])'],
  ['absent_over_time(temperature{job="none"}[9m])', 'absent(temperature{job="none"})'],
  ['temperature offset 3m', 'last_over_time(temperature[5m] offset 3m)'],
  ['sum(rate(latency_bucket{le="+Inf"}[5m]))', 'sum(rate(latency_count[5m]))'],
  [
    'histogram_fraction(-Inf, +Inf, latency_bucket) > 0',
    'sum without (le) (latency_bucket{le="+Inf"}) > bool 0 > 0',
  ],
  [
    'histogram_quantile(0.9, latency_bucket) > -Inf',
    'histogram_quantile(0.9, latency_bucket) >= histogram_quantile(0.5, latency_bucket)',
  ],
  ['sort(temperature)', 'sort_desc(temperature)'],
  ['timestamp(vector(1))', 'vector(time())'],
  ['hour()', 'floor(vector(time()) / 3600) % 24'],
  ['minute()', 'floor(vector(time()) / 60) % 60'],
];

test('queries that are defined by others return the same as these, whatever the samples', () => {
  const random = new Random(5);
  const found = new Set<string>();
  for (let round = 0; round < 8; round += 1) {
    const samples = arraySamples(makeDataSet(random));
    for (const [query, other] of LAWS) {
      const at = FROM + random.below(TO - FROM);
      const values = valuesAt(query, samples, at);
      sameValues(values, valuesAt(other, samples, at), `${query} and ${other} at ${at}`);
      if (typeof values !== 'string' && values.size > 0) found.add(query);
    }
  }
  assert.deepEqual(
    LAWS.filter(([query]) => !found.has(query)),
    [],
    'each was compared with a result',
  );
});
