import { openPage, openTab } from './open-page.ts';
import { expect, test } from './sample.ts';

test('the cursor can be moved and pinned by keyboard, and the lanes describe that time', async ({
  page,
  sample,
}) => {
  await openPage(page, sample.url);
  await page.keyboard.press('g');
  await page.keyboard.press('c');
  await expect(page).toHaveURL(/\/clusters$/);
  await page.getByRole('link', { name: 'kv', exact: true }).click();
  await openTab(page, 'History');
  const lanes = page.getByTestId('role-lanes');
  await lanes.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(lanes.getByTestId('cursor')).toHaveAttribute('data-pinned', 'false');
  const first = await lanes.getAttribute('aria-valuetext');
  expect(first).toMatch(/kv-1 .*kv-5 /);
  await page.keyboard.press('Enter');
  await expect(lanes.getByTestId('cursor')).toHaveAttribute('data-pinned', 'true');
  await page.mouse.move(400, 300);
  await expect(lanes.getByTestId('cursor')).toHaveAttribute('data-pinned', 'true');
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('cursor')).toHaveCount(0);

  await page.getByRole('combobox', { name: 'Range' }).selectOption('1h');
  await expect(page).toHaveURL(/range=1h/);
  await page.getByRole('button', { name: 'Table' }).press('Enter');
  await expect(page).toHaveURL(/view=table/);
  await expect(page.getByTestId('role-table').locator('tbody tr').first()).toBeVisible();
});

test('shows ballots, clusters without consensus, and a page for unknown clusters', async ({
  page,
  sample,
}) => {
  await openPage(page, `${sample.url}/clusters/px`);
  await expect(page.getByTestId('map')).toContainText(/px-\dleaderballot \d/);
  await openPage(page, `${sample.url}/clusters/services`);
  await expect(page.getByTestId('key-facts')).toContainText('2 of 2 up');
  await expect(page.getByTestId('leader')).toHaveCount(0);
  await expect(page.getByRole('main')).toContainText('web-1');
  const answer = await openPage(page, `${sample.url}/clusters/nobody`);
  expect(answer?.status()).toBe(404);
  await expect(page.getByRole('main')).toContainText('No cluster named nobody found.');
  await page.getByRole('main').getByRole('link', { name: 'kv' }).click();
  await expect(page.getByTestId('leader')).toContainText(/kv-\d/);
});

test('a past time shows the leader of that time, and the lanes end there', async ({ page, sample }) => {
  const at = new Date(Date.now() - 2000).toISOString();
  await openPage(page, `${sample.url}/clusters/kv?view=lanes&at=${at}`);
  await expect(page.getByTestId('leadership')).toContainText(
    /kv-\d is the leader \(term \d+\), recognized by/,
  );
  const lanes = page.getByTestId('role-lanes');
  await expect(lanes).toHaveAttribute('aria-valuemax', String(Math.round(Date.parse(at) / 1000)));
});
