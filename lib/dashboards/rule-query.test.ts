import assert from 'node:assert/strict';
import { test } from 'node:test';

import { DashboardDraftSchema } from './dashboard.ts';
import { ruleQueryOf } from './rule-query.ts';
import { chosenOf } from './variables.ts';

const ALL = { ...chosenOf('a', 'b'), isAll: true };

const queryOf = (expr: string, host: object = {}, panel: object = {}): string | null => {
  const { panels, variables } = DashboardDraftSchema.parse({
    name: 'A',
    panels: [{ kind: 'lines', title: 'A', width: 6, queries: [{ expr }], ...panel }],
    variables: [{ name: 'host', ...host }],
  });
  const [first] = panels;
  assert.ok(first?.queries[0]);
  return ruleQueryOf(first, first.queries[0], {
    variables,
    choices: { host: ALL, job: chosenOf('node'), step: { ...chosenOf('6h'), isAuto: true } },
    scrapeMs: { node: 2000, slow: 300_000 },
  });
};

test('a window is the same at any zoom, and holds four scrapes', () => {
  for (const window of ['$__rate_interval', '$__interval', '$step'])
    assert.equal(queryOf(`rate(a{job="$job"}[${window}])`), 'rate(a{job="node"}[5m])');
  assert.equal(queryOf('rate(a{job="slow"}[$__rate_interval])'), 'rate(a{job="slow"}[20m])');
  assert.equal(queryOf('increase(a[$__range]) / $__range_s'), 'increase(a[1h]) / 3600');
  assert.equal(queryOf('increase(a[$__range])', {}, { range: '1d' }), 'increase(a[1d])');
  assert.equal(queryOf('a > $__from / 1000'), null);
});

test('all values of a label are also the later ones, within the selector of their variable', () => {
  const from = (selector: string) => ({ from: { label: 'instance', selector } });
  const ofJob = from('info{job="$job"}');
  for (const [expr, variable, expected] of [
    ['a{instance=~"$host"}', from('info'), 'a{instance=~".+"}'],
    ['a{instance=~"$host"}', from(''), 'a{instance=~".+"}'],
    ['a{instance=~"$host",job="$job"}', ofJob, 'a{instance=~".+", job="node"}'],
    ['up{instance=~"$host"}', ofJob, 'up{instance=~".+", job="node"}'],
    [
      'sum(rate(a{instance=~"$host"}[1m] offset 1m)) / sum(b{instance=~"$host"})',
      ofJob,
      'sum((rate(a{instance=~".+"}[1m] offset 1m) and on (instance) info{job="node"})) / sum((b{instance=~".+"} and on (instance) info{job="node"}))',
    ],
  ] as const)
    assert.equal(queryOf(expr, variable), expected);
});

test('values that no selector describes stay a list', () => {
  const from = { label: 'instance', selector: 'info' };
  assert.equal(queryOf('a{instance=~"$host"}', { options: ['a', 'b'] }), 'a{instance=~"(a|b)"}');
  assert.equal(queryOf('a{instance=~"$host"}', { from, regex: '[ab]' }), 'a{instance=~"(a|b)"}');
  assert.equal(queryOf('a{instance=~"$host:80"}', { from }), 'a{instance=~"(a|b):80"}');
  assert.equal(queryOf('a{instance!~"$host"}', { from }), 'a{instance!~"(a|b)"}');
});
