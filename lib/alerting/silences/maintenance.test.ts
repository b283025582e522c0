import assert from 'node:assert/strict';
import { test } from 'node:test';

import { plainGroup } from '#lib/consensus/plain-group.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import type { NodeStatus } from '#lib/events/projection.ts';
import type { StoredFinding } from '#lib/model/clusters/finding.ts';

import { absenceIn } from './absence.ts';
import { explainedBy, maintenancesAt } from './maintenance.ts';
import { silenceMatchers } from './silence.ts';

const END = 600_000;
const silence = {
  id: 'm',
  matchers: silenceMatchers(['node="a"']),
  startsAt: 1000,
  endsAt: END,
  createdBy: '',
  comment: '',
  title: 'Disk',
};

const isWithheld = (
  labels: Record<string, string>,
  { down = ['a'], at = 60_000, since = 2000, findings = [] as StoredFinding[], expr = 'up' } = {},
): boolean => {
  const nodeOf = (id: string): NodeStatus => ({
    id,
    name: id,
    address: `${id}.example:80`,
    labels: {},
    state: down.includes(id) ? 'down' : 'up',
    flags: [],
    since: 0,
    certainty: { kind: 'certain', confidence: 1 },
    incarnation: { id: null, startedAt: null },
  });
  const clusterOf = (name: string, ids: string[]) =>
    [
      name,
      plainGroup(
        name,
        'raft',
        ids.map((node) => ({
          ...nodeOf(node),
          node,
          readError: null,
          isMaintained: node === 'a' && at < END,
        })),
        null,
        0,
      ),
    ] as const;
  const projection = {
    ...emptyProjection,
    nodes: new Map(['a', 'b', 'c', 'x'].map((id) => [id, nodeOf(id)])),
    clusters: new Map([clusterOf('own', ['a', 'b', 'c']), clusterOf('other', ['x'])]),
  };
  const own = projection.clusters.get('own') ?? assert.fail();
  if (findings.length > 0) projection.clusters.set('own', { ...own, findings });
  return (
    explainedBy(maintenancesAt([silence], projection, at), labels, since, projection, at, absenceIn(expr))
      .length > 0
  );
};

test('a node’s maintenance explains its own alerts, not those of its host or of another cluster', () => {
  assert.ok(isWithheld({ node: 'a', cluster: 'own' }));
  assert.ok(isWithheld({ instance: 'a.example:80' }));
  assert.ok(!isWithheld({ instance: 'a.example:9100' }));
  assert.ok(!isWithheld({ node: 'b' }));
  assert.ok(!isWithheld({ node: 'a', cluster: 'other' }));
});

test('it explains a small margin only while nothing else has failed', () => {
  assert.ok(isWithheld({ alertname: 'QuorumAtRisk', cluster: 'own' }));
  assert.ok(!isWithheld({ alertname: 'QuorumAtRisk', cluster: 'own' }, { down: ['a', 'b'] }));
  assert.ok(isWithheld({ alertname: 'MembersDisconnected', cluster: 'own' }));
  assert.ok(!isWithheld({ alertname: 'NoLeader', cluster: 'own' }));
});

test('after its end, only its own alerts get time to resolve, and only while the node is up', () => {
  const after = { down: [], at: END + 5000 };
  assert.ok(isWithheld({ node: 'a' }, after));
  for (const other of [{ down: ['a'] }, { since: 0 }, { since: END + 1 }, { at: END + 180_000 }])
    assert.ok(!isWithheld({ node: 'a' }, { ...after, ...other }), JSON.stringify(other));
});

test('after its end, it explains that its own node is behind, but no fault of the others', () => {
  const isWithheldWith = (kind: string, subjects: string[]): boolean =>
    isWithheld(
      { alertname: 'QuorumAtRisk', cluster: 'own' },
      { down: [], at: END + 5000, findings: [{ kind, subjects, effect: 'weakens', since: 0 }] },
    );
  assert.ok(isWithheldWith('lagging', ['a']));
  assert.ok(!isWithheldWith('lagging', ['b']));
  assert.ok(!isWithheldWith('links', []));
  assert.ok(!isWithheldWith('dependency-lost', []));
});

test('the lack of a leader waits only for a planned failover, and a lost quorum never does', () => {
  const lost = { kind: 'no-leader', effect: 'stops-writes', subjects: [], since: 0 };
  const findings = [lost, { kind: 'planned-failover', effect: 'none', subjects: ['a'], since: 0 }];
  assert.ok(isWithheld({ alertname: 'NoLeader', cluster: 'own' }, { findings }));
  assert.ok(!isWithheld({ alertname: 'NoLeader', cluster: 'own' }, { findings: [lost] }));
  assert.ok(!isWithheld({ alertname: 'QuorumLost', cluster: 'own' }, { findings }));
});

test('it explains a user’s rule about absent members, unless more has failed or the rule reads something else', () => {
  const margin = 'quorate_cluster_quorum_margin{view="pessimistic", cluster="own"} < 1';
  const dead = 'sum(quorate_node_state{state="down"}) > 0';
  const lag = 'quorate_member_applied_lag > 1000';
  assert.ok(isWithheld({ cluster: 'own' }, { expr: margin }));
  assert.ok(isWithheld({}, { expr: `min(${margin})`, down: ['a', 'x'] }));
  assert.ok(isWithheld({}, { expr: dead }));
  assert.ok(isWithheld({ cluster: 'own', node: 'a' }, { expr: lag }));

  assert.ok(!isWithheld({ cluster: 'own' }, { expr: margin, down: ['a', 'b'] }));
  assert.ok(!isWithheld({ cluster: 'other' }, { expr: 'quorate_cluster_quorum_margin < 1' }));
  assert.ok(!isWithheld({}, { expr: dead, down: ['a', 'x'] }));
  assert.ok(!isWithheld({ cluster: 'own', node: 'b' }, { expr: lag }));
  assert.ok(!isWithheld({ cluster: 'own' }, { expr: 'quorate_cluster_write_check_success == 0' }));
  assert.ok(!isWithheld({ cluster: 'own' }, { expr: `${margin} and on (cluster) errors_total > 0` }));
});
