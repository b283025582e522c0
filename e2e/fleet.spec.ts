import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClustersDto, NodesDto } from '#lib/status/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { createSnippet } from './frames.ts';
import { openPage, openTab, untilAlive } from './open-page.ts';
import { pushFleet } from './pushed-fleet.ts';
import type { PushedFleet } from './pushed-fleet.ts';

const NODES = 300;
const RACK = 25;
const SILENT_RACK = 7;

let product: Product;
let fleet: PushedFleet;
/** A time at which the rack is down and nothing else changes. */
let settledAt = '';

const counts = async () => (await product.get<NodesDto>('/api/nodes?limit=1')).counts;
const verdict = async () => (await product.get<ClustersDto>('/api/clusters')).clusters[0]?.verdict;

test.beforeAll(async () => {
  product = await startProduct({
    config: 'heartbeats:\n  - name: edge\n    push: { interval: 1s }\ndetection: { max_silence: 5s }\n',
  });
  fleet = pushFleet(product, { nodes: NODES, perRack: RACK, racksPerZone: 6 });
  await eventually('all are up', async () => (await counts()).up === NODES);
  await eventually('it is said', async () => (await verdict())?.sentence.code === 'verdict.nodes-up');
  fleet.silence(fleet.rack(SILENT_RACK));
  await eventually('the rack is down, all others are up', async () => {
    const { down, up } = await counts();
    return down === RACK && up === NODES - RACK;
  });
  await eventually('it is said', async () => (await verdict())?.sentence.code === 'verdict.place-gone');
  const { at } = await product.get<ClustersDto>('/api/clusters');
  // Wait until this time can be read from the event log.
  await eventually(
    'the past tells it',
    async () => (await product.get<NodesDto>(`/api/nodes?limit=1&at=${at}`)).counts.down === RACK,
  );
  settledAt = at;
});
test.afterAll(async () => {
  await fleet.stop();
  await product.stop();
});

const legend = (page: Page, appearance: string) => page.locator(`[data-look="${appearance}"] b`);
const worstRows = (page: Page) => page.getByTestId('worst').locator('tbody tr');
/** How many pixels of the map have exactly the color of a design token. */
const pixelsOf = (page: Page, token: string): Promise<number> =>
  page.getByTestId('fleet-map').evaluate((canvas: HTMLCanvasElement, name) => {
    const hex = getComputedStyle(canvas).getPropertyValue(name).trim();
    const [red, green, blue] = [1, 3, 5].map((at) => Number.parseInt(hex.slice(at, at + 2), 16));
    const { data = [] } = canvas.getContext('2d')?.getImageData(0, 0, canvas.width, canvas.height) ?? {};
    let found = 0;
    for (let i = 0; i < data.length; i += 4)
      if (data[i] === red && data[i + 1] === green && data[i + 2] === blue) found += 1;
    return found;
  }, token);

test('the headline names the silent rack, the legend counts every node, and the worst nodes are listed and open on click', async ({
  page,
}) => {
  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toHaveText('Rack r07 is offline.');
  // After midnight, the time has a day in front of it.
  await expect(page.locator('.lede')).toContainText(
    /Cause All 25 nodes have been down since .{0,10}\d\d:\d\d:\d\d/,
  );
  await expect(page.locator('.lede')).toContainText(
    /The other 11 racks in edge are healthy\..*These nodes work independently; there is no quorum\./,
  );
  await expect(page.getByTestId('fleet-map')).toHaveAttribute('data-shapes', String(NODES));
  await expect(legend(page, 'phi-4')).toHaveText('25');
  await expect(legend(page, 'phi-3')).toHaveText('0');
  await expect
    .poll(async () => {
      const calm = await Promise.all(
        ['phi-0', 'phi-1', 'phi-2'].map((appearance) => legend(page, appearance).innerText()),
      );
      return calm.reduce((sum, text) => sum + Number(text), 0);
    })
    .toBe(NODES - RACK);
  await expect(worstRows(page)).toHaveCount(20);
  for (const row of await worstRows(page).all()) await expect(row).toHaveAttribute('data-node', /^e-07-/);
  await expect(worstRows(page).first()).toContainText('r07');
  await expect(worstRows(page).first()).toContainText(/\d\s(?:s|min)/);
  // Colored by the worst node in each rack, one rack is down and eleven aren't.
  await page.getByRole('button', { name: 'Rack' }).click();
  await expect(legend(page, 'phi-4')).toHaveText('1');
  await page.getByRole('button', { name: 'State' }).click();
  await expect(legend(page, 'up')).toHaveText(String(NODES - RACK));
  await expect(page).toHaveURL(/colour=state/);
  await worstRows(page).first().hover(); // rows keep their order while hovered
  const first = await worstRows(page).first().getAttribute('data-node');
  await worstRows(page).first().click();
  await expect(page).toHaveURL(new RegExp(`/nodes/${first}`));
  await expect(page.locator('h1')).toContainText(`${first} is down`);
});

test('a hexagon can be selected by mouse and arrow keys, stays in the same place after a reload, and opens its node on Enter', async ({
  page,
}) => {
  await openPage(page, product.url);
  const map = page.getByTestId('fleet-map');
  await expect(legend(page, 'phi-4')).toHaveText('25');
  await map.click({ position: { x: 10, y: 52 } });
  await expect(map).toHaveAttribute('data-selected', 'e-01-01');
  await expect(page.getByTestId('hexagon-note')).toContainText('e-01-01');
  await page.keyboard.press('ArrowRight');
  await expect(map).toHaveAttribute('data-selected', 'e-01-02');
  await page.reload();
  await untilAlive(page);
  await expect(legend(page, 'phi-4')).toHaveText('25');
  await map.click({ position: { x: 10, y: 52 } });
  await expect(map).toHaveAttribute('data-selected', 'e-01-01');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/nodes\/e-01-01/);
});

