import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import type { Fields } from '#lib/model/clusters/fields.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';

import { planOf } from './plan.ts';
import type { Circumstances, Plan } from './plan.ts';
import { createPlanning } from './planning.ts';
import { createPushes } from './nodes/pushes.ts';

const NOTHING: Circumstances = {
  discovered: new Map(),
  pushed: new Map(),
  without: new Set(),
  found: () => null,
  leader: () => null,
};
const configOf = (text: string) => {
  const loaded = loadConfig(text, 'q.yml');
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config;
};
const plan = (text: string, more: Partial<Circumstances> = {}): Plan =>
  planOf(configOf(text), { ...NOTHING, ...more });
const probesOf = ({ probes }: Plan): string[] =>
  probes.map(({ key, url, intervalMs }) => `${key} ${url} ${intervalMs / 1000} s`);

test('heartbeat jobs probe their targets as configured, or wait for heartbeats', () => {
  const planned = plan(`
heartbeats:
  - name: web
    interval: 5s
    pull: { scheme: https, path: /healthz, status: [200, 204] }
    static_configs:
      - { targets: ["10.0.0.1:443"], labels: { node: web-1, zone: a, host: h1 } }
      - { targets: ["10.0.0.2"] }
  - { name: mail, tcp: {}, static_configs: [{ targets: ["[fd00::1]:25", mx.example] }] }
  - { name: batch, push: { interval: 30s }, static_configs: [{ targets: [nightly] }] }
`);
  assert.deepEqual(probesOf(planned), [
    'web/web-1/liveness https://10.0.0.1:443/healthz 5 s',
    'web/10.0.0.2/liveness https://10.0.0.2/healthz 5 s',
    'mail/[fd00::1]:25/liveness tcp://[fd00::1]:25 1 s',
    'mail/mx.example/liveness tcp://mx.example 1 s',
  ]);
  const { target } = planned.probes[3] ?? assert.fail();
  assert.deepEqual(target, { kind: 'tcp', host: 'mx.example', port: 80 });
  assert.deepEqual(
    [...planned.nodes.values()].map(({ id, host, etaMs, liveness, pool }) => [
      id,
      host,
      etaMs,
      liveness === null,
      pool,
    ]),
    [
      ['web-1', 'h1', 5000, false, 'web'],
      ['10.0.0.2', '10.0.0.2', 5000, false, 'web'],
      ['[fd00::1]:25', 'fd00::1', 1000, false, 'mail'],
      ['mx.example', 'mx.example', 1000, false, 'mail'],
      ['nightly', 'nightly', 30_000, true, 'batch'],
    ],
  );
  assert.deepEqual(planned.nodes.get('web-1')?.labels, { zone: 'a', host: 'h1' });
});

test('a member keeps its name beside checks with the same one, and a target that is listed twice is probed once', () => {
  const text = `
clusters:
  - { name: kv, system: raft, members: [{ node: n1, address: "10.0.0.1:8080", zone: a }] }
heartbeats:
  - name: machines
    pull: {}
    static_configs: [{ targets: ["10.0.0.1:9100", "10.0.0.9:9100"], labels: { node: n1 } }]
`;
  const group = { targets: [toHostPort('10.0.0.2:9100')], labels: { rack: 'r1', __meta: 'x' } };
  const planned = plan(text, { discovered: new Map([['machines', [group, group]]]) });
  assert.deepEqual(
    probesOf(planned).filter((line) => line.includes('liveness') || line.includes('heartbeat')),
    [
      'kv/n1/heartbeat http://10.0.0.1:8080/heartbeat 1 s',
      'machines/machines.n1/liveness http://10.0.0.1:9100/ 1 s',
      'machines/machines.n1@10.0.0.9:9100/liveness http://10.0.0.9:9100/ 1 s',
      'machines/10.0.0.2:9100/liveness http://10.0.0.2:9100/ 1 s',
    ],
  );
  assert.equal(planned.nodes.get('n1')?.pool, 'kv');
  assert.deepEqual(planned.nodes.get('10.0.0.2:9100')?.labels, { rack: 'r1' });
  assert.deepEqual(
    [...planned.clusters.values()].map(({ id, members }) => [id, members.map(({ node }) => node)]),
    [
      ['kv', ['n1']],
      ['machines', ['machines.n1', 'machines.n1@10.0.0.9:9100', '10.0.0.2:9100']],
    ],
  );
});

