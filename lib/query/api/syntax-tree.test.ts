import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parsePromql } from '../promql/promql.ts';
import { syntaxTree } from './syntax-tree.ts';

const tree = (text: string) => JSON.parse(JSON.stringify(syntaxTree(parsePromql(text))));

const plain = {
  offset: 0,
  offsetExpr: null,
  timestamp: null,
  startOrEnd: null,
  anchored: false,
  smoothed: false,
};

test('converts a query to the same tree as Prometheus', () => {
  assert.deepEqual(tree('foo{a=~"x"}/bar'), {
    type: 'binaryExpr',
    op: '/',
    bool: false,
    matching: {
      card: 'one-to-one',
      labels: [],
      on: false,
      include: [],
      fillValues: { lhs: null, rhs: null },
    },
    lhs: {
      type: 'vectorSelector',
      name: 'foo',
      ...plain,
      matchers: [
        { name: 'a', value: 'x', type: '=~' },
        { name: '__name__', value: 'foo', type: '=' },
      ],
    },
    rhs: {
      type: 'vectorSelector',
      name: 'bar',
      ...plain,
      matchers: [{ name: '__name__', value: 'bar', type: '=' }],
    },
  });
  const call = tree('topk by (job) (2, rate(m[5m] @ 1.5 offset -1m))');
  assert.deepEqual(
    [call.type, call.op, call.grouping, call.param],
    ['aggregation', 'topk', ['job'], { type: 'numberLiteral', val: '2' }],
  );
  assert.deepEqual(call.expr.func, { name: 'rate', argTypes: ['matrix'], variadic: 0, returnType: 'vector' });
  const { range, offset, timestamp } = call.expr.args[0];
  assert.deepEqual([range, offset, timestamp], [300_000, -60_000, 1500]);
  const computed = tree('m[5m * 2 + step()] smoothed');
  assert.deepEqual(
    [computed.range, computed.smoothed, computed.rangeExpr.op, computed.rangeExpr.rhs.op],
    [600_000, true, '+', 'step'],
  );
  const sub = tree('-max_over_time((a and b)[1h:1m] @ end())').expr.args[0];
  assert.deepEqual([sub.type, sub.range, sub.step, sub.startOrEnd], ['subquery', 3_600_000, 60_000, 'end']);
  assert.equal(sub.expr.expr.matching.card, 'many-to-many');
  assert.equal(tree('1 + a').matching, null);
  assert.equal(tree('a * on (x) group_right (y) b').matching.card, 'one-to-many');
});

test('rejects an expression that is nested too deeply', () => {
  assert.equal(tree(Array(1000).fill('1').join(' + ')).type, 'binaryExpr');
  assert.throws(() => tree(Array(1100).fill('1').join(' + ')), {
    message: 'invalid parameter "query": expression is nested deeper than 1000 levels',
  });
});
