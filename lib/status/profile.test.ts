import assert from 'node:assert/strict';
import { test } from 'node:test';

import { alertFilter } from '#lib/model/alerts/alert-filter.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { parsePromql } from '#lib/query/promql/promql.ts';

import { clusterProfile, nodeProfile } from './profile.ts';

const ODD = String.raw`a"} $& \(b`;
const CLUSTER = { id: ODD, system: 'etcd' };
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
