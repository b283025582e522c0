import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { isMissing } from '#bench/harness/program.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { ReceiverDto } from '#lib/alerting/receivers/api/schema.ts';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';
import { serve, serveMetrics } from '#lib/engine/testdata/servers.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';
import type { DemoDto } from '#lib/status/demo-schema.ts';
import type { ClustersDto, NodesDto } from '#lib/status/schema.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage, untilAlive } from './open-page.ts';
import { startPrometheus } from './prometheus.ts';

/** Without a configuration. Each test leaves nothing monitored, so that the next one finds the start page. */
let product: Product;
let dataDir: string;
test.beforeAll(async () => {
  dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-'));
  product = await startProduct({ dataDir });
});
test.afterAll(async () => {
  await product.stop();
  await rm(dataDir, { recursive: true, force: true, maxRetries: 5 });
});

/** Cleans up what a test started, even if it fails. */
const endings: (() => Promise<unknown>)[] = [];
test.afterEach(async () => {
  for (const end of endings.splice(0).toReversed()) await end();
});

test('the form reports unreachable and blocked addresses, even if they are typed before the page is interactive', async ({
  page,
}) => {
  const { promise: typed, resolve: letScriptsCome } = Promise.withResolvers<undefined>();
  await page.route('**/*.js', async (route) => {
    await typed;
    await route.continue();
  });
  await page.goto(`${product.url}/settings/targets`, { waitUntil: 'commit' });
  const field = page.getByRole('textbox', { name: 'Address' });
  await field.fill('127.0.0.1:1');
  letScriptsCome(undefined);
  await untilAlive(page);
  await expect(page.getByText('No response from 127.0.0.1:1.')).toBeVisible();
  await field.fill('http://0.0.0.0:1/health'); // leads to loopback if the guard fails
  await expect(page.getByText(/is a blocked address \(unspecified\)/)).toBeVisible();
  await field.fill('two words');
  await expect(page.getByText(/is not an address; write host:port/)).toBeVisible();
});

test('by keyboard, an address is entered on the start page, detected, monitored, kept after a restart, and removed', async ({
  page,
}) => {
  const { address, stop } = await serve((request, response) => {
    if (request.url === '/metrics') response.end('load 3\n');
    else response.writeHead(request.url === '/healthz' ? 200 : 404).end();
  });
  endings.push(stop);
  await openPage(page, product.url);
  await expect(page.getByRole('textbox', { name: 'Address' })).toBeFocused();
  await page.keyboard.type(address);
  await expect(page.getByRole('radio', { name: /Metrics endpoint/ })).toBeChecked();
  await page.keyboard.press('Tab');
  await page.keyboard.press('ArrowDown');
  await expect(page.getByRole('radio', { name: /HTTP check/ })).toBeChecked();
  await page.keyboard.press('Tab');
  await page.keyboard.press('ControlOrMeta+a');
  await page.keyboard.type('web');
  await page.keyboard.press('Enter');
  await expect(page.locator('h1')).toContainText(/web|agree|up/i);
  await eventually('the node is up', async () => {
    const { nodes } = await product.get<NodesDto>('/api/nodes');
    return nodes.some((node) => node.id === address && node.state === 'up');
  });
  await page.goto('about:blank');
  await product.stop('SIGKILL');
  product = await startProduct({ dataDir, port: Number(new URL(product.url).port) });
  await eventually('it is monitored after the restart', async () => {
    const { clusters } = await product.get<ClustersDto>('/api/clusters');
    return clusters.some((cluster) => cluster.id === 'web');
  });
  await openPage(page, `${product.url}/settings/targets`);
  await page.getByRole('button', { name: `Remove ${address} from web` }).press('Enter');
  await expect(page.locator(`[data-own-target="${address}"]`)).toHaveCount(0);
  await eventually(
    'nothing is monitored',
    async () => (await product.get<NodesDto>('/api/nodes')).nodes.length === 0,
  );
});

const scraped = async (): Promise<string[]> =>
  (await product.get<TargetsDto>('/api/v1/targets')).data.activeTargets
    .map(({ labels, health }) => `${labels.job} ${labels.instance} ${labels.zone ?? '-'} ${health}`)
    .sort();

test('a running Prometheus is added by URL: its targets are scraped, and can be removed', async ({
  page,
}) => {
  test.skip(isMissing('prometheus'), 'no prometheus on this machine');
  const exporter = await serveMetrics(() => 'load 3\n');
  const exported = exporter.address;
  const prometheus = await startPrometheus({ web: { target: exported, labels: { zone: 'a' } } });
  endings.push(exporter.stop, prometheus.stop);
  await openPage(page, product.url);
  const field = page.getByRole('textbox', { name: 'Prometheus URL' });
  await field.fill(exported);
  await expect(page.getByText(`${exported} responds, but it isn’t Prometheus.`)).toBeVisible();
  await field.fill(`http://${prometheus.address}/graph`);
  await expect(page.getByText(/Prometheus \d+\.\d+.*2 targets/)).toBeVisible();
  await expect(page.getByTestId('scraped')).toContainText(exported);
  expect(await seriousFaultsOf(page)).toEqual([]);
  await page.getByRole('textbox', { name: 'ID', exact: true }).fill('prom');
  await page.getByRole('button', { name: 'Start monitoring' }).press('Enter');
  await expect(page.getByTestId('checks').getByRole('link', { name: 'prom/web', exact: true })).toBeVisible();
  await openPage(page, `${product.url}/settings/targets`);
  await expect(page.locator(`[data-own-target="${prometheus.address}"]`)).toContainText('2 targets');
  const both = [`self ${prometheus.address} - up`, `web ${exported} a up`];
  await eventually(
    'both are scraped under the labels they have there',
    async () => (await scraped()).join() === both.join(),
  );
  await page.getByRole('textbox', { name: 'Address' }).fill(prometheus.address);
  await expect(page.getByRole('radio', { name: /Prometheus and its targets/ })).toBeChecked();
  await page.getByRole('button', { name: `Remove ${prometheus.address} from prom` }).click();
  await eventually('nothing is scraped', async () => (await scraped()).length === 0);
  expect((await product.get<AddedTargetsDto>('/api/targets')).targets).toEqual([]);
});

