import path from 'node:path';

import { expect, test } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import { serveMetrics, startRaft } from '#lib/engine/testdata/servers.ts';
import type { Raft } from '#lib/engine/testdata/servers.ts';
import type { MaintenanceDto } from '#lib/maintenance/api/schema.ts';
import type { NodeDto } from '#lib/status/schema.ts';

import { faultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { chooseAction, leaveWorkerOut, openPage } from './open-page.ts';
import { pushFleet } from './pushed-fleet.ts';
import type { PushedFleet } from './pushed-fleet.ts';

let product: Product;
let orders: Raft;
let users: Raft;
let fleet: PushedFleet;
let options: { config: string; dataDir: string };

test.beforeAll(async () => {
  orders = await startRaft('orders', ['orders-1', 'orders-2', 'orders-3'], '7');
  users = await startRaft('users', ['users-1', 'users-2', 'users-3', 'users-4'], '7');
  options = {
    config: `{ clusters: [${orders.config}, ${users.config}], heartbeats: [{ name: edge, push: { interval: 1s } }], detection: { max_silence: 5s } }`,
    dataDir: await mkdtemp(path.join(tmpdir(), 'quorate-')),
  };
  product = await startProduct(options);
  fleet = pushFleet(product, { nodes: 120, perRack: 20, racksPerZone: 3 });
});
test.afterAll(async () => {
  await Promise.all([fleet, product, orders, users].map((each) => each.stop()));
  await rm(options.dataDir, { recursive: true });
});

const maintenances = async () =>
  (await product.get<{ maintenances: MaintenanceDto[] }>('/api/maintenance')).maintenances;
test.afterEach(async () => {
  for (const { id } of await maintenances()) await product.change(`DELETE /api/maintenance/${id}`);
});

const open = (page: Page, address: string) => openPage(page, product.url + address);
const button = (within: Page | Locator, name: string | RegExp) =>
  within.getByRole('button', { name, exact: true });
const untilState = (node: string, state: string) =>
  eventually(
    `${node} is ${state}`,
    async () => (await product.get<NodeDto>(`/api/nodes/${node}`)).state === state,
  );

/** The colors of an image, in hexadecimal. Runs in the page. */
const colorsIn = async (address: string): Promise<string[]> => {
  const image = await createImageBitmap(await (await fetch(address)).blob());
  const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
  if (context === null) return [];
  context.drawImage(image, 0, 0);
  const pixels = new DataView(context.getImageData(0, 0, image.width, image.height).data.buffer);
  const colors = new Set(
    Array.from({ length: pixels.byteLength / 4 }, (_, i) => pixels.getUint32(4 * i) >>> 8),
  );
  return [...colors].map((color) => color.toString(16));
};

const DIALOG = '[role="dialog"]';
const CHANGES = /^(Maintenance|More actions|Silence|Forget|Extend|End)$/;

const checkLooks = async (page: Page, name: string, within = 'main'): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(() => layoutFaultsOf(page, within)).toEqual([]);
    expect.soft(await faultsOf(page, within)).toEqual([]);
    await page.screenshot({
      path: test.info().outputPath(`${name}-${width}.png`),
      fullPage: within !== DIALOG,
    });
  }
};

