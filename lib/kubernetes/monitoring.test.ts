import assert from 'node:assert/strict';
import { test } from 'node:test';

import { addressAt } from '#lib/consensus/readings/client-addresses.ts';
import type { ClusterConfig } from '#lib/detection/monitor-config.ts';
import { planOf } from '#lib/detection/plan.ts';
import type { Circumstances } from '#lib/detection/plan.ts';
import { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import { playJob } from '#lib/detection/testdata/job.ts';
import { inEnglish } from '#lib/messages/english.ts';
import { podLookup } from '#lib/model/clusters/pod.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { serveTcp } from '#lib/probes/testdata/greeting-servers.ts';
import { systemClock as clock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { connectKafka } from '#lib/systems/kafka/network/connection.ts';

import { playThree } from './testdata/world.ts';

const STRIMZI = {
  'strimzi.io/kind': 'Kafka',
  'strimzi.io/component-type': 'kafka',
  'strimzi.io/cluster': 'db',
};

const probesOf = (cluster: ClusterConfig, more: Partial<Circumstances> = {}) => {
  const loaded = loadConfig('', 'q.yml');
  assert.ok(loaded.ok);
  const nothing = { discovered: new Map(), pushed: new Map(), without: new Set<string>() };
  const circumstances = { ...nothing, found: () => null, leader: () => null, ...more };
  return planOf({ ...loaded.config, clusters: [cluster] }, circumstances).probes;
};
const hostsOf = (probes: ReturnType<typeof probesOf>) => [
  ...new Set(probes.map(({ url }) => new URL(url).hostname)),
];

test('the address that a member gives for its clients is only used for its port', () => {
  const { config } = playThree({ labels: { application: 'spilo', 'cluster-name': 'db' } }).world.entry();
  const known = () => ({ clientAddresses: ['192.0.2.1:5433 10.0.0.10:8008 db-0'] });
  const { isOnPods: _isOnPods, ...inFile } = config;
  assert.ok(hostsOf(probesOf(inFile, { known })).includes('192.0.2.1'));
  assert.deepEqual(hostsOf(probesOf(config, { known })), ['10.0.0.10', '10.0.0.11', '10.0.0.12']);
});

test('a broker that Kafka lists is probed only if it is a pod of that namespace', () => {
  const { entries, platform } = playThree({ labels: STRIMZI }).world.look();
  const members = ['db-0.db.shop.svc', '192.0.2.1'].map((host, i) => ({
    id: `${i}`,
    otherId: null,
    name: null,
    address: addressAt(host, 9092),
  }));
  const found = () => ({ system: 'kafka', members, errors: {} });
  const probes = probesOf(entries[0]?.config ?? assert.fail(), { found, podAt: podLookup(platform.pods) });
  assert.deepEqual(hostsOf(probes), ['db-0.db.shop.svc']);
});

test('no request of Kafka goes to a host that isn’t a pod of its cluster', async (t) => {
  const { port, seen } = await serveTcp(t, (socket) => socket.end());
  const { access } = playThree({ labels: STRIMZI }).world.entry().config;
  const options = { connector: createConnector(), clock, onSocket: () => undefined };
  await assert.rejects(
    connectKafka({ host: '127.0.0.1', port, isTls: false, access }, options, t.signal),
    /is no pod/,
  );
  assert.equal(seen.connections, 0);
});

test('nothing is sent to the last address of a pod that is gone', async (t) => {
  const { port, seen } = await serveTcp(t, (socket) => socket.end());
  const { world, pods } = playThree({ ip: '127.0.0.1', ports: { client: port } });
  world.look();
  const { config } = world.remove(...pods).entries[0] ?? assert.fail();
  const specs = probesOf(config).filter(({ url }) => url.includes('127.0.0.1'));
  assert.ok(specs.length > 0);
  for (const spec of specs) {
    const ignored = { onReset: () => undefined, onLate: () => undefined };
    const prober = createPlannedProber(spec.target, {
      ...ignored,
      clock,
      connector: createConnector(),
      spec,
      index: 0,
    });
    const { outcome } = await new Promise<ProbeAnswer>((resolve) => void prober.probe(true, resolve));
    assert.equal(outcome, 'refused');
  }
  assert.equal(seen.connections, 0);
});

test('a discovery that finds nothing says so', () => {
  for (const config of [
    'kubernetes: {}\nclusters: [{ name: shop.db, system: etcd }]',
    'clusters: [{ name: shop.db, system: etcd, kubernetes_sd_configs: [{ role: pod }] }]',
    'heartbeats: [{ name: shop.db, kubernetes_sd_configs: [{ role: pod }] }]',
  ]) {
    const { state, step } = playJob(config);
    step({ kind: 'tick', loopCounters: { main: 0, data: 0 } });
    const { sentence } = state.projection().clusters.get('shop.db') ?? assert.fail(config);
    assert.equal(inEnglish(sentence), 'Service discovery has found no member of shop.db.');
  }
});
