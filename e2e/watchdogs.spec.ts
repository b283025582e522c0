import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

test('a watchdog from the form fires without pings, and the URL that it showed resolves the alert; the page has the age of the canary', async ({
  page,
}) => {
  const product = await startProduct();
  try {
    await openPage(page, `${product.url}/settings/watchdogs`);
    await page.getByRole('button', { name: 'Add watchdog' }).click();
    await page.getByLabel('Name', { exact: true }).fill('backup');
    await page.getByLabel('Time between pings').fill('1s');
    await page.getByLabel('Grace time').fill('soon');
    await page.keyboard.press('Enter');
    await expect(page.getByRole('dialog').getByRole('alert')).toContainText('“soon” isn’t a duration');
    await page.getByLabel('Grace time').fill('1s');
    await page.keyboard.press('Enter');
    const url = await page.getByText(/^http\S+\/api\/ping\/[\w-]+$/).innerText();
    await page.keyboard.press('Escape');

    const alerts = async () => (await product.get<AlertsDto>('/api/alerts')).alerts.map(({ rule }) => rule);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText('1 job has failed or missed a ping.');
    await eventually('the alert fires', async () => (await alerts()).includes('WatchdogMissed'));
    expect(await seriousFaultsOf(page)).toEqual([]);
    await eventually('the alert resolves', async () => {
      await fetch(url, { method: 'HEAD' });
      return !(await alerts()).includes('WatchdogMissed');
    });
    await expect(page.getByTestId('canary-age')).toHaveText(/^Canary \d+\ss ago$/);
  } finally {
    await product.stop();
  }
});
