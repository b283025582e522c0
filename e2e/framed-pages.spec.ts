import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { createSnippet } from './frames.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startSite } from './servers.ts';
import type { Site } from './servers.ts';
import { startFleet } from './simulated-fleet.ts';
import type { Fleet } from './simulated-fleet.ts';
import { unfold } from './unfold.ts';

/** A whole dashboard, the look of a panel, and a status page, each within another site. */

const [BILLING, CATALOG] = ['prod-eu-central-1-billing-kv0', 'prod-eu-central-1-catalog-kv0'];
const running = new AsyncDisposableStack();
let fleet: Fleet;
let product: Product;
let allowed: Site;
let foreign: Site;

test.describe.configure({ mode: 'serial' });
test.use({ timezoneId: 'UTC' });
test.beforeAll(async () => {
  fleet = running.adopt(await startFleet([3, 3, 3], []), async (own) => void (await own.stop()));
  allowed = running.adopt(await startSite(), (own) => own.close());
  foreign = running.adopt(await startSite(), (own) => own.close());
  product = await startProduct({ config: JSON.stringify(fleet.config) });
  running.defer(async () => void (await product.stop()));
  await product.change('POST /api/embed-sites', { origin: allowed.crossSite });
  const verdict = () => product.get(`/api/clusters/${CATALOG}`).catch(() => ({}));
  await expect.poll(verdict).toMatchObject({ verdict: { level: 'healthy' } });
  await fleet.kill(({ node }) => node === `${CATALOG}-member-002`);
  await expect.poll(verdict).toMatchObject({ verdict: { level: 'at-risk' } });
});
test.afterAll(() => running.disposeAsync());

const showOn = async (page: Page, site: Site, html: string) => {
  site.put(
    '/',
    `<!doctype html><html lang="en"><title>Host</title><body style="background: #fdf3d9">${html}`,
  );
  await page.goto(site.crossSite);
  return page.frameLocator('iframe').first();
};

const snippetIn = async (page: Page): Promise<string> => page.getByTestId('snippet').innerText();

test('a dashboard is embedded with the variables that were chosen, and its frame asks for nothing else', async ({
  page,
}) => {
  const queries = [{ expr: 'quorate_cluster_quorum_margin{cluster="$cluster"}' }];
  const { id } = await product.change<{ id: string }>('POST /api/dashboards', {
    name: 'Quorum <b>',
    variables: [{ name: 'cluster', options: [BILLING, CATALOG] }],
    panels: [
      {
        kind: 'value',
        title: 'Margin of $cluster',
        width: 4,
        queries: [{ expr: `min(${queries[0]?.expr})` }],
      },
      { kind: 'quorum', title: 'State', width: 8, cluster: '$cluster' },
      { kind: 'lines', title: 'Margin', width: 6, queries },
      { kind: 'states', title: 'States', width: 6, queries },
      { kind: 'section', title: 'More', width: 12, isCollapsed: true },
      { kind: 'lines', title: 'Broken', width: 12, queries: [{ expr: 'sum(' }] },
    ],
  });
  await openPage(page, `${product.url}/dashboards/${id}?var-cluster=${CATALOG}`);
  await page.getByRole('button', { name: 'Embed' }).click();
  await unfold(page, 'Range, look and size');
  await expect(page.getByLabel('Width')).toHaveValue('100%');
  await page.getByLabel('Width').fill('1000');
  await page.getByLabel('Height').fill('900');
  await expect(page.getByRole('dialog').getByRole('group', { name: `Margin of ${CATALOG}` })).toHaveText(
    /\)0$/,
  );
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  const html = await snippetIn(page);
  await saveScreenshot(page, 'dashboard dialog');

  const asked = new Set<string>();
  await page.goto('about:blank');
  page.on('request', (request) =>
    asked.add(request.resourceType() === 'fetch' ? new URL(request.url()).pathname : ''),
  );
  const frame = await showOn(page, allowed, html.replace('<iframe', '<iframe sandbox="allow-scripts"'));
  await expect(frame.locator('.panel-sentence')).toHaveText(['Quorum <b>', /can’t tolerate another failure/]);
  await expect(frame.getByRole('group', { name: `Margin of ${CATALOG}` })).toHaveText(/\)0$/);
  await expect(frame.getByRole('slider')).toHaveCount(2);
  await frame.getByRole('button', { name: 'More' }).click();
  await frame.getByRole('group', { name: 'Broken' }).scrollIntoViewIfNeeded();
  await expect(frame.getByRole('alert').filter({ hasText: 'Invalid expression' })).toBeVisible();
  await saveScreenshot(page, 'embedded dashboard');
  expect([...asked].filter(Boolean)).toEqual(['/embed/dashboard/data']);
});

