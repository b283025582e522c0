import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { explain } from '#lib/diagnosis/explain/explain.ts';
import { projectionToJson } from '#lib/events/projection.ts';
import { renderText } from '#lib/messages/render.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Input, Past } from '../machine.ts';
import { createMonitor } from '../monitor.ts';
import { TICK_MS } from '../self/self-monitoring.ts';

type Result = Pick<ProbeAnswer, 'outcome' | 'error' | 'status'>;
const failed = (outcome: Result['outcome'], error: string): Result => ({ outcome, error, status: null });
const answered = (status: number): Result => ({
  outcome: 'http-status',
  error: `/ answered ${status}`,
  status,
});
const OK: Result = { outcome: 'ok', error: null, status: 200 };
const REFUSED = failed('refused', 'connect ECONNREFUSED');
const TIMEOUT = failed('timeout', 'no response');
const NO_ANSWERS = [TIMEOUT, failed('unreachable', 'getaddrinfo ENOTFOUND')];
const TURNED_AWAY = [
  answered(401),
  answered(404),
  answered(502),
  failed('tls', 'bad certificate'),
  failed('reset', 'other side closed'),
];

const jobOf = (how: string): string =>
  `heartbeats: [{ name: x, ${how}, static_configs: [{ targets: ["web:80"] }] }]`;
const WEB = jobOf('pull: { path: / }');
const ETCD = `clusters: [{ name: x, system: etcd, members: [${[1, 2, 3].map((i) => `{ node: n${i}, address: "h:${i}" }`).join()}] }]`;

/** A monitor and its diagnosis in virtual time. Each endpoint is probed once a second. */
const play = (config: string, past: Past | null = null, from: Ms = 0) => {
  const loaded = loadConfig(config, 'q.yml');
  assert.ok(loaded.ok);
  const monitor = createMonitor({ name: 'm', boot: `b${from}` });
  const { projection } = monitor.state;
  const diagnoser = createDiagnoser(monitor.state);
  const events: string[] = [];
  const series = new Map<string | undefined, number>();
  let probes: readonly ProbeSpec[] = [];
  let now = from;
  const step = (input: Input): void => {
    const effects = monitor.step(input, { wall: now, mono: now });
    assert.deepEqual(effects.failures, []);
    probes = effects.probes ?? probes;
    events.push(...effects.events.map(({ kind, title }) => `${kind} ${renderText(title, 'en')}`));
    for (const { labels, value } of effects.series.flatMap(({ values }) => values))
      series.set(labels.__name__, value);
  };
  step({ kind: 'restored', past });
  step({ kind: 'configured', config: loaded.config, discovered: new Map() });
  return {
    events,
    series,
    push: (node: string): void =>
      step({
        kind: 'heartbeats',
        jobs: ['x'],
        heartbeats: [{ node, labels: {}, incarnation: null, seq: null, intervalMs: null, arrivedAt: now }],
      }),
    stop: (): [string, Past, Ms] => [
      config,
      { projection: projectionToJson(projection()), pools: {}, lastAliveAt: now },
      now + 1000,
    ],
    /** @returns the level and the headline afterwards */
    run: (seconds: number, result: Result, byNode: Readonly<Record<string, Result>> = {}): string => {
      for (const end = now + seconds * 1000; now < end; now += TICK_MS) {
        for (const { key, node } of now % 1000 === 0 ? probes : []) {
          const body = Buffer.from(
            JSON.stringify({
              header: { member_id: node.slice(1) },
              leader: '1',
              raftTerm: '2',
              raftIndex: '9',
            }),
          );
          step({
            kind: 'answer',
            key,
            answer: {
              sentAt: now,
              at: now,
              monoAt: now,
              rttMs: 1,
              body,
              ...(byNode[key] ?? byNode[node] ?? result),
            },
          });
        }
        step({ kind: 'tick', loopCounters: { main: now, data: now } });
        for (const event of diagnoser.evaluate({ wall: now, mono: now }))
          step({ kind: 'event', event, actor: null });
      }
      const cluster = projection().clusters.get('x') ?? assert.fail();
      const { level, sentence, why } = cluster;
      const { cause, next } = explain(cluster, (id) => projection().nodes.get(id));
      const texts = [sentence, why, ...cause.filter((text) => text !== why), next];
      return `${level}: ${texts.flatMap((text) => (text == null ? [] : renderText(text, 'en'))).join(' ')}`;
    },
  };
};

test('a target that has never succeeded is down with its reason, stays so after a restart, and recovers', () => {
  for (const result of [answered(503), REFUSED, ...TURNED_AWAY, ...NO_ANSWERS]) {
    const expected = new RegExp(`^lost: .*Reason: ${result.error}`);
    const first = play(WEB);
    assert.match(first.run(31, result), expected);
    const second = play(...first.stop());
    assert.match(second.run(40, result), expected);
    assert.deepEqual(
      second.events.filter((event) => event.startsWith('node.')),
      [],
    );
    assert.equal(second.run(45, OK), 'healthy: x is up.');
  }
});

test('a restart gives a failing target no new grace period', () => {
  const first = play(WEB);
  assert.match(first.run(20, TIMEOUT), /^unknown/);
  assert.match(play(...first.stop()).run(11, TIMEOUT), /^lost/);
});

