import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';
import { stringify } from 'yaml';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NewSnippetDto } from '#lib/embeds/api/schema.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { layoutFaultsOf } from './layout.ts';
import { chooseAction, openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startFleet } from './simulated-fleet.ts';

const TITLE = '商店首页';

let running: AsyncDisposableStack;
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
test.beforeEach(() => void (running = new AsyncDisposableStack()));
test.afterEach(() => running.disposeAsync());

const click = (page: Page, name: string) => page.getByRole('button', { name, exact: true }).last().click();
const field = (page: Page, name: string) => page.getByLabel(name, { exact: true });
const choice = (page: Page, name: string) => page.getByRole('combobox', { name, exact: true });
const headline = (page: Page) => page.getByTestId('verdict');
const expectSound = async (page: Page, name: string): Promise<void> => {
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 900 });
    await expect.poll(() => layoutFaultsOf(page)).toEqual([]);
    await saveScreenshot(page, name);
  }
  expect(await seriousFaultsOf(page)).toEqual([]);
};

test('a check gets a title while it has a rule, an embed and a status page, and its outage reaches all three', async ({
  page,
}) => {
  let status = 200;
  const site = await start(
    serve(({ url }, response) => void response.writeHead(url === '/api' ? status : 200).end()),
  );
  const receiver = await start(startReceiver());
  const product = await start(startProduct());
  await product.change('POST /api/receivers', {
    name: 'ops',
    url: receiver.url,
    groupWaitMs: 0,
    groupIntervalMs: 1000,
  });
  await product.change('POST /api/targets', { kind: 'tcp', address: site.address, name: 'port' });

  await openPage(page, product.url);
  await click(page, 'Add');
  await field(page, 'Address').fill(`http://${site.address}/api`);
  await field(page, 'Title').fill('Shop API');
  await expect(field(page, 'ID')).toHaveValue('shop-api');
  await expectSound(page, 'add');
  await click(page, 'Start monitoring');
  await expect(page.locator('[data-check=shop-api]')).toContainText(`Shop API http://${site.address}/api`);

  await openPage(page, `${product.url}/rules/new`);
  await choice(page, 'When').selectOption('failed-checks');
  await choice(page, 'Of').selectOption({ label: 'Shop API' });
  await field(page, 'Threshold').fill('1');
  await field(page, 'For').fill('0s');
  await click(page, 'Save');
  await expect(page).toHaveURL(/rules\/ui-/);

  await openPage(page, `${product.url}/status-pages`);
  await click(page, 'New status page');
  await field(page, 'Title').fill('Acme');
  await page.getByRole('dialog').getByRole('combobox').first().selectOption({ label: 'Shop API' });
  await expectSound(page, 'status-form');
  await click(page, 'Save');
  await expect(page.getByRole('region', { name: 'Acme' })).toBeVisible();
  const embed = await product.change<NewSnippetDto>('POST /api/embeds', {
    panel: 'uptime',
    cluster: 'shop-api',
  });

  await openPage(page, `${product.url}/clusters/shop-api`);
  await click(page, 'Edit');
  await field(page, 'Title').fill(TITLE);
  await expectSound(page, 'edit');
  await click(page, 'Save');
  await expect(headline(page)).toHaveText(`${TITLE} is up.`);
  status = 500;
  await expect(headline(page)).toContainText(`${TITLE} is down.`);
  await expectSound(page, 'check-down');
  await expect(page.locator('main')).not.toContainText(`shop-api.${site.address}`, { useInnerText: true });

  const sent = await eventually('the message of the rule', async () =>
    receiver.received
      .flatMap(({ body }) => body.alerts)
      .find(({ labels }) => labels.alertname?.includes('Failed checks')),
  );
  expect(sent.annotations.summary).toMatch(
    new RegExp(`^Failed checks in 5 min on ${TITLE}: [\\d.]+%, above 1%`),
  );
  await page.goto(product.url + embed.path);
  await expect(page.getByTestId('sentence')).toHaveText(`${TITLE} is unavailable.`);
  await page.goto(`${product.url}/status/acme`);
  await expect(page.getByRole('listitem').filter({ hasText: TITLE }).first()).toContainText('Outage');
  for (const path of [
    '/',
    '/alerts',
    '/incidents',
    '/incidents/1',
    '/nodes',
    '/topology',
    '/settings/targets',
  ]) {
    await openPage(page, product.url + path);
    await expect(page.locator('main')).toContainText(TITLE);
    await expect(page.locator('main'), path).not.toContainText(`shop-api.${site.address}`, {
      useInnerText: true,
    });
  }
});