test('the topology says what a stop would do, and begins the maintenance', async ({ page }) => {
  const [answer, dialog] = [page.getByTestId('stop-answer').first(), page.getByRole('dialog')];
  await open(page, '/topology?cluster=orders');
  await button(page, 'Can I stop this?').press('Enter');
  await page.locator('[data-member="orders-2"]').press('Space');
  await expect(answer).toContainText('Safe to stop now');
  await page.locator('[data-member="orders-3"]').press('Space');
  await expect(answer).toContainText('orders would be 1 member short');
  for (const name of ['orders-2', 'orders-3']) await page.getByRole('checkbox', { name }).uncheck();
  await button(page, 'Zone a').click();
  await expect(answer.getByRole('listitem')).toHaveText([
    /users would be 1 member short/,
    /orders would keep working.*The leader would go/,
    /edge needs no quorum/,
  ]);
  await checkLooks(page, 'topology');
  await button(page, 'Zone a').click();
  await page.getByRole('checkbox', { name: 'h1' }).check();
  await expect(answer).toContainText('Safe to stop now');

  await button(page.getByTestId('side-panel'), 'Maintenance').click();
  await expect(button(dialog, 'Begin maintenance')).toBeEnabled();
  await page.route('**/api/ok-to-stop?*', () => undefined);
  await expect(dialog).toContainText('No current answer');
  await expect(page.getByText('Safe to stop now')).toHaveCount(0);
  await expect(button(dialog, 'Begin maintenance')).toBeDisabled();
  await page.unrouteAll();
  await dialog.getByLabel('Comment').fill('new kernel');
  await button(dialog, 'Begin maintenance').click();
  await expect(page.getByTestId('maintenance')).toContainText('h1 Maintenance until');
  expect(await maintenances()).toMatchObject([
    { nodes: ['orders-2', 'users-2'], comment: 'new kernel', force: false },
  ]);

  await open(page, '/nodes/orders-3');
  await button(page, 'Maintenance').click();
  await expect(dialog).toContainText('orders-2 is in maintenance.');
  await expect(button(dialog, 'Begin maintenance')).toBeDisabled();
  await dialog.getByRole('checkbox', { name: 'Force' }).check();
  await checkLooks(page, 'force', DIALOG);
  await button(dialog, 'Force maintenance').click();
  await expect(page.getByTestId('verdict')).toHaveText('orders-3 is in maintenance, and up.');
  await button(page, 'Maintenance').click();
  await button(dialog, 'Extend').click();
  await button(page.getByTestId('silence-form'), '4 h').click();
  await page.getByTestId('silence-form').locator('[name=name]').fill('Anna');
  await button(dialog, 'Save').click();
  await expect(dialog.locator('[data-silence="maintenance"]')).toContainText(/ends in [34]\sh/);
  await checkLooks(page, 'extended', DIALOG);
  await button(dialog, 'End').click();
  await expect.poll(maintenances).toHaveLength(1);
});

test('until the nodes arrive, a honeycomb isn’t drawn empty and a host isn’t called unknown', async ({
  page,
}) => {
  await leaveWorkerOut(page);
  await page.route('**/api/stream?*', () => undefined);
  await open(page, '/topology?cluster=edge');
  await expect(button(page, 'Can I stop this?')).toBeVisible();
  await expect(page.getByTestId('fleet-map')).toHaveCount(0);
  // A second request shows that the page has the answer to the first one.
  await open(page, '/hosts/h1');
  for (let i = 0; i < 2; i++) await page.waitForResponse('**/api/ok-to-stop?*');
  await expect(page.getByText('No monitored node runs on h1.')).toHaveCount(0);
});

test('nodes and racks of a honeycomb are selected by keyboard', async ({ page }) => {
  await page.context().addCookies([{ name: 'lang', value: 'zh', url: product.url }]);
  await open(page, '/topology?cluster=edge');
  await button(page, '现在能停吗？').click();
  const map = page.getByTestId('fleet-map');
  await map.press('ArrowRight');
  await expect(map).toHaveAttribute('data-selected', /e-/);
  await map.press('Space');
  await page.getByRole('checkbox', { name: 'r03' }).press('Space');
  await page.getByRole('combobox', { name: '节点' }).fill('e-06-20');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('stop-answer')).toContainText('仍将有 98 个节点正常');
  await map.press('Escape');
  await checkLooks(page, 'honeycomb');
});

