import assert from 'node:assert/strict';
import { test } from 'node:test';

import { exploreAddress } from './graph-links.ts';

test('links to Prometheus’s page open the same expressions, view, range and time', () => {
  const address = (link: string): Record<string, string[]> => {
    const { pathname, searchParams } = new URL(exploreAddress(new URLSearchParams(link)), 'http://localhost');
    assert.equal(pathname, '/explore');
    return Object.fromEntries([...searchParams.keys()].map((name) => [name, searchParams.getAll(name)]));
  };
  assert.deepEqual(address('g0.expr=up%7Bjob%3D%22a%22%7D&g0.tab=1'), {
    expr: ['up{job="a"}'],
    view: ['table'],
  });
  assert.deepEqual(
    address(
      'g0.expr=a&g0.tab=0&g0.stacked=1&g0.range_input=2h&g0.end_input=2026-01-31%2011%3A00%3A00&g1.expr=b%2B1&g1.tab=1',
    ),
    {
      expr: ['a', 'b+1'],
      view: ['graph'],
      draw: ['stacked'],
      range: ['6h'],
      at: ['2026-01-31T11:00:00.000Z'],
    },
  );
  assert.deepEqual(address('g0.expr=a&g0.tab=explain&g0.range_input=8w&g0.end_input=soon'), {
    expr: ['a'],
    range: ['7d'],
  });
  assert.deepEqual(address(''), {});
});