test('a panel has the time zone, background and header of its address', async ({ page }) => {
  const path = await createSnippet(product.url, 'cluster', `cluster=${CATALOG}`);
  const minutesIn = async (look: string): Promise<number[]> => {
    const frame = await showOn(
      page,
      allowed,
      `<iframe src="${product.url}${path}${look}" width="700" height="260"></iframe>`,
    );
    const end = frame.locator('.panel-axis > span').last();
    await expect(end).toHaveText(/\d:\d/);
    const texts = [await frame.locator('.panel-cause').innerText(), await end.innerText()];
    return texts.map(
      (text) =>
        /(\d\d):(\d\d)/
          .exec(text)
          ?.slice(1)
          .reduce((sum, part) => sum * 60 + Number(part), 0) ?? NaN,
    );
  };
  const inUtc = await minutesIn('');
  const inNepal = await minutesIn('&tz=Asia/Kathmandu&background=transparent&header=none');
  // The end of the axis may have reached the next minute.
  for (const [i, minutes] of inNepal.entries())
    expect([345, 345 + i]).toContain((minutes - (inUtc[i] ?? 0) + 1440) % 1440);
  const frame = page.frameLocator('iframe');
  await expect(frame.getByTestId('panel')).toHaveCSS('background-color', 'rgba(0, 0, 0, 0)');
  await expect(frame.getByRole('heading')).toBeHidden();
  await saveScreenshot(page, 'transparent panel');
  await page.goto(`${product.url}${path}&tz=Mars`);
  await expect(page.getByTestId('sentence')).toContainText('tz=“Mars” isn’t valid');
});

test('a status page gets a logo, links, groups and an order, and only allowed sites frame it', async ({
  page,
}) => {
  await openPage(page, `${product.url}/status-pages`);
  const photo = await page.screenshot();
  await page.getByRole('button', { name: 'New status page' }).click();
  const form = page.getByRole('dialog');
  await form.getByLabel('Title').fill('Acme');
  await form.getByLabel('Description').fill('Questions? See https://help.example.com/faq.');
  await form
    .getByLabel('Logo (optional)')
    .setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from('text') });
  await expect(form.getByRole('alert')).toContainText('isn’t an image');
  await form
    .getByLabel('Logo (optional)')
    .setInputFiles({ name: 'LOGO.JPG', mimeType: 'image/jpeg', buffer: photo });
  await expect(form.getByRole('button', { name: 'Remove logo' })).toBeVisible();
  await form.getByRole('button', { name: 'Add link' }).click();
  await form.getByLabel('Link text').fill('Support');
  await form.getByLabel('Link URL').fill('mailto:help@example.com');
  for (const [i, { name }] of fleet.groups.entries()) {
    await form.getByLabel('Add a cluster or check').selectOption(name);
    await form
      .getByLabel('Group (optional)')
      .last()
      .fill(i < 2 ? 'Shop' : '');
    await form
      .getByLabel('Public name')
      .last()
      .fill(['Billing', 'Catalog', 'Checkout'][i] ?? '');
  }
  await form.getByRole('button', { name: `Move ${CATALOG} up` }).click();
  expect(await seriousFaultsOf(page)).toEqual([]);
  await saveScreenshot(page, 'status page form');
  await form.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('button', { name: 'Embed' }).click();
  const html = await snippetIn(page);

  await page.clock.install();
  for (const sandbox of ['', 'sandbox="allow-scripts"']) {
    const frame = await showOn(page, allowed, html.replace('<iframe', `<iframe ${sandbox}`));
    const lines = frame.locator('h2, li > p:first-child');
    await expect(lines).toHaveText([
      'Systems',
      'Checkout Operational',
      'Shop',
      'Catalog Operational',
      'Billing Operational',
    ]);
    await expect(frame.getByRole('link')).toHaveText([
      'https://help.example.com/faq',
      'Support',
      'Subscribe (Atom)',
    ]);
    await expect(frame.locator('header img')).toHaveJSProperty('naturalHeight', 96);
    const { pages } = await product.get<{ pages: { id: string }[] }>('/api/status-pages');
    const title = `News ${sandbox.length}`;
    const updates = [{ state: 'resolved', text: 'Done.' }];
    const notice = await product.change<{ id: string }>('POST /api/status-notices', {
      page: pages[0]?.id,
      title,
      updates,
    });
    await page.clock.runFor(30_000);
    await expect(frame.getByRole('heading', { name: title })).toBeVisible();
    await saveScreenshot(page, 'framed status page');
    await fetch(`${product.url}/api/status-notices/${notice.id}`, {
      method: 'DELETE',
      headers: { 'if-match': '*' },
    });
  }
  await showOn(page, foreign, html);
  await expect.poll(() => page.frames()[1]?.url()).toMatch(/^chrome-error:/);
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto(`${product.url}/status/acme?theme=dark`);
  await expect(page.locator('body')).toHaveCSS('background-color', 'rgb(11, 18, 32)');
  expect([...(await layoutFaultsOf(page)), ...(await seriousFaultsOf(page))]).toEqual([]);
  await saveScreenshot(page, 'dark status page');
});

