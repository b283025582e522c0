import assert from 'node:assert/strict';
import { hostname } from 'node:os';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { createMonitor } from '../monitor.ts';
import { gatewaysIn, withCanaries } from './canaries.ts';

test('reads default gateways from the Linux routing table', () => {
  const routes = [
    'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT',
    'eth0\t00000000\t0102A8C0\t0003\t0\t0\t100\t00000000\t0\t0\t0',
    'eth0\t0002A8C0\t00000000\t0001\t0\t0\t100\t00FFFFFF\t0\t0\t0',
    'tun0\t00000000\t00000000\t0001\t0\t0\t50\t00000000\t0\t0\t0',
  ].join('\n');
  assert.deepEqual(gatewaysIn(routes), ['192.168.2.1']);
});

/** The canaries that a monitor plans to probe. Nothing carries out its plan. */
const canariesOf = (self: string, target: string, how = 'pull: { path: / }'): readonly string[] => {
  const job = `{ name: web, ${how}, static_configs: [{ targets: ["${target}"] }] }`;
  const loaded = loadConfig(`self: { ${self} }\nheartbeats: [${job}]`, 'q.yml');
  assert.ok(loaded.ok);
  const { probes } = createMonitor({ name: 'm', boot: 'b' }).step(
    { kind: 'configured', config: withCanaries(loaded.config), discovered: new Map() },
    { wall: 0, mono: 0 },
  );
  assert.ok(probes);
  return probes.filter(({ endpoint }) => endpoint === 'canary').map(({ node }) => node);
};
const OUTSIDE = 'external_url: "https://quorate.example"';

test('configured canaries replace the default ones', () => {
  assert.deepEqual(canariesOf('canary: ["10.0.0.1:22"]', '127.0.0.1:80'), ['10.0.0.1:22']);
  assert.deepEqual(canariesOf(`canary: [], ${OUTSIDE}`, 'web.example:80'), []);
});

test('default canaries are probed only while a target on another machine is', () => {
  assert.ok(canariesOf(OUTSIDE, 'web.example:80').includes('quorate.example:443'));
  assert.ok(
    !canariesOf('external_url: "http://localhost:9320"', 'web.example:80').includes('localhost:9320'),
  );
  for (const host of ['127.0.0.2', 'localhost', 'web.localhost', '[::1]', hostname()])
    assert.deepEqual(canariesOf(OUTSIDE, `${host}:80`), [], host);
  assert.deepEqual(canariesOf(OUTSIDE, 'batch-1', 'push: {}'), []);
});

test('the environment can switch default canaries off', (t) => {
  process.env.QUORATE_DEFAULT_CANARIES = 'off';
  t.after(() => delete process.env.QUORATE_DEFAULT_CANARIES);
  assert.deepEqual(canariesOf(OUTSIDE, 'web.example:80'), []);
});
