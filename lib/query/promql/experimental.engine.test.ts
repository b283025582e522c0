import assert from 'node:assert/strict';
import { afterEach, beforeEach, test } from 'node:test';

import { enableFeatures } from '#lib/model/series/features.ts';

import { parsePromql, PromqlError } from './promql.ts';
import { arraySamples, evalInstant } from './testdata/queries.ts';

const STEP = 10_000;
const seriesOf = (name: string, values: readonly number[]) => ({
  labels: { __name__: name },
  samples: values.map((value, i) => ({ at: i * STEP, value, stale: false })),
});
const samples = arraySamples([
  seriesOf('rising', [0, 10, 20, 30, 40, 50]),
  seriesOf('level', [4, 4, 4, 4, 4, 4]),
  seriesOf('jump', [0, 0, 0, 0, 0, 8]),
  seriesOf('once', [5]),
]);

beforeEach(() => enableFeatures(['promql-experimental-functions']));
afterEach(() => enableFeatures([]));

const smoothed = (series: string, smoothing: string, trend: string): number | undefined => {
  const query = `double_exponential_smoothing(${series}[1m], ${smoothing}, ${trend})`;
  const { value } = evalInstant(parsePromql(query), samples, 5 * STEP);
  assert.ok(value.type === 'vector');
  return value.samples[0]?.value;
};

test('double exponential smoothing follows a constant trend, and damps a jump by its factor', () => {
  for (const factor of ['0.1', '0.5', '0.9']) {
    assert.ok(Math.abs((smoothed('rising', factor, '0.3') ?? 0) - 50) < 1e-9);
    assert.equal(smoothed('level', factor, '0.3'), 4);
    assert.ok(Math.abs((smoothed('jump', factor, '0.3') ?? 0) - 8 * Number(factor)) < 1e-9);
  }
  assert.equal(smoothed('once', '0.5', '0.5'), undefined, 'one sample has no trend');
});

test('experimental functions are rejected unless they are enabled', () => {
  enableFeatures([]);
  assert.throws(() => parsePromql('double_exponential_smoothing(a[1m], 0.5, 0.5)'), PromqlError);
});

test('the factors of double exponential smoothing are checked', () => {
  for (const [smoothing, trend, message] of [
    ['1', '0.5', 'invalid smoothing factor. Expected: 0 < sf < 1, got: 1.000000'],
    ['NaN', '0.5', 'invalid smoothing factor. Expected: 0 < sf < 1, got: NaN'],
    ['0.5', '0', 'invalid trend factor. Expected: 0 < tf < 1, got: 0.000000'],
    ['0.5', '-Inf', 'invalid trend factor. Expected: 0 < tf < 1, got: -Inf'],
  ] as const)
    assert.throws(() => smoothed('level', smoothing, trend), { name: 'PromqlEvalError', message });
});