test('the table lists the same nodes in the same order as the map', async ({ page }) => {
  await openPage(page, `${product.url}/?view=table`);
  const rows = page.getByTestId('fleet-table').locator('tbody tr');
  await expect(rows).toHaveCount(100);
  await expect(rows.first()).toHaveAttribute('data-node', 'e-01-01');
  const next = page.getByRole('button', { name: 'Next' });
  await next.click();
  await next.click();
  await expect(rows.last()).toHaveAttribute('data-node', 'e-12-25');
  await expect(next).toBeDisabled();
  await page.getByRole('button', { name: 'Previous' }).click();
  await expect(page.locator('[data-node="e-07-01"]').first()).toContainText('down');
});

test('the topology page and its embed draw the same hexagons', async ({ page }) => {
  await openPage(page, `${product.url}/topology?cluster=edge`);
  await expect(page.getByTestId('fleet-map')).toHaveAttribute('data-shapes', String(NODES));
  await page.getByTestId('fleet-map').click({ position: { x: 10, y: 52 } });
  await expect(page).toHaveURL(/node=e-01-01/);
  await expect(page.getByTestId('side-panel')).toContainText('e-01-01');
  await page.goto(product.url + (await createSnippet(product.url, 'topology', 'cluster=edge')));
  await expect(page.getByTestId('fleet-map')).toHaveAttribute('data-shapes', String(NODES));
  await expect(legend(page, 'phi-4')).toHaveText('25');
});

test('the page of the group has one lane for all nodes, and the worst ones instead of a row for each', async ({
  page,
}) => {
  await openPage(page, `${product.url}/clusters/edge`);
  await expect(worstRows(page).first()).toHaveAttribute('data-node', /^e-07-/);
  await expect(page.locator('tr[data-node]')).toHaveCount(20);
  await openTab(page, 'History');
  const lanes = page.getByRole('img', { name: 'State', exact: true });
  await expect(lanes).toContainText('Nodes');
  await expect(lanes.locator('rect[data-word]').last()).toHaveAttribute('data-word', 'down');
});

for (const [theme, lang, width] of [
  ['light', 'en', 1440],
  ['dark', 'zh', 390],
] as const)
  test(`${theme}, ${lang}, ${width} px: no serious accessibility fault, no error, no sideways scroll`, async ({
    page,
  }) => {
    const errors: string[] = [];
    page.on('pageerror', (error) => errors.push(error.message));
    page.on('console', (message) => message.type() === 'error' && errors.push(message.text()));
    await page.context().addCookies([
      { name: 'theme', value: theme, url: product.url },
      { name: 'lang', value: lang, url: product.url },
    ]);
    for (const address of [
      '/',
      '/?view=table',
      '/clusters/edge',
      '/topology?cluster=edge',
      '/topology?cluster=edge&view=table',
    ]) {
      await page.setViewportSize({ width, height: 900 });
      await openPage(page, product.url + address);
      await expect(page.locator('[data-testid="fleet-map"], [data-testid="fleet-table"]')).toBeVisible();
      await expect(page.locator('.skeleton')).toHaveCount(0);
      if (address === '/') await page.getByTestId('fleet-map').click({ position: { x: 10, y: 52 } });
      expect(await seriousFaultsOf(page), address).toEqual([]);
      await page.setViewportSize({ width: 390, height: 900 });
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth), {
          message: address,
        })
        .toBeLessThanOrEqual(0);
    }
    expect(errors).toEqual([]);
  });

test('the section of the nodes is in place before any script runs', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(product.url);
  await expect(page.getByTestId('fleet')).toBeVisible();
  await page.close();
});

test('nothing on the page shifts when the nodes load', async ({ page }) => {
  // A font that arrives late moves text too.
  await page.route('**/*.woff2', (route) => route.abort());
  await page.addInitScript(() => {
    const moved: string[] = [];
    Reflect.set(globalThis, 'moved', moved);
    new PerformanceObserver((list) => {
      for (const entry of list.getEntries())
        for (const { node } of Reflect.get(entry, 'sources') as { node: Node | null }[])
          if (node instanceof Element && node.matches('main *')) moved.push(node.outerHTML.slice(0, 200));
    }).observe({ type: 'layout-shift', buffered: true });
  });
  await openPage(page, product.url);
  await expect(legend(page, 'phi-4')).toHaveText('25');
  await expect(worstRows(page)).toHaveCount(20);
  expect(await page.evaluate(() => Reflect.get(globalThis, 'moved') as string[])).toEqual([]);
});

test('a past time still shows the rack as offline after it recovered', async ({ page }) => {
  fleet.wake();
  await eventually('all are up again', async () => (await counts()).up === NODES);
  await openPage(page, product.url);
  await expect(page.getByTestId('verdict')).toHaveText('All 300 nodes in edge are up.');
  await expect(legend(page, 'phi-4')).toHaveText('0');
  await expect.poll(() => pixelsOf(page, '--phi-4')).toBe(0);
  await openPage(page, `${product.url}/?at=${settledAt}`);
  await expect(page.getByTestId('verdict')).toHaveText('Rack r07 is offline.');
  await expect(legend(page, 'phi-4')).toHaveText('25');
  await expect(worstRows(page).first()).toHaveAttribute('data-node', /^e-07-/);
  await expect(worstRows(page).first()).toContainText(/\d\s(?:s|min)/);
  await expect.poll(() => pixelsOf(page, '--phi-4')).toBeGreaterThan(25 * 100);
});
