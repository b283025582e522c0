import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

import { openPage } from './open-page.ts';

const MINUTE_MS = 60_000;

let product: Product;
test.beforeAll(async () => {
  product = await startProduct();
});
test.afterAll(() => product.stop());

/** By how many whole minutes the end of the page's next range query misses the present. */
const minutesOff = async (page: Page): Promise<number> => {
  const request = await page.waitForRequest('**/query_range');
  const end = Number(new URLSearchParams(request.postData() ?? '').get('end')) * 1000;
  return Math.floor(Math.abs(end - Date.now()) / MINUTE_MS);
};

for (const minutes of [-20, 20])
  test(`a browser whose clock is off by ${minutes} minutes shows the server’s present`, async ({ page }) => {
    await page.clock.setSystemTime(Date.now() + minutes * MINUTE_MS);
    const explore = `${product.url}/explore?range=5m&expr=vector(7)`;
    const [first] = await Promise.all([minutesOff(page), openPage(page, explore)]);
    expect(first).toBe(0);
    await expect(page.getByTestId('snapshot-age')).toHaveText(/s ago$/);

    await page.clock.setSystemTime(Date.now() - minutes * MINUTE_MS); // while the page is open
    await page.clock.runFor(1000);
    await expect.poll(() => minutesOff(page)).toBe(0);
    await expect(page.getByTestId('connection-lost')).toHaveCount(0);

    await page.keyboard.press('t');
    await page.getByRole('button', { name: '5 min ago', exact: true }).click();
    await expect(page).toHaveURL(/at=/);
    await page.reload(); // a past page has no live stream
    await expect(page.getByTestId('snapshot-age')).toContainText(/\b[45]\smin/);
  });

test('a dashboard ends at the server’s present', async ({ page }) => {
  await page.clock.setSystemTime(Date.now() - 20 * MINUTE_MS);
  await openPage(page, `${product.url}/dashboards?range=5m`);
  await page.getByRole('button', { name: 'Import from Grafana' }).click();
  const panels = [{ type: 'timeseries', title: 'Seven', targets: [{ expr: 'vector(7)' }] }];
  await page.getByLabel('JSON of the dashboard').fill(JSON.stringify({ title: 'Clock', panels }));
  const [off] = await Promise.all([
    minutesOff(page),
    page.getByRole('button', { name: 'Import', exact: true }).click(),
  ]);
  expect(off).toBe(0);
});
