import { createServer } from 'node:http';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import type { NodesDto } from '#lib/status/schema.ts';

import { openPage } from './open-page.ts';

/** Node names that a careless or hostile system might use. */
const NAMES = {
  override: 'kv\u202egnp.exe',
  arabic: '\u0639\u0642\u062f\u0629-1',
  chinese: '数据库-1 🦊',
  markup: '<script>document.title="owned"</script>',
  long: 'n'.repeat(200),
} as const;
const ALL = Object.values(NAMES);

const server = createServer((_request, response) =>
  response
    .writeHead(200, { 'content-type': 'text/plain; version=0.0.4' })
    .end(ALL.map((name) => `odd{owner=${JSON.stringify(name)}} 1\n`).join('')),
);
let product: Product;
let pushing: NodeJS.Timeout;
test.beforeAll(async () => {
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  product = await startProduct({
    config: `heartbeats: [{ name: fleet, push: { interval: 1s } }]
scrape_configs: [{ job_name: odd, scrape_interval: 1s, static_configs: [{ targets: ['127.0.0.1:${port}'] }] }]
self: { scrape_targets_as_nodes: false }
`,
  });
  const push = () =>
    void product
      .change(
        'POST /api/heartbeats',
        ALL.map((node) => ({ node, labels: { zone: node } })),
      )
      .catch(() => undefined);
  push();
  pushing = setInterval(push, 1000);
  await product.change('PUT /api/rules/groups/g', { intervalMs: 1000 }, 0);
  await product.change('POST /api/rules', { group: 'g', name: 'Odd', expr: 'odd == 1' });
  await eventually('every name has its node', async () => {
    const { nodes } = await product.get<NodesDto>('/api/nodes');
    return nodes.filter((node) => node.state === 'up').length === ALL.length;
  });
  await eventually('every name has its alert', async () => {
    const { alerts } = await product.get<AlertsDto>('/api/alerts');
    return alerts.filter((alert) => alert.state === 'firing' && alert.rule === 'Odd').length === ALL.length;
  });
});
test.afterAll(async () => {
  clearInterval(pushing);
  server.closeAllConnections();
  server.close();
  await product.stop();
});

const idOf = async (name: string): Promise<string> => {
  const { nodes } = await product.get<NodesDto>('/api/nodes');
  return nodes.find((node) => node.name === name.replace('\u202e', '\\u202e'))?.id ?? '';
};

test('hostile names don’t alter any text or make a page scroll sideways on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 360, height: 780 });
  const snippets = await Promise.all(
    [{ panel: 'suspicion', cluster: 'fleet' }, { panel: 'alerts' }, { panel: 'chart', query: 'odd' }].map(
      async (snippet) => (await product.change<NewSnippetDto>('POST /api/embeds', snippet)).path,
    ),
  );
  const nodes = await Promise.all(ALL.map(async (name) => `/nodes/${encodeURIComponent(await idOf(name))}`));
  for (const path of [
    '/',
    '/nodes',
    '/topology?cluster=fleet',
    '/topology?cluster=fleet&view=table',
    '/clusters/fleet',
    '/alerts',
    '/rules',
    '/settings/targets',
    ...snippets,
    ...nodes,
  ]) {
    await page.goto(product.url + path);
    await expect(page.locator('body')).toContainText(/n{20}|exe|fleet|odd/i);
    const seen = await page.evaluate(() => ({
      controls: /[\u202a-\u202e\u2066\u2067]/.test(
        document.body.outerHTML.replace(/<script[^]*?<\/script>/g, ''),
      ),
      title: document.title,
      sideways: document.documentElement.scrollWidth - document.documentElement.clientWidth,
    }));
    expect({ path, ...seen }).toEqual({
      path,
      controls: false,
      title: expect.not.stringMatching(/^owned$/),
      sideways: 0,
    });
  }
});

test('a bidi override in a name is shown escaped and doesn’t reorder the text', async ({ page }) => {
  await openPage(page, `${product.url}/nodes/${encodeURIComponent(await idOf(NAMES.override))}`);
  await expect(page.getByRole('heading', { level: 1 })).toContainText('kv\\u202egnp.exe');
});