test('an endpoint that a member doesn’t have is requested again only after the next configuration', () => {
  const config = configOf(
    'clusters: [{ name: kv, system: raft, members: [{ node: n1, address: "10.0.0.1:1" }] }]',
  );
  const planning = createPlanning(createPushes(), () => undefined);
  assert.equal(planning.next(new Map()), null, 'nothing is configured yet');
  planning.configure(config, new Map());
  const endpoints = (): readonly string[] | null =>
    planning.next(new Map())?.probes.flatMap(({ endpoint }) => (endpoint === 'client' ? [] : endpoint)) ??
    null;
  assert.deepEqual(endpoints(), ['liveness', 'status']);
  const answered = (key: string, endpoint: string, status: number): void => {
    const spec = planOf(config, NOTHING).probes[0] ?? assert.fail();
    const answer: ProbeAnswer = {
      ...{ sentAt: 0, at: 0, monoAt: 0, outcome: 'http-status', rttMs: 1, error: '', body: null },
      status,
    };
    planning.read({ ...spec, key, endpoint }, answer);
  };
  answered('kv/n1/status', 'status', 503);
  answered('kv/n1/heartbeat', 'liveness', 404);
  assert.equal(endpoints(), null, 'it may just be starting');
  answered('kv/n1/status', 'status', 404);
  assert.deepEqual(endpoints(), ['liveness', 'status', 'metrics'], 'metrics tell the same');
  planning.configure(config, new Map());
  assert.deepEqual(endpoints(), ['liveness', 'status']);
});

test('members that left aren’t monitored, unless nobody is left to say when they are back', () => {
  const text = `
clusters:
  - name: fleet
    system: serf
    members:
      - { node: web-1, address: "10.0.0.1:7373" }
      - { node: web-2, address: "10.0.0.2:7373" }
`;
  const nodesWithout = (...names: string[]): string[] => [
    ...plan(text, { departed: () => new Set(names.map(toNodeId)) }).nodes.keys(),
  ];
  assert.deepEqual(nodesWithout(), ['web-1', 'web-2']);
  assert.deepEqual(nodesWithout('web-1'), ['web-2']);
  assert.deepEqual(nodesWithout('web-1', 'web-2'), ['web-1', 'web-2']);
});

test('a write goes to no member that has yet to show that it belongs', () => {
  const writesOf = (
    system: string,
    leader: string,
    known: Readonly<Record<string, Fields>>,
    proven: string[] = [],
  ) =>
    plan(
      `clusters: [{ name: db, system: ${system}, seeds: ['a:1'], write_check: {}, basic_auth: { username: q, password: p } }]`,
      {
        leader: () => toNodeId(leader),
        known: (_cluster, node) => known[node] ?? {},
        found: () => ({
          system,
          errors: {},
          members: ['a:1', 'b:1', 'c:1', 'd:1'].map((id) => ({
            ...{ id, otherId: null, name: null, address: toHostPort(id) },
            ...(proven.includes(id) && { isProven: true }),
          })),
        }),
      },
    ).probes.flatMap(({ target, node }) =>
      target.kind === 'client' && target.write ? [node, ...target.others] : [],
    );
  const [own, foreign] = [
    { role: 'peer', groupId: 'g' },
    { role: 'peer', groupId: 'h' },
  ];
  assert.deepEqual(writesOf('galera', 'a:1', { 'a:1': own, 'b:1': foreign, 'c:1': own }), ['a:1', 'c:1']);
  assert.deepEqual(writesOf('mysql', 'b:1', { 'b:1': { role: 'leader' } }), []);
  assert.deepEqual(writesOf('mysql', 'b:1', { 'b:1': { role: 'leader' } }, ['b:1']), ['b:1']);
});
