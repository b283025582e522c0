import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import { histogramBody, PROTOBUF_TYPE } from '#lib/metrics/exposition/testdata/families.ts';

import { openPage } from './open-page.ts';

test('a scraped native histogram is a heat map in its declared unit, in Explore and on a dashboard', async ({
  page,
}) => {
  const target = await serveMetrics(() => histogramBody('seconds'), PROTOBUF_TYPE);
  const product = await startProduct({
    config: `global: { scrape_interval: 1s, scrape_timeout: 1s, scrape_native_histograms: true }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]
`,
  });
  try {
    await expect.poll(async () => JSON.stringify(await product.get('/api/v1/metadata'))).toContain('latency');
    const counts = /^1(\.0)?\ss … 2(\.0)?\ss: 2, .*4(\.0)?\ss … 8(\.0)?\ss: 1$/;
    await openPage(page, `${product.url}/explore?draw=heat&expr=latency`);
    await expect(page.getByRole('slider', { name: 'latency' })).toHaveAttribute('aria-valuetext', counts);

    await page.getByRole('button', { name: 'Add to dashboard' }).click();
    const dialog = page.getByRole('dialog');
    await dialog.getByLabel('Name').fill('Checkout');
    await dialog.getByRole('button', { name: 'Add to dashboard' }).click();
    await expect(page.getByText('Added to Checkout')).toBeVisible();
    await page.getByRole('button', { name: 'Table', exact: true }).click();
    await expect(page.getByTestId('explore-values')).toContainText('count 4, sum 9.5');

    await openPage(page, `${product.url}/dashboards`);
    await page.getByRole('link', { name: 'Checkout' }).click();
    const panel = page.locator('[data-panel=heat]');
    await expect(panel.getByRole('slider')).toHaveAttribute('aria-valuetext', counts);
  } finally {
    await product.stop();
    await target.stop();
  }
});
