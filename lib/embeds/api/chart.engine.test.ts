import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

import { EmbedSchema, NewSnippetSchema } from './schema.ts';

const family = (name: string, unit: string): string =>
  `# TYPE ${name} gauge\n# UNIT ${name} ${unit}\n${name} 1\n`;
const target = await serveMetrics(
  () => `${family('used_bytes', 'bytes')}${family('secret_seconds', 'seconds')}# EOF\n`,
  'application/openmetrics-text; version=1.0.0',
);
const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]\n`,
});
after(async () => {
  await quorate.stop();
  await target.stop();
});

test('an embedded chart has the units of its own metrics, and of no others', async () => {
  const { path } = await read(NewSnippetSchema, 'POST /api/embeds', {
    body: { panel: 'chart', query: 'sum(used_bytes)', range: '5m' },
  });
  const units = async () => {
    const shown = await read(EmbedSchema, `GET ${path.replace('?', '/data?')}`);
    return shown.panel === 'chart' ? shown.units : {};
  };
  await eventually('the target was scraped', async () => 'used_bytes' in (await units()));
  assert.deepEqual(await units(), { used_bytes: 'bytes' });
});
