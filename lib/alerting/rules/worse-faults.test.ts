import assert from 'node:assert/strict';
import { test } from 'node:test';

import { alertsOf, KINDS } from '#lib/consensus/findings/registry.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { BUILTIN_RULES, builtinRules } from './builtin-rules.ts';
import { testFileOf } from './builtin-tests.ts';
import { FINDING_RULES } from './finding-rules.ts';
import type { Rule } from './rule.ts';
import { failureText, runTestFile } from './unit-test/run.ts';
import { readTestFile } from './unit-test/test-file.ts';

const STEP_MS: Ms = 15_000;
/** Longer than any rule keeps firing by itself. */
const PHASE = 6;

/** Values by series. */
type Scene = Readonly<Record<string, number>>;

const ruleNamed = (name: string): Rule => BUILTIN_RULES.get(name) ?? assert.fail(name);

const seriesText = ({ __name__: name = '', ...labels }: Labels): string =>
  `${name}{${Object.entries(labels)
    .map(([label, value]) => `${label}=${JSON.stringify(value)}`)
    .join()}}`;

/** Plays scenes one after the other. The first raises an alert; checks whether it still fires at the end of each later one. */
const expectFiring = (
  rule: Rule,
  first: Scene,
  later: readonly (readonly [Scene, boolean])[],
  steps = PHASE,
): void => {
  const scenes = [first, ...later.map(([scene]) => scene)];
  const input = [...new Set(scenes.flatMap(Object.keys))].map((series) => {
    const values = scenes.flatMap((scene) => Array.from({ length: steps }, () => scene[series] ?? 'stale'));
    return { series, values: values.join(' ') };
  });
  const checks = [true, ...later.map(([, fires]) => fires)].map((fires, i) => ({
    expr: 'group(ALERTS{alertstate="firing"})',
    eval_time: `${(((i + 1) * steps - 1) * STEP_MS) / 1000}s`,
    exp_samples: fires ? [{ labels: '{}', value: 1 }] : [],
  }));
  const item = JSON.stringify({ interval: '15s', input_series: input, promql_expr_test: checks });
  const read = readTestFile(testFileOf([`\n  - ${item}\n`]), 'worse.test.yml');
  assert.ok(read.ok, JSON.stringify(read));
  const results = runTestFile(read.file, [
    { ...builtinRules, intervalMs: STEP_MS, rules: [{ ...rule, forMs: 0 }] },
  ]);
  assert.deepEqual(
    results.flatMap(({ failures }) => failures.map(failureText)),
    [],
    `${rule.name} after ${JSON.stringify(later)}`,
  );
};

/** The values for which a rule fires in its own unit test, and the labels of that alert. */
const faultOf = ({
  name,
  keepFiringForMs,
  tests = '',
}: Rule): { readonly scene: Scene; readonly labels: Labels } => {
  const read = readTestFile(tests, name);
  assert.ok(read.ok);
  for (const { series, intervalMs, alerts } of read.file.tests)
    for (const { at, expected } of alerts) {
      if (expected[0] === undefined) continue;
      const values = series.flatMap(({ labels, values: all }) => {
        const value =
          all[Math.min(all.length - 1, Math.floor(Math.max(0, at - keepFiringForMs) / intervalMs))];
        return typeof value === 'number' ? [[seriesText(labels), value] as const] : [];
      });
      return { scene: Object.fromEntries(values), labels: expected[0].labels };
    }
  return assert.fail(`${name} never fires`);
};

const finding = (cluster: string, kind: keyof typeof KINDS): Scene => ({
  [seriesText({ __name__: 'quorate_cluster_finding', cluster, kind, effect: KINDS[kind].effect })]: 1,
});
const down = (node: string, cluster = 'main'): Scene => ({
  [`quorate_node_state{node="${node}", state="down"}`]: 1,
  [`quorate_member_info{cluster="${cluster}", node="${node}"}`]: 1,
});
/** Checks that an alert lasts through a worse fault and ends with it, but doesn't last for that of another cluster or node. */
const expectToOutlast = (rule: Rule, fault: Scene, worse: Scene, elsewhere: Scene): void => {
  expectFiring(rule, fault, [
    [worse, true],
    [{}, false],
  ]);
  expectFiring(rule, fault, [[elsewhere, false]]);
};

