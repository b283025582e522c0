import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics, startRaft } from '#lib/engine/testdata/servers.ts';
import { RisksSchema } from '#lib/risks/api/schema.ts';

import { EmbedSchema, NewSnippetSchema } from './schema.ts';

// Both are single members on the host of the exporter.
const orders = await startRaft('orders', ['orders-1'], '7');
const billing = await startRaft('billing', ['billing-1'], '7');
const host = await serveMetrics(
  () => `node_uname_info{nodename="db"} 1
node_filesystem_size_bytes{mountpoint="/"} 100e9
node_filesystem_avail_bytes{mountpoint="/"} 5e9
`,
);
const quorate = await startQuorate({
  config: `
clusters: [${orders.config}, ${billing.config}]
scrape_configs: [{ job_name: node, scrape_interval: 1s, static_configs: [{ targets: ["${host.address}"] }] }]
`,
});
after(async () => {
  await quorate.stop();
  await Promise.all([orders.stop(), billing.stop(), host.stop()]);
});
const { risks } = await eventually('three risks', async () => {
  const listing = await read(RisksSchema, 'GET /api/risks');
  return listing.risks.length === 3 && listing;
});

const readPanel = async (options: object) => {
  const { path } = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel: 'risks', ...options } });
  const data = await read(EmbedSchema, `GET ${path.replace('?', '/data?')}&lang=en`);
  assert.ok(data.panel === 'risks');
  return data;
};

test('the panel of one cluster names no node of another on the same host', async () => {
  assert.ok(risks[0]?.nodes.includes('billing-1'));
  const data = await readPanel({ cluster: 'orders' });
  assert.deepEqual(
    data.risks.map(({ title }) => title.text),
    ['orders-1 has used 95% of its disk space (/).', 'orders has only one member.'],
  );
  assert.doesNotMatch(JSON.stringify(data), /billing/);
});

test('an accepted risk is only counted, without its reason', async () => {
  const body = { reason: 'ticket 4711', until: new Date(Date.now() + 3_600_000).toISOString() };
  assert.equal((await send(`PUT /api/risks/${risks[0]?.id}/acceptance`, { body })).status, 204);
  const data = await readPanel({});
  assert.equal(data.headline.title.text, '2 risks are open, and 1 is accepted.');
  assert.deepEqual(
    data.risks.map(({ kind }) => kind),
    ['single-member', 'single-member'],
  );
  assert.doesNotMatch(JSON.stringify(data), /ticket/);
});

test('a panel of a past time claims nothing', async () => {
  const {
    headline,
    counts,
    risks: shown,
  } = await readPanel({ at: new Date(Date.now() - 1000).toISOString() });
  assert.deepEqual(
    [headline.mark, headline.title.text, counts, shown],
    ['unknown', 'Risks are only known for the present.', null, []],
  );
});
