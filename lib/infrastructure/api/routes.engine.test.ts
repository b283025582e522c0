import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { assertRejected, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { istioMetrics } from '../testdata/istio.ts';
import { InfrastructureSchema } from './schema.ts';

let requests = 0;
const exporter = await serveMetrics(() => {
  requests += 10;
  const call = { from: 'web.shop', to: 'cart.shop', service: 'cart.shop' };
  return `${istioMetrics([
    { ...call, requests },
    { ...call, code: '503', requests },
  ])}node_uname_info{nodename="db-1"} 1
node_memory_MemAvailable_bytes 25
node_memory_MemTotal_bytes 100
`;
});
const quorate = await startQuorate({
  config: `scrape_configs: [{ job_name: mesh, scrape_interval: 1s, static_configs: [{ targets: ["${exporter.address}"] }] }]\n`,
});
after(async () => {
  await quorate.stop();
  await exporter.stop();
});

test('the calls and hosts in scraped metrics are the same when they are read later, for that time', async () => {
  const path = 'GET /api/infrastructure';
  // Samples carry the time when their scrape began, so a scrape in flight still changes what is read for that time.
  const now = await eventually('there are two scrapes, and none is in flight', async () => {
    const seen = await read(InfrastructureSchema, path);
    assert.deepEqual(await read(InfrastructureSchema, `${path}?at=${seen.at}`), seen);
    return (seen.calls[0]?.requestsPerSecond ?? 0) > 0 && seen;
  });
  assert.deepEqual(
    now.calls.map(({ from, to, errorShare, isFailing }) => [from.id, to.id, errorShare, isFailing]),
    [['shop/web', 'shop/cart', 0.5, true]],
  );
  assert.deepEqual(
    now.hosts.map(({ name, node, memoryShare, cpuShare }) => [name, node, memoryShare, cpuShare]),
    [['db-1', exporter.address, 0.75, null]],
  );
  const node = await read(InfrastructureSchema, `${path}?at=${now.at}&node=${exporter.address}`);
  assert.deepEqual([node.hosts, node.calls], [now.hosts, []]);
  await assertRejected([[`${path}?node=x`, 404, 'not-found', 'no node is called "x"']]);
});
