import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { serve } from '#lib/engine/testdata/servers.ts';
import type { PublicStatus } from '#lib/status-pages/api/schema.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';

import { faultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startSite } from './servers.ts';
import { unfold } from './unfold.ts';

let running: AsyncDisposableStack;
const start = async <T extends { stop: () => unknown }>(started: Promise<T>): Promise<T> =>
  running.adopt(await started, async (each) => void (await each.stop()));
test.beforeEach(() => {
  running = new AsyncDisposableStack();
});
test.afterEach(() => running.disposeAsync());

test('a rule begins with its sentence, and shows PromQL only where that says more', async ({ page }) => {
  const product = await start(startProduct());
  const query = encodeURIComponent(
    '1 - node_filesystem_avail_bytes{instance="a:1"} / node_filesystem_size_bytes',
  );
  await openPage(page, `${product.url}/rules/new?query=${query}&title=Fullest+disk&unit=percentunit`);
  await expect(page.locator('#rule-panel label > .note')).toHaveText([
    'When',
    'Of',
    'Is',
    'Threshold',
    'For',
    'Notify',
  ]);
  await expect(page.locator('main option', { hasText: 'disk' })).toHaveText(['Fullest disk']);
  await expect(page.getByRole('tab', { name: 'YAML' })).toHaveCount(0);
  await expect(page.locator('main details[open]')).toHaveCount(0);
  await openPage(page, `${product.url}/rules/new?expr=absent(up)`);
  await expect(page.getByRole('textbox', { name: 'Expression' })).toHaveText('absent(up)');
  await unfold(page, 'More options');
  await page.getByRole('button', { name: 'YAML' }).click();
  await expect(page.getByRole('tabpanel')).toContainText('alert: Up');
});

test('one click copies a snippet, also where browsers offer no clipboard, as over plain HTTP', async ({
  page,
}) => {
  const product = await start(startProduct());
  await page.addInitScript(() => Reflect.deleteProperty(Navigator.prototype, 'clipboard'));
  await openPage(page, `${product.url}/alerts`);
  await page.getByRole('button', { name: 'Embed' }).click();
  await page.getByRole('button', { name: 'Copy' }).dblclick();
  await expect(page.getByRole('button', { name: 'Copied' })).toBeFocused();
  await page.getByLabel('Site to allow').press('ControlOrMeta+v');
  await expect(page.getByLabel('Site to allow')).toHaveValue(/^<iframe src=".*\/embed\/timeline\?.*token=/);
  await page.getByRole('link', { name: 'existing snippets' }).click();
  await expect(page.locator('[data-snippet]')).toHaveCount(1);
  await expect(page.getByTestId('panel')).toBeVisible();
  expect(await faultsOf(page)).toEqual([]);
});

test('a dark page shows through a transparent frame', async ({ page }) => {
  const product = await start(startProduct());
  const site = running.adopt(await startSite(), (each) => each.close());
  await openPage(page, `${product.url}/embeds`);
  await unfold(page, 'Range, look and size');
  await page.getByRole('main').getByLabel('Theme').selectOption('dark');
  await page.getByLabel('Background').selectOption('transparent');
  await page.getByLabel('Site to allow').fill(site.crossSite);
  await page.getByRole('button', { name: 'Allow site and copy' }).click();
  const snippet = await page.getByTestId('snippet').innerText();
  await saveScreenshot(page, 'embeds');
  const pixelAt = (x: number): Promise<Buffer> =>
    page.screenshot({ clip: { x, y: 300, width: 1, height: 1 } });
  for (const head of [
    '<style>:root { color-scheme: dark }</style>',
    '<meta name="color-scheme" content="dark">',
  ]) {
    site.put('/', `<!doctype html>${head}<body style="background: #203">${snippet}`);
    await page.goto(site.crossSite);
    await expect(page.frameLocator('iframe').getByTestId('snapshot-age')).toHaveText(/ ago$/);
    expect(await pixelAt(300), head).toEqual(await pixelAt(900));
  }
});

test('a check is duplicated without its secrets, and leaves its status page when it is removed', async ({
  page,
}) => {
  const product = await start(startProduct());
  const { address } = await start(serve((_, response) => response.end('fine')));
  const check = { kind: 'heartbeat', address, bodyContains: 'fine', intervalMs: 2000 };
  await product.change('POST /api/targets', {
    ...check,
    name: 'shop',
    title: 'Shop',
    path: '/?key=s3',
    credentials: { username: 'ann', password: 'pw' },
  });
  await openPage(page, `${product.url}/settings/targets`);
  await page.getByRole('button', { name: 'Duplicate' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Start monitoring' }).click();
  await expect(dialog.getByRole('alert')).toContainText('Enter them again');
  await saveScreenshot(page, 'duplicate');
  await dialog.getByLabel('Address', { exact: true }).fill(`http://${address}/cart`);
  await dialog.getByRole('button', { name: 'Start monitoring' }).click();
  await expect(dialog).toBeHidden();
  const { targets } = await product.get<AddedTargetsDto>('/api/targets');
  expect(targets).toMatchObject([
    { name: 'shop', hasCredentials: true },
    { ...check, name: 'shop-2', path: '/cart', hasCredentials: false },
  ]);

  const components = targets.map(({ name }) => ({ cluster: name, name }));
  await expect.poll(async () => (await fetch(`${product.url}/api/clusters/shop-2`)).status).toBe(200);
  await product.change('POST /api/status-pages', {
    slug: 'acme',
    title: 'Acme',
    isPublished: true,
    components,
  });
  await openPage(page, page.url());
  const remove = async (offer: string): Promise<void> => {
    await page
      .getByRole('button', { name: `Remove ${address}` })
      .last()
      .click();
    await expect(dialog.getByLabel(offer)).toBeChecked();
    await saveScreenshot(page, 'remove');
    await dialog.getByRole('button', { name: 'Remove' }).click();
    await expect(dialog).toBeHidden();
  };
  await remove('Take it off the status page “Acme”');
  await expect
    .poll(() => product.get<PublicStatus>('/status/acme/data'))
    .toMatchObject({ state: 'operational', components: [{ name: 'Shop' }] });
  await expect(page.locator('[data-own-target]')).toHaveCount(1);
  await remove('Unpublish the status page “Acme”');
  await expect.poll(async () => (await fetch(`${product.url}/status/acme`)).status).toBe(404);
});