test('a node that never pushes is down after two of its intervals', () => {
  const { run } = play(jobOf('push: { interval: 1m }'));
  assert.match(run(110, OK), /^unknown/);
  assert.match(run(15, OK), /^lost: .*No heartbeat has ever arrived.*can push/);
});

test('without a canary, nodes that all stop pushing are down', () => {
  const { run, push } = play('heartbeats: [{ name: x, push: { interval: 1s } }]');
  for (let i = 0; i < 5; i += 1) {
    ['a', 'b', 'c'].forEach(push);
    run(1, OK);
  }
  assert.match(run(40, OK), /^lost/);
});

test('an answer never blames host or network, and a single wrong one is no outage', () => {
  for (const result of [answered(503), ...TURNED_AWAY]) {
    const { run, events } = play(WEB);
    run(60, OK);
    run(1, result);
    run(10, OK);
    assert.doesNotMatch(events.join(), /node\.down/);
    assert.match(run(7, result), new RegExp(`^lost: .*${result.error}`));
    assert.doesNotMatch(run(60, result) + events.join(), /host|network|responded|frozen/);
    assert.doesNotMatch(run(40, TIMEOUT), /Reason/);
  }
});

test('a cluster that turns us away is unknown, and lost only when its members are gone', () => {
  for (const result of TURNED_AWAY) {
    const expected = new RegExp(`^unknown: Quorate can’t read x: ${result.error}`);
    const { run, events, series, stop } = play(ETCD);
    assert.match(run(20, OK), /^healthy/);
    assert.match(run(60, result), expected);
    run(2, TIMEOUT);
    assert.match(run(5, result), expected);
    assert.equal(series.get('quorate_cluster_unknown'), 1);
    assert.doesNotMatch(events.join(), /quorum\.lost|node\.down|network/);
    const restarted = play(...stop());
    assert.match(restarted.run(40, result), expected);
    assert.match(restarted.run(5, OK), /^healthy/);
    assert.match(run(35, REFUSED), /^lost/);
  }
});

test('members and seeds that were never reached make no quorum look lost', () => {
  for (const result of NO_ANSWERS)
    assert.match(play(ETCD).run(60, result), new RegExp(`^unknown: .*${result.error}`));
  for (const system of ['etcd', 'auto'])
    assert.match(
      play(`clusters: [{ name: x, system: ${system}, seeds: ["h:1"] }]`).run(60, REFUSED),
      /^unknown: .*ECONNREFUSED/,
    );
  assert.match(play(ETCD).run(31, REFUSED), /^lost/);
});

test('one unreadable member is counted, and the others still give a verdict', () => {
  const { run, series } = play(ETCD);
  assert.match(run(40, OK, { n3: answered(401) }), /^at-risk: .*401/);
  assert.equal(series.get('quorate_cluster_unreadable_members'), 1);
});

test('a network that has never worked doesn’t hold up verdicts about local clusters', () => {
  const { run } = play(
    `${ETCD.replaceAll('h:', 'localhost:')}\n${WEB.replace('x', 'y')}\nself: { canary: ["gw:53"] }`,
  );
  const remote = { 'web:80': TIMEOUT, 'gw:53': TIMEOUT };
  assert.match(run(40, OK, remote), /^healthy/);
  assert.match(run(5, REFUSED, { ...remote, n1: OK }), /^lost/);
});

test('a cluster that is first seen without its majority has lost its quorum', () => {
  assert.match(play(ETCD).run(10, REFUSED, { n1: OK }), /^lost/);
});

test('without responses after a restart, a cluster is at first neither healthy nor lost', () => {
  const first = play(ETCD);
  assert.match(first.run(5, OK), /^healthy/);
  const { run } = play(...first.stop());
  run(4, TIMEOUT);
  for (let i = 0; i < 5; i += 1) assert.match(run(1, TIMEOUT), /^unknown/, `after ${i + 5} s`);
});

test('a cluster whose statuses all come too late to count becomes unknown', () => {
  const { run } = play(ETCD);
  run(5, OK);
  const late = { ...OK, rttMs: 1500 };
  assert.match(run(15, late), /^unknown/);
  assert.match(run(2, OK), /^healthy/);
});

test('an exporter that is up, but can’t read its cluster, is no good news', () => {
  const { run } = play(
    'clusters: [{ name: x, system: kafka-exporter, members: [{ node: e, address: "h:1" }] }]',
  );
  const page = { ...OK, body: Buffer.from('<h1>Kafka Exporter</h1>') };
  const metrics = { ...OK, body: Buffer.from('kafka_brokers 3\n') };
  assert.match(run(5, page, { 'x/e/cluster': metrics }), /^healthy/);
  assert.match(run(1, page, { 'x/e/cluster': TIMEOUT }), /^healthy/);
  assert.match(run(1, page, { 'x/e/cluster': TIMEOUT }), /^unknown: .*timeout/);
  assert.match(run(1, page, { 'x/e/cluster': metrics }), /^healthy/);
});

test('another error of the same kind replaces the reason once it has lasted', () => {
  const { run } = play(WEB);
  assert.match(run(31, failed('http-status', 'closed in the handshake')), /closed in the handshake/);
  assert.match(run(5, failed('http-status', 'offline mode')), /Reason: offline mode/);
});
