import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

import { layoutFaultsOf } from './layout.ts';
import { openPage, openTab } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';

test('among 500 clusters, the fleet map puts the failed one first and finds any other', async ({ page }) => {
  await using running = new AsyncDisposableStack();
  const start = async () =>
    running.adopt(await serve((_, response) => response.end()), (server) => server.stop());
  const healthy = await start();
  const failing = await start();
  const heartbeats = Array.from({ length: 500 }, (_, i) => ({
    name: `production-eu-central-service-${i}`,
    interval: '10s',
    tcp: {},
    static_configs: ['a', 'b', 'c'].map((zone) => ({
      targets: [(i === 437 && zone === 'b' ? failing : healthy).address],
      labels: { node: `service-${i}-${zone}`, zone: `zone-${zone}` },
    })),
  }));
  const product = await startProduct({ config: JSON.stringify({ heartbeats }) });
  running.defer(async () => void (await product.stop()));
  await failing.stop();
  await openPage(page, `${product.url}/topology`);
  const rows = page.getByTestId('fleet-grid').locator('tbody tr');
  const maps = page.getByTestId('cluster-rows');
  await expect(maps.locator('[data-member="service-437-b"]')).toContainText('down for');
  await expect(maps.getByTestId('map')).toHaveCount(1);
  await openTab(page, 'Grid');
  await expect(rows.first().getByRole('link', { name: 'service-437-b: down' })).toBeVisible();
  await page.getByRole('button', { name: '470 more clusters (healthy)' }).click();
  await expect(rows).toHaveCount(80);
  await page.getByRole('button', { name: 'zone-a' }).click();
  await expect(page.getByTestId('stop-answer')).toContainText('494 more clusters');
  await saveScreenshot(page, '500 clusters');
  await page.getByRole('searchbox', { name: 'Filter clusters' }).fill('service-499');
  await expect(rows).toHaveCount(1);
  await openTab(page, 'Map');
  await expect(maps.locator('[data-member="service-499-a"]')).toBeVisible();
  await expect.poll(() => layoutFaultsOf(page)).toEqual([]);
});