test('a node in maintenance is no failure on any page, now or in the past', async ({ page }) => {
  await open(page, '/clusters/users');
  await button(page, 'Can I stop this?').click();
  await expect(page.getByTestId('restart-order').getByRole('listitem')).toHaveText([
    'users-2',
    'users-3',
    'users-4',
    'users-1',
  ]);
  await expect(page.getByTestId('single-points').getByRole('listitem')).toHaveText([/^Zone a/]);
  const { id } = await product.change<MaintenanceDto>('POST /api/maintenance', {
    node: ['orders-3'],
    force: true,
  });
  await orders.kill('orders-3');
  await untilState('orders-3', 'down');
  await open(page, '/clusters/orders');
  await expect(page.getByTestId('lede')).toContainText('In maintenance: orders-3.');
  await expect(button(page.getByTestId('members'), 'No')).toHaveCount(2);
  await expect(page.getByTestId('members')).toContainText('maintenance');
  await checkLooks(page, 'cluster');
  const at = new Date().toISOString();
  await open(page, '/nodes');
  await expect(page.locator('[data-node="orders-3"]')).toContainText('maintenance');
  await page.goto(`${product.url}/embed/status`);
  await expect(page.getByText('orders is under maintenance, and available.')).toBeVisible();
  await checkLooks(page, 'status', 'body');
  for (const panel of ['status', 'topology', 'suspicion', 'leader']) {
    const snippet = await product.change<NewSnippetDto>('POST /api/embeds', {
      panel,
      cluster: 'orders',
      theme: 'light',
    });
    const colors = await page.evaluate(colorsIn, snippet.path.replace('?', '/image?'));
    expect(colors).toContain('1e1470'); // --st-maint
    expect(colors).not.toContain('95030b'); // --st-down
  }

  await open(page, '/');
  await expect(page.getByTestId('margin-orders')).toHaveText('0');
  // One cluster, and one node.
  await expect(page.locator('[data-total="maintenance"]')).toContainText(['1', '1']);
  await expect(page.locator('tr[data-cluster="orders"]')).toContainText('maintenance');
  await expect(page.locator('[data-member="orders-3"]')).toContainText('maintenance');
  await expect(page.locator('[data-word="maintenance"]').first()).toBeAttached();
  await checkLooks(page, 'overview');
  await expect(page.locator(':is(tr, [data-member], [data-total]) .text-down')).toHaveCount(0);
  fleet.silence(['e-02-02']);
  await expect(page.locator('tr[data-cluster]').first()).toHaveAttribute('data-cluster', 'edge');
  fleet.wake();

  await product.change(`DELETE /api/maintenance/${id}`);
  await open(page, '/nodes/orders-3?tab=history');
  await expect(page.locator('[data-word="down"]').first()).toBeAttached();
  await orders.revive('orders-3');
  await open(page, `/nodes/orders-3?tab=history&at=${at}`);
  await expect(page.getByTestId('verdict')).toHaveText('orders-3 is down for maintenance.');
  await expect(page.locator('[data-word]').last()).toHaveAttribute('data-word', 'maintenance');
  await expect(button(page, CHANGES)).toHaveCount(0);
  await open(page, `/topology?cluster=orders&at=${at}`);
  await expect(page.locator('[data-member="orders-3"]')).toContainText('maintenance');
  await expect(button(page, 'Can I stop this?')).toHaveCount(0);
});

test('an overdue maintenance comes first among fifty, and a new one replaces it', async ({ page }) => {
  await users.kill('users-3');
  await untilState('users-3', 'down');
  for (const node of [4, 5, 6].flatMap(fleet.rack).slice(0, 49))
    await product.change('POST /api/maintenance', { node: [node], force: true });
  await product.change('POST /api/maintenance', { node: ['users-3'], forMs: 2000, force: true });
  await open(page, '/nodes/users-3');
  const banner = page.getByTestId('maintenance');
  await expect(banner.getByRole('listitem')).toHaveText([
    /users-3 Maintenance overdue/,
    /until/,
    /until/,
    '47 more',
  ]);
  await button(page, 'Maintenance').click();
  await expect(page.locator('[data-silence="overdue"]').getByRole('button')).toHaveText(['End']);
  await button(page, 'Begin maintenance').click();
  await expect(banner).not.toContainText('overdue');
  await expect(page.getByTestId('verdict')).toHaveText('users-3 is down for maintenance.');
  await checkLooks(page, 'node');
  await banner.getByText('47 more').click();
  await expect(page.locator('[data-silence="maintenance"]')).toHaveCount(50);
  await users.revive('users-3');
});

