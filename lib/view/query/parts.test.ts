import { comparedPart } from '#lib/model/rules/comparison.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';

import { alertNameFor, partsOf } from './parts.ts';

const listed = (expr: string): string[] =>
  partsOf(expr).map(({ text, depth, isRange }) => `${' '.repeat(depth)}${text}${isRange ? ' (range)' : ''}`);

test('an expression is split into the parts that return series', () => {
  assert.deepEqual(listed('sum by (job) (rate(x_total{a="b"}[5m] offset 1m)) / on(job) up > 0'), [
    'sum by (job) (rate(x_total{a="b"}[5m] offset 1m)) / on(job) up > 0',
    ' sum by (job) (rate(x_total{a="b"}[5m] offset 1m)) / on(job) up',
    '  sum by (job) (rate(x_total{a="b"}[5m] offset 1m))',
    '   rate(x_total{a="b"}[5m] offset 1m)',
    '    x_total{a="b"}[5m] offset 1m (range)',
    '  up',
  ]);
  assert.deepEqual(listed('up'), ['up']);
  assert.deepEqual(listed('1 + 2'), ['1 + 2']);
});

test('text that is no expression has at most the parts that are readable', () => {
  assert.deepEqual(listed(''), []);
  assert.doesNotThrow(() => partsOf('sum(((((((('));
  assert.ok(partsOf(`x${' + x'.repeat(1000)}`).length <= 30);
});

test('the compared part and the suggested name of an alert follow from its expression', () => {
  const both = (expr: string): string[] => [comparedPart(expr), alertNameFor(expr)];
  assert.deepEqual(both('node_load1 > 8'), ['node_load1', 'Node load1']);
  assert.deepEqual(both('sum by (a) (rate(http_requests_total{b="c"}[5m])) >= bool 3'), [
    'sum by (a) (rate(http_requests_total{b="c"}[5m]))',
    'Http requests total',
  ]);
  assert.deepEqual(both('a + b'), ['a + b', 'A']);
  assert.deepEqual(both('vector(1)'), ['vector(1)', '']);
});
