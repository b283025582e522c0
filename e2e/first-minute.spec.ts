import { expect, test } from '@playwright/test';

import { openPage } from './open-page.ts';
import { startSample } from './sample.ts';
import type { Sample } from './sample.ts';

let sample: Sample;
test.beforeAll(async () => {
  sample = await startSample();
  await sample.healthy();
});
test.afterAll(() => sample.stop());

test('Quorate’s own events are one click away', async ({ page }) => {
  await openPage(page, sample.url);
  const events = page.getByTestId('events');
  await expect(events).toContainText('is up');
  await expect(events.locator('[data-kind^="monitor."]')).toHaveCount(0);
  await page.getByLabel('Quorate’s own events').check();
  await expect(events).toContainText('Quorate started.');
});

test('the headline doesn’t say “healthy” while the alerts can’t be read', async ({ page }) => {
  await page.route('**/api/critical*', (route) => route.fulfill({ status: 503 }));
  await openPage(page, `${sample.url}/nodes/kv-1`);
  await expect(page.getByTestId('verdict')).toHaveText('Health is unknown: the alerts couldn’t be read.');
});

test('the sample says that it is one, also on a phone, and never of what the user adds', async ({ page }) => {
  await openPage(page, sample.url);
  const said = (text: string) => page.getByText(text).filter({ visible: true });
  for (const width of [390, 1440]) {
    await page.setViewportSize({ width, height: 844 });
    await expect(said('These are sample clusters.')).toBeInViewport();
    for (const name of ['Break something', 'Add your cluster']) {
      await page.getByRole('button', { name }).click();
      await expect(page.getByRole('dialog')).toBeVisible();
      await page.keyboard.press('Escape');
    }
  }
  await sample.change('POST /api/targets', { kind: 'tcp', name: 'mine', address: new URL(sample.url).host });
  await expect(said('kv, px and services are samples.')).toBeVisible();
  await expect(page.locator('tr[data-cluster=kv]')).toContainText('Sample');
  await expect(page.getByRole('button', { name: 'Add', exact: true })).toBeVisible();

  await sample.fault({ kind: 'kill', node: 'kv-2' });
  await expect(page.getByTestId('firing-alerts')).toContainText('NodeDown kv-2');
});
