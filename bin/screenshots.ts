import { mkdir } from 'node:fs/promises';
import path from 'node:path';

import { chromium } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { createSnippet } from '../e2e/frames.ts';
import { pushFleet } from '../e2e/pushed-fleet.ts';

/**
 * Takes screenshots of all pages, or only the named ones, in every theme and width, with one member down and one
 * broken link: `node bin/shoot.ts DIR [PAGE …]`.
 */
const [folder = 'docs/screenshots/all', ...wanted] = process.argv.slice(2);
const out = path.resolve(folder);
const isWanted = (name: string): boolean => wanted.length === 0 || wanted.includes(name);
const PAGES = {
  overview: '/',
  topology: '/topology?cluster=kv&node=',
  matrix: '/topology?cluster=kv&view=matrix',
  table: '/topology?cluster=kv&view=table',
  node: '/nodes/',
  nodes: '/nodes',
  targets: '/settings/targets',
  notifications: '/settings/notifications',
  consensus: '/clusters/kv',
  alerts: '/alerts',
  incidents: '/incidents',
  incident: '/incidents/1',
  rules: '/rules',
  rule: '/rules/ready-NodeDown',
  explore: `/explore?range=1h&expr=${encodeURIComponent('quorate_node_suspicion_phi{node=~"kv-.*"}')}`,
  'explore-stacked': `/explore?range=1h&draw=stacked&expr=${encodeURIComponent('rate(service_requests_total[1m])')}&expr=up`,
  'explore-values': '/explore?view=table&expr=up',
  traces: '/traces?range=1h',
  logs: '/logs?range=1h',
  'logs-patterns': '/logs?range=1h&view=patterns',
  instances: '/settings/instances',
  senders: '/settings/senders',
  'rule-new': '/rules/new?from=ready-QuorumAtRisk',
} as const;

const empty = await startProduct();
const product = await startProduct({ demo: true });
/** A monitor with a thousand pushing nodes. Later, nodes in one rack go silent one by one. */
const startLarge = async () => {
  const monitor = await startProduct({
    config: 'heartbeats:\n  - name: edge-fleet\n    push: { interval: 1s }\n',
  });
  const fleet = pushFleet(monitor, { nodes: 1000, perRack: 25, racksPerZone: 10 });
  return { product: monitor, fleet };
};
const large = isWanted('fleet') ? await startLarge() : null;
const browser = await chromium.launch({
  executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
});
try {
  await mkdir(out, { recursive: true });
  const cluster = await eventually('kv is healthy', async () => {
    const now = await product.get<ClusterDto>('/api/clusters/kv');
    return now.verdict.level === 'healthy' ? now : null;
  });
  await new Promise((resolve) => setTimeout(resolve, 60_000)); // so that the charts have data
  const others = cluster.members.map((member) => member.node).filter((node) => node !== cluster.leader?.node);
  const [a = '', b = '', c = ''] = others;
  const fault = (body: object) =>
    fetch(`${product.url}/api/demo/faults`, {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  await fault({ kind: 'kill', node: a });
  await fault({ kind: 'partition', node: b, peer: c, direction: 'to' });
  await eventually(
    'the cut is seen',
    async () => (await product.get<ClusterDto>('/api/clusters/kv')).brokenLinks.length === 1,
  );
  for (const node of large?.fleet.rack(27).slice(0, 14) ?? []) {
    large?.fleet.silence([node]);
    await new Promise((resolve) => setTimeout(resolve, 700));
  }
  const embed = await createSnippet(product.url, 'cluster', 'cluster=kv');
  for (const theme of ['light', 'dark'])
    for (const [width, lang] of [
      [1440, 'en'],
      [390, 'en'],
      [1440, 'zh'],
    ] as const) {
      const context = await browser.newContext({ viewport: { width, height: 900 } });
      const page = await context.newPage();
      const shoot = async (base: string, name: string, at: string): Promise<void> => {
        await context.addCookies([
          { name: 'theme', value: theme, url: base },
          { name: 'lang', value: lang, url: base },
        ]);
        await page.goto(base + at);
        await page.waitForTimeout(1500);
        await page.screenshot({
          path: path.join(out, `${name}-${theme}-${width}${lang === 'en' ? '' : `-${lang}`}.png`),
        });
      };
      for (const [name, at] of Object.entries(PAGES))
        if (isWanted(name))
          await shoot(product.url, name, at.endsWith('=') || at.endsWith('nodes/') ? at + c : at);
      if (isWanted('embed')) await shoot(product.url, 'embed', `${embed}&theme=${theme}`);
      if (isWanted('faults')) {
        await page.goto(product.url);
        await page.keyboard.press('f');
        await page.waitForTimeout(1500);
        await page.screenshot({
          path: path.join(out, `faults-${theme}-${width}${lang === 'en' ? '' : `-${lang}`}.png`),
        });
      }
      if (isWanted('start')) await shoot(empty.url, 'start', '/');
      if (large !== null) await shoot(large.product.url, 'fleet', '/');
      await context.close();
    }
} finally {
  await browser.close();
  await large?.fleet.stop();
  await Promise.all([product.stop(), empty.stop(), large?.product.stop()]);
}