/** A steady value doesn't raise those that look at the past. */
const STEADY = SYSTEMS.flatMap(({ rules = [] }) => rules).filter(
  ({ expr }) => !/\[\d+[mh]\]| offset /.test(expr),
);

test('each alert about findings lasts while its cluster is down or unknown', () => {
  for (const { name } of FINDING_RULES) {
    const rule = ruleNamed(name);
    const {
      scene,
      labels: { cluster = '' },
    } = faultOf(rule);
    for (const kind of ['quorum-lost', 'all-down', 'unreadable'] as const)
      expectToOutlast(rule, scene, finding(cluster, kind), finding('another', kind));
  }
});

test('each alert that gives way to failing writes lasts while they fail', () => {
  const yielding = new Set(
    Object.values(KINDS)
      .flatMap(alertsOf)
      .filter(({ measure }) => measure === undefined),
  );
  for (const { name } of yielding) {
    const rule = ruleNamed(name);
    const {
      scene,
      labels: { cluster = '' },
    } = faultOf(rule);
    for (const kind of ['write-fails', 'some-writes-fail'] as const)
      expectToOutlast(rule, scene, finding(cluster, kind), finding('another', kind));
  }
});

test('each alert of a system lasts while its member is down, its exporter is silent or its cluster has no quorum', () => {
  for (const name of new Set(STEADY.map((rule) => rule.name))) {
    const rule = ruleNamed(name);
    const {
      scene,
      labels: { cluster, node, job, instance },
    } = faultOf(rule);
    if (node !== undefined) expectToOutlast(rule, scene, down(node), down('another'));
    if (cluster !== undefined)
      expectToOutlast(rule, scene, finding(cluster, 'quorum-lost'), finding('another', 'quorum-lost'));
    if (instance !== undefined)
      expectToOutlast(
        rule,
        scene,
        { [`up{job="${job}", instance="${instance}"}`]: 0 },
        { [`up{job="${job}", instance="another"}`]: 0 },
      );
  }
});

test('each alert of a system ends within a minute of its repair, but not while its endpoint is unread', () => {
  for (const name of new Set(STEADY.map((rule) => rule.name))) {
    const rule = ruleNamed(name);
    const {
      scene,
      labels: { cluster, node = 'n1' },
    } = faultOf(rule);
    const unread = { [`quorate_member_partly_unread{cluster="${cluster}", node="${node}"}`]: 1 };
    expectFiring(rule, scene, [...(cluster === undefined ? [] : [[unread, true] as const]), [{}, false]], 3);
  }
});

test('an alert about members lasts while one that has died is away, but not for one that was away before', () => {
  for (const name of [
    'MemberNotServing',
    'MemberUnreadable',
    'MemberDiverged',
    'ClusterDegraded',
    'MembersDisconnected',
  ]) {
    const rule = ruleNamed(name);
    const {
      scene,
      labels: { cluster },
    } = faultOf(rule);
    expectFiring(rule, scene, [
      [down('n1', cluster), true],
      [down('n1', cluster), true],
      [{}, false],
    ]);
    expectFiring(rule, { ...scene, ...down('n1', cluster) }, [[down('n1', cluster), false]]);
  }
});

test('an outage ends with the failover, although a member stays down', () => {
  for (const name of [
    'WritesFailing',
    'NoLeader',
    'QuorumLost',
    'ClusterUnknown',
    'ClusterSplit',
    'RedisWritesRefused',
  ]) {
    const { scene, labels } = faultOf(ruleNamed(name));
    expectFiring(ruleNamed(name), scene, [[down('n1', labels.cluster), false]]);
  }
});

