import assert from 'node:assert/strict';
import { test } from 'node:test';

import { nodeHostSamples } from '#lib/infrastructure/node-hosts.ts';
import { alertFilter } from '#lib/model/alerts/alert-filter.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { listedHostsIn, ofHostsOf } from '#lib/model/rules/host-queries.ts';
import { runSync } from '#lib/model/task.ts';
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
    const lines = expr.match(/"state"/g)?.length ?? 1;
    assert.deepEqual(counts, [lines, 0], expr);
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

test('the query of a rule is the same at any zoom, and with any hosts', () => {
  const clusters = SYSTEMS.map(({ id }) => ({ ...CLUSTER, system: id }));
  const [near, far] = [{ ...VIEW, stepMs: 0, hosts: ['a', 'b'] }, VIEW].map((view) =>
    [nodeProfile(NODE, clusters, view), clusterProfile(CLUSTER, [NODE], view)].flatMap(({ charts }) =>
      charts.map(({ alertExpr }) => alertExpr),
    ),
  );
  assert.deepEqual(near, far);
  for (const expr of near ?? []) parsePromql(expr);
});

test('a rule on hosts covers those of later members and no others, also after the repair of a list', () => {
  const samples = [{ at: 0, value: 1, stale: false }];
  const nodes = ['a', 'b', 'c'].map((id, i) => ({ ...NODE, id: toNodeId(id), address: `10.0.0.${i}:2379` }));
  const scraped = nodes.flatMap((_, i) =>
    ['node_uname_info', 'node_filesystem_avail_bytes', 'node_filesystem_size_bytes'].map((name) => ({
      labels: { __name__: name, instance: `10.0.0.${i}:9100` },
      samples,
    })),
  );
  const joins = runSync(
    nodeHostSamples(arraySamples(scraped), new Map(nodes.map((each) => [each.id, each])), 0),
  );
  const members = ['a', 'b'].map((node) => ({
    labels: { __name__: 'quorate_member_info', cluster: ODD, node },
  }));
  const stored = arraySamples([
    ...scraped,
    ...[...joins, ...members].map(({ labels }) => ({ labels, samples })),
  ]);
  const selected = (expr = '') => {
    const { value } = evalInstant(parsePromql(expr), stored, 0);
    return value.type === 'vector' && value.samples.map(({ labels }) => ({ ...labels }));
  };
  const view = { ...VIEW, hosts: ['10.0.0.0:9100'] };
  const disk = clusterProfile(CLUSTER, [NODE], view).charts.at(-1);
  assert.deepEqual(selected(disk?.alertExpr), [{ instance: '10.0.0.0:9100' }, { instance: '10.0.0.1:9100' }]);
  assert.deepEqual(selected(nodeProfile(NODE, [], view).charts.at(-1)?.alertExpr), [
    { instance: '10.0.0.0:9100', node: 'a' },
  ]);
  const listed = disk?.queries[0]?.expr ?? '';
  assert.deepEqual(listedHostsIn(listed), view.hosts);
  assert.equal(ofHostsOf(listed, { cluster: ODD }), disk?.alertExpr);
  assert.equal(listedHostsIn(disk?.alertExpr ?? ''), null);
});
