import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { openPage } from './open-page.ts';
import { saveScreenshot } from './screenshot.ts';
import { startFleet } from './simulated-fleet.ts';

const CLUSTERS = 54;

test('long lists begin with what is broken, say what they leave out, and can be searched', async ({
  page,
}) => {
  await using running = new AsyncDisposableStack();
  const fleet = running.adopt(
    await startFleet(Array(CLUSTERS).fill(3), []),
    async (own) => void (await own.stop()),
  );
  const product = await startProduct({ config: JSON.stringify(fleet.config) });
  running.defer(async () => void (await product.stop()));
  const untilHealthy = (count: number) =>
    eventually(`${count} are healthy`, async () => {
      const { clusters } = await product.get<ClustersDto>('/api/clusters');
      return clusters.filter(({ verdict }) => verdict.level === 'healthy').length === count;
    });
  await untilHealthy(CLUSTERS);
  const { node: last = '', cluster = '' } = fleet.groups.at(-1)?.nodes[2] ?? {};
  await fleet.kill(({ node }) => node === last);

  await openPage(page, `${product.url}/settings/targets`);
  const targets = page.getByRole('table').filter({ hasText: '-member-' }).locator('tbody tr:not(.why)');
  await expect(targets.first()).toContainText(last);
  await expect(targets).toHaveCount(50);
  await saveScreenshot(page, 'long-targets');
  await page.getByRole('button', { name: 'Show 50 more' }).click();
  await expect(targets).toHaveCount(100);
  await page.getByRole('searchbox', { name: 'Filter scrapes and checks' }).fill(`${cluster}-member-000`);
  await expect(targets.first()).toContainText(`${cluster}-member-000`);
  await expect(targets.filter({ hasNotText: cluster })).toHaveCount(0);

  await fleet.kill(({ zone }) => zone === 'us-east-1c');
  await untilHealthy(0);
  await openPage(page, `${product.url}/clusters`);
  const rows = page.locator('tr[data-cluster]');
  await expect(rows).toHaveCount(50);
  await saveScreenshot(page, 'long-clusters');
  await page.getByRole('button', { name: '4 more clusters (4 affected)' }).click();
  await expect(rows).toHaveCount(CLUSTERS);
  for (const path of ['/', '/nodes']) {
    await openPage(page, product.url + path);
    await expect(page.getByRole('main')).not.toContainText(/\b(?:ui|embed|consensus|accounts)\.[a-z]/);
    await saveScreenshot(page, `long-${path.slice(1) || 'overview'}`);
  }
});
