import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

import { openPage } from './open-page.ts';
import { startSite } from './servers.ts';
import type { Site } from './servers.ts';
import { startRaft } from '#lib/engine/testdata/servers.ts';
import type { Raft } from '#lib/engine/testdata/servers.ts';

let product: Product;
let site: Site;
let orders: Raft;
test.beforeAll(async () => {
  site = await startSite();
  orders = await startRaft('orders', ['orders-1', 'orders-2', 'orders-3'], '7');
  product = await startProduct({
    config: `{ clusters: [${orders.config}], auth: { accounts: true }, embed: { allowed_origins: ['${site.crossSite}'] } }`,
  });
});
test.afterAll(() => Promise.all([product.stop(), site.close(), orders.stop()]));

const logIn = async ({ request }: Page, link: string, name: string | null): Promise<void> => {
  const data = { secret: link.split('#')[1], name, password: 'correct horse battery' };
  await expect(await request.post(`${product.url}/api/invitations/accept`, { data })).toBeOK();
};

test('a viewer who becomes the editor of a cluster silences its alerts, and embeds it in another site', async ({
  page: anna,
  browser,
}) => {
  await logIn(anna, /http\S+\/login#\S+/.exec(product.output())?.[0] ?? '', 'Anna');
  const data = [{ labels: { alertname: 'DiskFull', node: 'orders-1' } }];
  await expect(await anna.request.post(`${product.url}/api/v2/alerts`, { data })).toBeOK();
  await openPage(anna, `${product.url}/settings/accounts`);
  await anna.getByRole('textbox', { name: 'Name' }).fill('Omar');
  await anna.keyboard.press('Enter');
  const omar = await (await browser.newContext()).newPage();
  await logIn(omar, (await anna.getByRole('status', { name: 'Link' }).textContent()) ?? '', null);

  await openPage(omar, `${product.url}/alerts`);
  await omar.getByRole('button', { name: 'DiskFull' }).click();
  await expect(omar.getByTestId('rights')).toHaveText('Read-only: changes need the role editor.');
  await expect(omar.getByRole('button', { name: /^(Acknowledge|Silence|New silence)$/ })).toHaveCount(0);

  await anna.getByRole('button', { name: 'Editor of Omar: no cluster' }).press('Enter');
  await anna.getByRole('checkbox', { name: 'orders' }).press('Space');
  await anna.getByRole('button', { name: 'Apply' }).press('Enter');
  await expect(anna.getByRole('button', { name: 'Editor of Omar: orders' })).toBeVisible();

  await openPage(omar, `${product.url}/alerts`);
  await omar.getByRole('button', { name: 'DiskFull' }).click();
  await omar.getByRole('button', { name: 'Silence', exact: true }).click();
  await omar.getByRole('dialog').locator('button[type=submit]').click();
  await expect(omar.locator('[data-silence="active"]').getByRole('button', { name: 'Edit' })).toBeVisible();

  await openPage(omar, `${product.url}/clusters/orders`);
  await omar.getByRole('button', { name: 'Embed' }).first().click();
  await expect(omar.getByRole('region', { name: 'Preview' })).toContainText('orders-1');
  await omar.getByRole('button', { name: 'Copy', exact: true }).click();
  await omar.getByLabel('Format').selectOption('image');
  const image = await omar.getByTestId('snippet').innerText();
  await omar.getByLabel('Format').selectOption('element');
  site.put('/', `<!doctype html>${await omar.getByTestId('snippet').innerText()}<img src="${image}">`);

  const visitor = await (await browser.newContext()).newPage();
  await visitor.goto(site.crossSite);
  await expect(visitor.locator('img')).toHaveJSProperty('naturalWidth', 1280);
  const element = visitor.locator('quorate-panel');
  const panel = element.frameLocator('iframe').getByTestId('panel');
  const heights = () =>
    Promise.all([element, panel].map(async (each) => Math.ceil((await each.boundingBox())?.height ?? 0)));
  const fits = () => expect.poll(async () => new Set(await heights()).size).toBe(1);
  await expect(panel).toContainText('orders-1');
  await fits();
  const [full = 0] = await heights();
  await element.evaluate((each) => {
    each.setAttribute('lang', 'zh');
    each.setAttribute('cluster', 'billing');
  });
  await expect(panel).toContainText('撤销');
  await fits();
  expect((await heights())[0]).toBeLessThan(full);
});