test('a check is added from the search, and keeps its page when it is paused or gets another address', async ({
  page,
}) => {
  const [first, second] = [
    await start(serve((_, response) => response.end())),
    await start(serve((_, response) => response.end())),
  ];
  const product = await start(startProduct());
  await openPage(page, `${product.url}/alerts`);
  await page.keyboard.press('Control+k');
  await page.keyboard.type('add check');
  await page.getByRole('option', { name: 'Add a cluster, check or host' }).click();
  await field(page, 'Address').fill(`http://${first.address}/`);
  await field(page, 'Title').fill(TITLE);
  await field(page, 'Interval (s)').fill('2');
  await click(page, 'Start monitoring');
  await expect(page.getByRole('dialog')).toBeHidden();
  const [target] = (await product.get<AddedTargetsDto>('/api/targets')).targets;
  expect(target).toMatchObject({ title: TITLE, intervalMs: 2000 });

  await openPage(page, `${product.url}/nodes/${first.address}`);
  await click(page, 'Pause');
  await expect(headline(page)).toHaveText(`${TITLE} is paused.`);
  await expect(page).toHaveURL(`${product.url}/checks/${target?.name}`);
  await expectSound(page, 'paused');

  await openPage(page, product.url);
  await expect(page.getByTestId('checks')).toContainText('paused');
  await page.keyboard.press('Control+k');
  await page.getByRole('combobox', { name: 'Search and commands' }).fill('首页');
  await page.getByRole('group', { name: 'Checks' }).getByRole('option', { name: TITLE }).click();
  await click(page, 'Resume');
  await expect(headline(page)).toHaveText(`${TITLE} is up.`);
  await click(page, 'Edit');
  await field(page, 'Address').fill(`http://${second.address}/ready`);
  await click(page, 'Save');
  await expect(page.locator('main dl').first()).toContainText(`http://${second.address}/ready`);
  await expect(headline(page)).toHaveText(`${TITLE} is up.`);
  await expect(page).toHaveTitle(`${TITLE} · Quorate`);
});

test('clusters and hosts of the file are renamed on their pages, and members are named without their cluster', async ({
  page,
}) => {
  const fleet = await start(startFleet([3, 3], []));
  const [billing, catalog] = fleet.config.clusters;
  const config = {
    clusters: [billing, { ...catalog, title: 'Catalog' }],
    hosts: [{ name: 'metal-9', title: 'Gone' }],
  };
  const product = await start(startProduct({ config: stringify(config) }));
  await openPage(page, product.url);
  await expect(page.getByTestId(`leader-${billing?.name}`)).toContainText(/^member-00\d/);
  await fleet.kill(({ node }) => node === `${billing?.name}-member-001`);
  await expect(headline(page)).toHaveText(`${billing?.name} can’t tolerate another failure.`);

  for (const [path, title] of [
    [`/clusters/${billing?.name}`, '账单库'],
    ['/hosts/metal-0-1', 'Rack A, slot 2'],
  ] as const) {
    await openPage(page, product.url + path);
    await (path.startsWith('/clusters') ? chooseAction : click)(page, 'Rename');
    await field(page, 'Title').fill(title);
    await click(page, 'Save');
    await expect(headline(page)).toContainText(title);
  }
  await openPage(page, product.url);
  await expect(page.getByTestId('summary')).toContainText('Restart member-001 on Rack A, slot 2, and');

  await openPage(page, `${product.url}/clusters/${catalog?.name}`);
  await chooseAction(page, 'Rename');
  await expect(page.getByRole('dialog')).toContainText('set in the configuration file');
  await openPage(page, `${product.url}/settings/targets`);
  await expect(page.getByTestId('unused-titles')).toContainText('metal-9');
});
