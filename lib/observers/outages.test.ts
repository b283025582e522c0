import assert from 'node:assert/strict';
import { test } from 'node:test';

import { builtinRules } from '#lib/alerting/rules/builtin-rules.ts';
import { evaluateGroup } from '#lib/alerting/rules/group.ts';
import type { GroupSurroundings, RuleState } from '#lib/alerting/rules/group.ts';
import { createTestSamples } from '#lib/alerting/rules/unit-test/test-samples.ts';
import type { Input, Past } from '#lib/detection/machine.ts';
import { createMonitor } from '#lib/detection/monitor.ts';
import type { Sighting } from '#lib/detection/witnesses.ts';
import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { incidentChanges } from '#lib/diagnosis/incidents/changes.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import type { NodeState } from '#lib/model/clusters/node.ts';
import { done, runSync } from '#lib/model/task.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import { loadSettings } from '#lib/settings/load.ts';

/** Each node is in the job of its first letter: `f` is behind the observer, and both probe `n`. */
const NODES = ['f1', 'f2', 'n1', 'n2', 'n3'];
const addressOf = (node: string): string => `10.0.0.${NODES.indexOf(node) + 1}:80`;
const jobOf = (name: string, more: object): object => ({
  name,
  static_configs: NODES.filter((node) => node.startsWith(name)).map((node) => ({
    targets: [addressOf(node)],
    labels: { node },
  })),
  ...more,
});
const loaded = loadSettings(
  {
    heartbeats: [jobOf('f', { via: 'oslo' }), jobOf('n', { observers: ['oslo'] })],
    detection: { max_silence: '5s' },
  },
  'test',
);
assert.ok(loaded.ok);
const { config } = loaded;

const rules = builtinRules.rules
  .slice(0, 1)
  .flatMap((rule) => [
    rule,
    { ...rule, id: 'any', name: 'Any', expr: `count(${rule.expr})` },
    { ...rule, id: 'near', name: 'Near', expr: 'sum(quorate_node_state{state="down",node=~"n.*"}) > 0' },
  ]);

const surroundingsOf = (samples: ReturnType<typeof createTestSamples>): GroupSurroundings => ({
  // The newest samples arrive only after a rule's own query.
  query: (text, at) => instantQuery(parsePromql(text), samples, text.includes('unobserved') ? at : at - 1000),
  write: () => {},
  mono: () => 0,
  templates: { expand: (_name, text) => done(text) },
  sourcesOf: () => [],
});

/** What the observer says of the nodes that aren't up; null: it is silent. */
type Seen = Readonly<Record<string, NodeState>> | null;

/** A monitor with its rules, diagnoses and incidents in virtual time, after 20 quiet seconds. */
const start = (first: Seen = {}) => {
  let now = 0;
  let monitor = createMonitor({ name: 'm', boot: 'b' });
  let diagnoser = createDiagnoser(monitor.state);
  let states: ReadonlyMap<string, RuleState> = new Map();
  const samples = createTestSamples();
  const heardAt = new Map<string, number>();
  const resolved: string[] = [];
  const projection = () => monitor.state.projection();
  const around = surroundingsOf(samples);
  const step = (input: Input): void => {
    const { series, failures } = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(failures, []);
    for (const { at, values, stale } of series) {
      for (const { labels, value } of values) samples.append(labels, { at, value, stale: false });
      for (const labels of stale) samples.append(labels, { at, value: Number.NaN, stale: true });
    }
  };
  const boot = (past: Past | null): void => {
    step({ kind: 'restored', past });
    step({ kind: 'configured', config, discovered: new Map() });
  };
  const probe = (node: string, isOk: boolean): void => {
    const times = { sentAt: now, at: now, monoAt: now, rttMs: 1 };
    const answer = {
      ...times,
      outcome: isOk ? 'ok' : 'timeout',
      error: null,
      body: null,
      status: null,
    } as const;
    step({ kind: 'answer', key: `${node[0]}/${node}/liveness`, answer });
  };
  const report = (seen: NonNullable<Seen>): void => {
    const nodes = new Map<string, Sighting>();
    for (const node of NODES) {
      const state = seen[node] ?? 'up';
      if (state === 'up') heardAt.set(node, now);
      if (node.startsWith('f')) probe(node, state === 'up');
      nodes.set(`${node[0]} ${addressOf(node)}`, {
        decision: { state, flags: [], certainty: { kind: 'inferred', confidence: 0.9 } },
        phi: state === 'up' ? 0 : 20,
        silentMs: state === 'unknown' ? null : now - (heardAt.get(node) ?? 0),
      });
    }
    step({ kind: 'witnessed', testimony: { observer: 'oslo', madeAt: now, isDelayed: false, nodes } });
  };
  /** @param cut the nodes that the server doesn't hear */
  const run = (seconds: number, seen: Seen, cut: readonly string[] = []): void => {
    for (const end = now + seconds * 1000; now < end; now += 50) {
      step({ kind: 'tick', loopCounters: {} });
      if (now % 500 === 0 && seen !== null) report(seen);
      if (now % 1000 !== 0) continue;
      for (const node of NODES.slice(2)) probe(node, !cut.includes(node));
      for (const event of [
        ...diagnoser.evaluate({ wall: now, mono: now }),
        ...incidentChanges(projection(), now),
      ])
        step({ kind: 'event', event, actor: null });
      const made = runSync(evaluateGroup({ ...builtinRules, rules }, now, states, around));
      states = made.rules;
      for (const { to, alert } of made.transitions)
        if (to === 'resolved') resolved.push(alert.labels.alertname ?? '');
    }
  };
  boot(null);
  run(20, first);
  return {
    run,
    resolved,
    projection,
    held: () =>
      [...states.values()].flatMap(({ alerts }) => [...alerts.values()].map(({ held }) => held?.by)),
    /** The nodes of the incidents that haven't ended. */
    failing: () =>
      [...projection().incidents.values()]
        .flatMap(({ nodes, endedAt }) => (endedAt === null ? nodes : []))
        .toSorted(),
    restart: (downMs: number): void => {
      const past = {
        projection: projectionToJson(projection()),
        pools: monitor.state.learned(),
        lastAliveAt: now,
      };
      now += downMs;
      monitor = createMonitor({ name: 'm', boot: String(now) });
      diagnoser = createDiagnoser(monitor.state);
      boot(past);
    },
  };
};

