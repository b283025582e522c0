import assert from 'node:assert/strict';
import { test } from 'node:test';

import { alertFilter } from '#lib/model/alerts/alert-filter.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';
import { arraySamples, evalInstant } from '#lib/query/promql/testdata/queries.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { clusterProfile, nodeProfile } from './profile.ts';

const ODD = String.raw`a"} $& \(b`;
const CLUSTER = { id: ODD, system: 'etcd', members: [] };
const NODE = { id: toNodeId('a'), name: ODD, address: '10.0.0.1:2379', labels: {} };
const VIEW = { lang: 'en', stepMs: 3_600_000, hosts: [ODD] } as const;

test('names stay text in queries and filters', () => {
  const { charts, certificates, alertFilters } = nodeProfile(NODE, [CLUSTER], VIEW);
  for (const { expr } of [{ expr: certificates }, ...charts.flatMap(({ queries }) => queries)])
    parsePromql(expr);
  const isOwn = (instance: string): boolean =>
    alertFilters.some((q) => alertFilter(q)({ rule: 'R', labels: { instance } }));
  assert.deepEqual([ODD, '10.0.0.1:2379', '10.0.011:2379'].map(isOwn), [true, true, false]);
});

test('every chart of a node ends when its series do', () => {
  const clusters = SYSTEMS.map(({ id }) => ({ ...CLUSTER, system: id }));
  const own = { cluster: ODD, node: NODE.id, instance: ODD, mode: 'idle' };
  const samples = [0, 1, 2].map((value) => ({ at: value * 1000, value, stale: value === 2 }));
  for (const { expr } of nodeProfile(NODE, clusters, VIEW).charts.flatMap(({ queries }) => queries)) {
    const stored = arraySamples(
      [...new Set(expr.match(/\w+(?=\{)/g))].flatMap((name) =>
        ['1', '+Inf'].map((le) => ({ labels: { __name__: name, ...own, le }, samples })),
      ),
    );
    const counts = [1000, 3000].map((at) => {
      const { value } = evalInstant(parsePromql(expr), stored, at);
      return value.type === 'vector' && value.samples.length;
    });
    assert.deepEqual(counts, [1, 0], expr);
  }
});

test('a sentinel has no charts of the data', () => {
  const titlesOf = (role: 'sentinel' | 'follower'): string[] =>
    nodeProfile(NODE, [{ id: 'cache', system: 'redis', members: [{ node: NODE.id, role }] }], {
      ...VIEW,
      hosts: [],
    }).charts.map(({ title }) => title.code);
  assert.deepEqual(titlesOf('sentinel'), ['chart.response-time']);
  assert.ok(titlesOf('follower').includes('chart.memory'));
});

test('a fleet has two lines and short queries, and rates cover a whole step', () => {
  const members = Array.from({ length: 1000 }, (_, i) => ({ ...NODE, name: `n${i}` }));
  const { charts, certificates } = clusterProfile(CLUSTER, members, VIEW);
  const cpu = charts.find(({ title }) => title.code === 'chart.host-cpu');
  assert.deepEqual(
    [cpu?.queries.map(({ kind }) => kind), cpu?.windowMs],
    [['highest', 'median'], VIEW.stepMs],
  );
  for (const { expr } of charts.flatMap(({ queries }) => queries)) parsePromql(expr);
  assert.doesNotMatch(certificates, /n999/);
});
