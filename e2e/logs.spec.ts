import { faultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

test('by keyboard, log lines are searched, opened, followed and seen as patterns', async ({
  page,
  sample,
}) => {
  const send = async (...lines: readonly string[]): Promise<void> => {
    const values = lines.map((line) => [`${Date.now()}000000`, line]);
    const body = JSON.stringify({ streams: [{ stream: { service_name: 'till', level: 'error' }, values }] });
    const request = { method: 'POST', headers: { 'content-type': 'application/json' }, body };
    // Like a log agent, which tries again while the store is still opening.
    await expect.poll(async () => (await fetch(`${sample.url}/loki/api/v1/push`, request)).status).toBe(204);
  };
  await send('voucher 17 was declined', 'voucher 18 was declined', 'the drawer is open');

  await openPage(page, `${sample.url}/logs`);
  const lines = page.getByTestId('log-lines').getByRole('button');
  await expect(lines.first()).toBeVisible();
  await page.keyboard.press('/');
  await page.keyboard.type('voucher');
  await page.keyboard.press('Enter');
  await expect(lines).toHaveCount(2);
  await expect(page.locator('#main')).toContainText('|~ "(?i)voucher"'); // the query that it became

  await lines.filter({ hasText: 'voucher 17' }).press('Enter');
  await expect(page.getByTestId('log-line')).toContainText('voucher 17 was declined');
  expect(await faultsOf(page, '#main')).toEqual([]);

  await page.locator('#main').getByRole('button', { name: 'Live' }).press('Enter');
  await send('voucher 19 was declined', 'the drawer is closed');
  await expect(lines.first()).toContainText('voucher 19');
  await expect(lines).toHaveCount(3);

  await page.locator('#main').getByText('Patterns', { exact: true }).press('Space');
  await expect(page.getByTestId('log-patterns')).toContainText('voucher … was declined');
  expect(await faultsOf(page, '#main')).toEqual([]);
});