test('a value that proves the repair ends an alert while its cluster is still down', () => {
  const sealed = 'quorate_vault_sealed{cluster="main", node="v1"}';
  const found = { 'quorate_member_finding{cluster="main", node="v1", kind="sealed"}': 1 };
  expectFiring(ruleNamed('VaultSealed'), { [sealed]: 1, ...found }, [
    [{ [sealed]: 0, ...finding('main', 'quorum-lost') }, false],
  ]);
  const margin = 'quorate_cluster_quorum_margin{cluster="main", view="optimistic"}';
  expectFiring(ruleNamed('QuorumLost'), { [margin]: -1, ...finding('main', 'quorum-lost') }, [
    [{ [margin]: 0, ...finding('main', 'unreadable') }, true],
    [{ [margin]: 0, ...finding('main', 'no-leader') }, false],
  ]);
});

test('a warning lasts through the next stage of its fault', () => {
  const state = (name: string): Scene => ({ [`quorate_node_state{node="n1", state="${name}"}`]: 1 });
  const health = (system: string, value: number): Scene => ({
    [`quorate_${system}_health_status{cluster="main", node="n1"}`]: value,
    ...finding('main', system === 'ceph' || value === 2 ? 'alarm' : 'groups-behind'),
  });
  const alarm = (system: string, text: string): Scene => ({
    [`quorate_member_alarm{cluster="main", node="n1", system="${system}", alarm="${text}"}`]: 1,
    ...finding('main', 'alarm'),
  });
  const watchdog = (name: string): Scene => ({
    [`quorate_watchdog_state{watchdog="backup", state="${name}"}`]: 1,
  });
  const trouble = (kind: string): Scene => ({
    [`quorate_monitor_trouble{kind="${kind}", subject="/data"}`]: 1,
  });
  const margin = (value: number): Scene => ({
    'quorate_cluster_quorum_margin{cluster="main", view="pessimistic"}': value,
  });
  const stages: readonly (readonly [string, Scene, Scene])[] = [
    ['NodeSuspect', state('suspect'), state('down')],
    ['NodeDegraded', { 'quorate_node_degraded{node="n1"}': 1 }, state('down')],
    [
      'CertificateExpiring',
      { 'quorate_certificate_expiry_timestamp_seconds{node="n1", certificate="server"}': 9000 },
      state('unknown'),
    ],
    [
      'CertificateExpiring',
      { 'quorate_certificate_expiry_timestamp_seconds{instance="web:443", certificate="server"}': 9000 },
      { 'up{job="web", instance="web:443"}': 0 },
    ],
    [
      'ScrapeFailing',
      { 'up{job="web", instance="web:443"}': 0 },
      { 'quorate_monitor_isolated{monitor="m"}': 1 },
    ],
    [
      'QuorumAtRisk',
      { ...margin(0), ...finding('main', 'no-spare') },
      { ...margin(-1), ...finding('main', 'management-quorum-lost') },
    ],
    ['CephHealthWarning', health('ceph', 1), health('ceph', 2)],
    ['ElasticsearchClusterYellow', health('elasticsearch', 1), health('elasticsearch', 2)],
    ['CephOSDNearFull', alarm('ceph', 'OSD_NEARFULL'), alarm('ceph', 'OSD_FULL')],
    ['WatchdogFailed', watchdog('failed'), watchdog('missed')],
    ['WatchdogUnconfirmed', watchdog('unconfirmed'), watchdog('failed')],
    ['MonitorDiskAlmostFull', trouble('disk-low'), trouble('disk-failing')],
  ];
  for (const [name, fault, worse] of stages)
    expectFiring(ruleNamed(name), fault, [
      [worse, true],
      [{}, false],
    ]);
});

test('the rules of users end as in Prometheus', () => {
  const rule = { ...ruleNamed('NodeDegraded'), id: 'ui-1' };
  expectFiring(rule, { 'quorate_node_degraded{node="n1"}': 1 }, [[down('n1'), false]]);
});