void test('alerts and incidents outlast an observer’s silence and both restarts, and end with the outage', () => {
  const { run, resolved, held, failing, restart } = start();
  run(5, { f1: 'down' });
  run(20, null);
  assert.deepEqual(held(), ['no-data', 'no-data']);
  restart(48 * 3_600_000);
  run(20, null);
  run(70, { f1: 'unknown' });
  assert.deepEqual([resolved, failing()], [[], ['f1']]);
  run(3, { f1: 'down' });
  assert.deepEqual(held(), [undefined, undefined]);
  run(15, {});
  assert.deepEqual([resolved, failing()], [['NodeDown', 'Any'], []]);
});

void test('ObserverSilent outlasts the first seconds after a start, in which its series is missing', () => {
  const samples = createTestSamples();
  samples.append(
    { __name__: 'quorate_monitor_trouble', kind: 'observer' },
    { at: 0, value: 1, stale: false },
  );
  const around = { ...surroundingsOf(samples), runsSince: 600_000 };
  const fired = runSync(evaluateGroup(builtinRules, 1000, new Map(), around)).rules;
  const changesAt = (at: number) =>
    runSync(evaluateGroup(builtinRules, at, fired, around)).transitions.map(({ to }) => to);
  assert.deepEqual([changesAt(605_000), changesAt(635_000)], [[], ['resolved']]);
});

void test('a silent observer keeps no alert about other targets', () => {
  const { run, resolved } = start();
  run(20, null, ['n1']);
  run(5, null);
  assert.deepEqual(resolved, ['NodeDown', 'Near']);
});

void test('an alert about all nodes doesn’t wait for one that was never known', () => {
  const { run, resolved } = start({ f2: 'unknown' });
  run(5, { f1: 'down', f2: 'unknown' });
  run(5, { f2: 'unknown' });
  assert.deepEqual(resolved, ['NodeDown', 'Any']);
});

void test('a node is down since the observer last heard it', () => {
  const { run, projection } = start();
  run(60, {}, ['n1']);
  run(20, { n1: 'down' }, ['n1']);
  const { nodes, clusters } = projection();
  assert.deepEqual([nodes.get('n1')?.lastHeardAt, clusters.get('n')?.diagnosis?.since], [79_500, 79_500]);
});

void test('a server without a network follows its observer', () => {
  const { run, projection, failing, resolved } = start();
  const shown = () => NODES.map((node) => projection().nodes.get(node)?.state);
  // The observer lost n3 together with us, which may be the same broken path.
  run(20, { n3: 'down' }, NODES);
  run(10, { f1: 'down', n1: 'down', n3: 'down' }, NODES);
  assert.deepEqual(shown(), ['down', 'up', 'down', 'up', 'up']);
  assert.deepEqual(failing(), ['f1', 'n1']);
  run(10, {}, NODES);
  assert.notEqual(projection().monitor.isolatedSince, null);
  assert.deepEqual([resolved.toSorted(), failing()], [['Any', 'Near', 'NodeDown', 'NodeDown'], []]);
});