test('Forget retires a pushed node or an added target, and says where others are removed', async ({
  page,
}) => {
  const dialog = page.getByRole('dialog');
  await untilState('e-01-01', 'up');
  await expect(product.change('DELETE /api/nodes/e-01-01')).rejects.toThrow(/409.*Stop it first/);
  await expect(product.change('DELETE /api/nodes/orders-1')).rejects.toThrow(/409.*configuration file/);
  fleet.silence(['e-01-01', 'e-01-02']);
  await open(page, '/nodes/orders-1');
  await chooseAction(page, 'Silence');
  await expect(dialog.getByLabel('Matchers')).toHaveValue('node="orders-1"');
  await button(dialog, 'Close').click();
  await chooseAction(page, 'Forget');
  await expect(dialog).toContainText('in the configuration file');

  const served = await serveMetrics(() => 'requests_total 1\n');
  await product.change('POST /api/targets', { address: served.address, name: 'shop', kind: 'heartbeat' });
  await untilState(served.address, 'up');
  await open(page, `/nodes/${served.address}`);
  await chooseAction(page, 'Forget');
  await button(dialog, 'Remove target').click();
  await expect.poll(() => product.get('/api/targets')).toMatchObject({ targets: [] });
  await served.stop();

  const alerts = async () =>
    (await product.get<AlertsDto>('/api/alerts?state=firing')).alerts.filter(
      ({ labels }) => labels.node === 'e-01-01',
    );
  await eventually('an alert', async () => (await alerts()).length > 0);
  await open(page, '/nodes/e-01-01');
  await chooseAction(page, 'Forget');
  await expect(dialog).toContainText('It returns if it pushes again.');
  await checkLooks(page, 'forget', DIALOG);
  await button(dialog, 'Forget node').click();
  await expect(page).toHaveURL(/\/nodes$/);
  await eventually('no alert', async () => (await alerts()).length === 0);
  await open(page, '/settings/changes');
  await expect(page.getByRole('listitem').filter({ hasText: 'node e-01-01' })).toBeVisible();

  await product.stop('SIGKILL');
  product = await startProduct({ ...options, port: Number(new URL(product.url).port) });
  await untilState('e-01-02', 'down');
  await expect(product.get('/api/nodes/e-01-01')).rejects.toThrow('404');
  await open(page, '/clusters/edge');
  await chooseAction(page, 'Forget');
  await expect(button(dialog, 'Forget node')).toHaveCount(1);
  await button(dialog, 'Forget node').click();
  await expect(dialog).not.toContainText('e-01-02');
  fleet.wake();
  await untilState('e-01-01', 'up');
});

test('a viewer sees the answers, and can change nothing', async ({ page, request: admin }) => {
  const secured = await startProduct({
    config: `{ clusters: [${orders.config}], auth: { accounts: true } }`,
  });
  try {
    const accept = `${secured.url}/api/invitations/accept`;
    const password = 'correct horse battery';
    await admin.post(accept, {
      data: { secret: /login#(\S+)/.exec(secured.output())?.[1], name: 'Anna', password },
    });
    const invited = await admin.post(`${secured.url}/api/users`, { data: { name: 'Omar', role: 'viewer' } });
    const secret = /#([^"]+)/.exec(await invited.text())?.[1];
    await expect(await page.request.post(accept, { data: { secret, name: null, password } })).toBeOK();
    await openPage(page, `${secured.url}/topology?cluster=orders`);
    await button(page, 'Can I stop this?').click();
    await page.getByRole('checkbox', { name: 'h1' }).check();
    await expect(page.getByTestId('stop-answer')).toContainText('Safe to stop now');
    await expect(button(page, CHANGES)).toHaveCount(0);
    for (const address of ['/clusters/orders', '/nodes/orders-1']) {
      await openPage(page, secured.url + address);
      await expect(page.getByText('Uptime, 30 d')).toBeVisible();
      await expect(button(page, CHANGES)).toHaveCount(0);
    }
    expect((await page.request.delete(`${secured.url}/api/nodes/orders-1`)).status()).toBe(403);
  } finally {
    await secured.stop();
  }
});
