import { expect, test } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

test('an alert is acknowledged by the link in its message, handed over and silenced by keyboard; ending the silence can be undone; the past shows it without actions', async ({
  page,
}) => {
  const product = await startProduct();
  const receiver = await startReceiver();
  const alerts = async () => (await product.get<AlertsDto>('/api/alerts')).alerts;
  const rule = {
    group: 'own',
    name: 'Leak',
    expr: 'vector(1) > 0',
    labels: { severity: 'critical', room: 'attic' },
  };
  const send = (method: string, path: string, body: object) =>
    fetch(`${product.url}/api/rules${path}`, {
      method,
      headers: { 'content-type': 'application/json', 'if-match': '"0"' },
      body: JSON.stringify(body),
    });
  const chat = { name: 'chat', url: receiver.url, matchers: ['alertname="Leak"'], groupWaitMs: 0 };
  const headers = { 'content-type': 'application/json' };
  await fetch(`${product.url}/api/receivers`, { method: 'POST', headers, body: JSON.stringify(chat) });
  await send('PUT', '/groups/own', { intervalMs: 1000 });
  await send('POST', '', rule);
  await eventually('it fires', async () => (await alerts()).some(({ state }) => state === 'firing'));

  await eventually('there is a message', () => receiver.received.length > 0);
  const link = receiver.received[0]?.body.acknowledgeURL ?? '';
  await page.goto(product.url + new URL(link).pathname);
  await expect(page.getByRole('heading')).toContainText('Leak');
  expect(await seriousFaultsOf(page)).toEqual([]);
  await page.getByLabel('Your name').fill('Bob');
  await page.getByRole('button', { name: 'Acknowledge' }).click();
  await expect(page.getByRole('status')).toContainText('Acknowledged.');

  await openPage(page, `${product.url}/alerts`);
  const row = page.getByTestId('alerts').locator('tr[data-row]', { hasText: 'Leak' });
  await expect(row).toHaveAttribute('data-state', 'firing');
  await expect(row).toContainText('acknowledged by Bob');
  await page.keyboard.press('j');
  await page.keyboard.press('a');
  await page.getByLabel('Who takes care of it').fill('Ann');
  expect(await seriousFaultsOf(page)).toEqual([]);
  await page.keyboard.press('Enter');
  await expect(row).toContainText('acknowledged by Ann');
  await page.keyboard.press('j');
  await page.keyboard.press('s');
  const form = page.getByTestId('silence-form');
  await expect(form.getByLabel('Matchers')).toHaveValue(/^alertname="Leak"$/m);
  await expect(form.getByTestId('silence-preview')).toContainText('1 alert matches now');
  expect(await seriousFaultsOf(page)).toEqual([]);
  await form.getByLabel('Comment').fill('plumber is on the way');
  await form.getByLabel('Your name').fill('Ann');
  await page.keyboard.press('Enter');
  await expect(row).toHaveAttribute('data-state', 'suppressed');
  await expect(row).toContainText('Ann silenced the alert until');
  const silences = page.getByTestId('silences');
  const active = silences.locator('[data-silence="active"]');
  await expect(active).toContainText('Ann: plumber is on the way');
  await expect(active).toContainText('1 alert');
  const during = new Date().toISOString();

  await active.getByRole('button', { name: 'Expire' }).click();
  await expect(row).toHaveAttribute('data-state', 'firing');
  await expect(active).toHaveCount(0);
  await page.getByRole('button', { name: 'Undo' }).click();
  await expect(row).toHaveAttribute('data-state', 'suppressed');
  await expect(active).toHaveCount(1);

  await page.context().addCookies([{ name: 'lang', value: 'zh', url: product.url }]);
  await page.emulateMedia({ colorScheme: 'dark' });
  await page.setViewportSize({ width: 390, height: 900 });
  await openPage(page, `${product.url}/alerts?at=${during}`);
  await expect(active).toContainText('Ann: plumber is on the way');
  await expect(silences.getByRole('button')).toHaveCount(0);
  expect(await seriousFaultsOf(page)).toEqual([]);
  expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(390);
  await receiver.stop();
  expect(await product.stop()).toBe(0);
});