const dashboardOf = (name: string, options: string[]) => ({
  name: 'Customers',
  variables: [{ name, options }],
  panels: [
    {
      kind: 'value',
      title: `Margin of $${name}`,
      width: 6,
      queries: [{ expr: `min(quorate_cluster_quorum_margin{cluster="$${name}"})` }],
    },
    { kind: 'alerts', title: 'Alerts', width: 6, cluster: `$${name}` },
  ],
});

test('a snippet has the preselected value, and asks for a new one once its variable is renamed', async ({
  page,
  context,
}) => {
  const { id } = await product.change<{ id: string }>(
    'POST /api/dashboards',
    dashboardOf('customer', [CATALOG]),
  );
  await openPage(page, `${product.url}/dashboards/${id}`);
  await expect(page.getByRole('group', { name: `Margin of ${CATALOG}` })).toBeVisible();
  await page.getByRole('button', { name: 'Embed' }).click();
  await expect(page.getByRole('dialog')).toContainText(`$customer: ${CATALOG}`);
  await product.change(`PUT /api/dashboards/${id}`, dashboardOf('customer', [BILLING, CATALOG]));
  await page.getByRole('button', { name: 'Copy', exact: true }).click();
  const reader = await context.newPage();
  await reader.goto(/src="([^"]+)"/.exec(await snippetIn(page))?.[1]?.replaceAll('&amp;', '&') ?? '');
  await expect(reader.getByRole('group', { name: `Margin of ${CATALOG}` })).toBeVisible();

  const nextRefresh = { timeout: 30_000 };
  await product.change(`PUT /api/dashboards/${id}`, dashboardOf('customer', [BILLING]));
  await expect(reader.getByRole('group', { name: 'Margin of $customer' })).toContainText(
    'isn’t among its values',
    nextRefresh,
  );
  await saveScreenshot(reader, 'dashboard without its value');
  await product.change(`PUT /api/dashboards/${id}`, dashboardOf('tenant', [BILLING]));
  await expect(reader.getByText('This dashboard no longer has $customer')).toBeVisible(nextRefresh);
  await expect(reader.getByRole('group', { name: 'Margin' })).toHaveCount(0);
  await page.getByRole('link', { name: 'existing snippets' }).click();
  const mark = page.getByText('Make a new snippet: this one');
  await expect(mark).toBeVisible(nextRefresh);
  await mark.scrollIntoViewIfNeeded();
  await saveScreenshot(page, 'outdated snippet');
});