test('with one exporter, one rule and one unreachable receiver, every page shows the actual state', async ({
  page,
}) => {
  const { host } = new URL(product.url);
  const exporter = { kind: 'exporter', address: host, scheme: 'http', path: '/metrics', name: 'own' };
  const target = await product.change<{ id: string }>('POST /api/targets', exporter);
  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toHaveText('own is healthy.');
  await expect(page.getByRole('main').locator('.skeleton')).toHaveCount(0);
  await openPage(page, `${product.url}/nodes`);
  await expect(page.getByRole('main')).toContainText(host);
  await openPage(page, `${product.url}/settings`);
  await expect(page).toHaveURL(`${product.url}/settings/targets`);

  const receiver = await product.change<ReceiverDto>('POST /api/receivers', {
    name: 'dead',
    url: 'http://127.0.0.1:9/hook',
    matchers: ['alertname="Always"'],
    groupWaitMs: 0,
  });
  await product.change('PUT /api/rules/groups/own', { intervalMs: 1000 }, 0);
  const rule = await product.change<RuleDto>('POST /api/rules', {
    group: 'own',
    name: 'Always',
    expr: 'vector(1)',
    labels: { severity: 'critical' },
  });
  const notified = async (at = '') => {
    const { at: now, alerts } = await product.get<AlertsDto>(`/api/alerts${at}`);
    return { now, notification: alerts.find((alert) => alert.rule === 'Always')?.notification };
  };
  const { now } = await eventually('it was tried', async () => {
    const tried = await notified();
    return tried.notification?.error != null && tried;
  });
  const { notification } = await notified(`?at=${now}`);
  expect([notification?.state, notification?.receiver]).toEqual(['waiting', 'dead']);
  expect(notification?.error).toContain('ECONNREFUSED');
  await openPage(page, `${product.url}/settings/notifications`);
  await expect(page.locator('tr[data-receiver="dead"]')).toContainText('ECONNREFUSED');
  await openPage(page, product.url);
  await expect(page.locator('[data-total="critical"]')).toContainText('1');

  await product.change(`DELETE /api/rules/${rule.id}`);
  await product.change(`DELETE /api/receivers/${receiver.id}`);
  await product.change(`DELETE /api/targets/${target.id}`);
});

const pidsOf = ({ groups, services }: DemoDto): number[] =>
  [...groups.flatMap(({ members }) => members), ...services].map(({ pid }) => pid ?? 0);
const isAlive = (pid: number): boolean => {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
};
/** A killed process may exist for a moment after its parent has ended. */
const allGone = (pids: readonly number[]): Promise<void> =>
  expect.poll(() => pids.filter(isAlive)).toEqual([]);

test('the start page offers three ways to begin, and one click starts the sample cluster; SIGTERM ends everything, even with open streams', async ({
  page,
}) => {
  await openPage(page, product.url);
  await expect(page.locator('h1')).toContainText('Start monitoring');
  await expect(page.getByRole('heading', { level: 2 })).toHaveText([
    'Monitor an address',
    'Connect Prometheus',
    'Try the sample cluster',
  ]);
  await page.getByText('Use a configuration file').click();
  await expect(page.getByRole('textbox', { name: 'quorate.yml' })).toHaveValue(/clusters:/);
  await page.setViewportSize({ width: 360, height: 780 });
  expect(await page.evaluate(() => document.documentElement.scrollWidth - innerWidth)).toBeLessThanOrEqual(0);
  await page.getByRole('button', { name: 'Start sample' }).click();
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(page.getByTestId('leader-kv')).toContainText(/kv-\d.*term \d/);
  await expect(page.getByTestId('leader-px')).toContainText(/px-\d.*ballot \d/);
  await eventually('all are up', async () => (await product.get<NodesDto>('/api/nodes')).counts.up === 10);

  const first = pidsOf(await product.get<DemoDto>('/api/demo'));
  await page.getByRole('button', { name: 'Break something' }).click();
  await page.getByLabel('Also remove its data').uncheck();
  await page.getByRole('button', { name: 'Stop the sample cluster' }).click();
  await expect(page.locator('h1')).toContainText('Start monitoring');
  await allGone(first);
  await page.getByRole('button', { name: 'Start sample' }).click();
  await expect(page.getByTestId('leader-kv')).toContainText(/kv-\d.*term \d/);

  const second = pidsOf(await product.get<DemoDto>('/api/demo'));
  await Promise.all(Array.from({ length: 5 }, () => fetch(`${product.url}/api/stream?scope=overview`)));
  expect(await product.stop(), 'open streams don’t keep it running').toBe(0);
  await allGone(second);
});
