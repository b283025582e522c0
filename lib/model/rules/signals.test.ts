import assert from 'node:assert/strict';
import { test } from 'node:test';

import { parsePromql } from '#lib/query/promql/promql.ts';
import { arraySamples, evalInstant } from '#lib/query/promql/testdata/queries.ts';

import { queryOf } from './condition.ts';

const series = (name: string, labels: Record<string, string>, value = 1) => ({
  labels: { __name__: name, ...labels },
  samples: [{ at: 0, value, stale: false }],
});

test('the limits of a cluster include those of its hosts, and those with a rule of their own', () => {
  const used = 'quorate_limit_used_ratio';
  const samples = arraySamples([
    series(used, { cluster: 'orders', node: 'o-1', rule: 'Own' }, 0.25),
    series(used, { cluster: 'billing', node: 'b-1' }, 0.5),
    series(used, { instance: 'db-1' }, 0.75),
    series(used, { instance: 'db-2' }, 1),
    series('quorate_member_info', { cluster: 'orders', node: 'o-1' }),
    series('quorate_member_info', { cluster: 'billing', node: 'b-1' }),
    series('quorate_node_host_info', { node: 'o-1', instance: 'db-1' }),
    series('quorate_node_host_info', { node: 'b-1', instance: 'db-2' }),
  ]);
  const valuesOf = (scope: string) => {
    const query = parsePromql(queryOf({ kind: 'signal', signal: 'limit-use', scope }));
    const { value: result } = evalInstant(query, samples, 0, {});
    assert.ok(result.type === 'vector');
    return result.samples
      .toSorted((a, b) => a.value - b.value)
      .map(({ labels, value }) => [{ ...labels }, value]);
  };
  assert.deepEqual(valuesOf('orders'), [
    [{ cluster: 'orders', node: 'o-1' }, 25],
    [{ instance: 'db-1' }, 75],
  ]);
  assert.equal(valuesOf('').length, 4);
});
