import { spawnSync } from 'node:child_process';

import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { serveMetrics, startRaft } from '#lib/engine/testdata/servers.ts';
import { exprOf } from '#lib/model/rules/condition.ts';
import type { RisksDto } from '#lib/risks/api/schema.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { faultsOf } from './accessibility.ts';
import { createSnippet } from './frames.ts';
import { layoutFaultsOf } from './layout.ts';
import { openPage } from './open-page.ts';
import { startSample } from './sample.ts';
import { saveScreenshot } from './screenshot.ts';

/** For what comes only after minutes of growth. */
const GROWTH = { timeout: 180_000 };

let running: AsyncDisposableStack;
test.beforeEach(() => {
  running = new AsyncDisposableStack();
});
test.afterEach(() => running.disposeAsync());
const start = async <T extends { stop(): Promise<unknown> }>(starting: Promise<T>): Promise<T> =>
  running.adopt(await starting, async (started) => void (await started.stop()));

const checkLook = async (page: Page, name: string): Promise<void> => {
  for (const [width, colorScheme] of [
    [390, 'dark'],
    [1440, 'light'],
  ] as const) {
    await page.setViewportSize({ width, height: 900 });
    await page.emulateMedia({ colorScheme });
    await expect.poll(() => layoutFaultsOf(page, 'main')).toEqual([]);
    await expect.poll(() => faultsOf(page)).toEqual([]);
    await saveScreenshot(page, name);
  }
};

test('a disk of the sample is forecast, pages, and is the cause when its member fails', async ({ page }) => {
  test.setTimeout(900_000);
  const sample = await start(startSample());
  await sample.healthy();
  for (const [scope, name] of [
    ['kv', 'Soon'],
    ['px', 'Elsewhere'],
  ] as const) {
    const subject = { kind: 'signal', signal: 'time-left', scope } as const;
    const expr = exprOf({ subject, op: '<', threshold: '600' });
    await sample.change('POST /api/rules', { group: 'own', name, expr });
  }
  const verdict = page.getByTestId('verdict');
  const row = page.locator('[data-risk=limit]');

  await openPage(page, `${sample.url}/nodes/kv-1`);
  await expect(page.locator('[data-limit=disk]')).toContainText('60% of 10 GB');
  await openPage(page, `${sample.url}/risks`);
  await expect(verdict).toHaveText('No risk is open.');
  await checkLook(page, 'no risks');
  await page.getByRole('button', { name: 'Break something' }).click();
  await page.getByRole('button', { name: 'Slowly fill the disk of kv-1' }).click();
  await page.getByRole('link', { name: 'Watch it under Risks' }).click();

  await expect(row).toContainText(/At this rate, kv-1 runs out of disk space in about \d/, GROWTH);
  await expect(row.locator('[data-forecast=tentative]')).toBeAttached();
  await openPage(page, sample.url);
  await expect(page.getByTestId('open-risks')).toContainText('kv-1 runs out of disk space');
  await expect(verdict).toContainText('healthy');
  await saveScreenshot(page, 'overview with a risk');
  await page.getByTestId('open-risks').getByRole('link').click();
  await checkLook(page, 'tentative');

  await expect(row).toContainText('critical', GROWTH);
  await expect(row.locator('[data-forecast=confirmed]')).toBeAttached();
  await expect(row.getByRole('button')).toHaveCount(0);
  await saveScreenshot(page, 'confirmed');
  expect((await sample.kv()).verdict.level).toBe('healthy');
  const command = spawnSync(process.execPath, ['bin/quorate.ts', 'risks', '--url', sample.url], {
    cwd: ROOT,
  });
  expect([command.status, String(command.stdout)]).toEqual([
    3,
    expect.stringMatching(/critical +kv +kv-1 runs out/),
  ]);
  await expect
    .poll(async () =>
      (await sample.get<AlertsDto>('/api/alerts?state=firing')).alerts.map(({ rule }) => rule).toSorted(),
    )
    .toEqual(['LimitImminent', 'Soon']);

  await openPage(page, `${sample.url}/clusters/kv`);
  await expect(page.getByTestId('summary')).toContainText('kv-1 reports “ENOSPC', GROWTH);
  await expect(page.getByTestId('summary')).toContainText('Free up disk space on kv-1');
  await sample.healAll();
  await sample.healthy();
  await expect(page.getByTestId('open-risks')).toHaveCount(0, GROWTH);
});

test('a risk is accepted, changed and reopened with the keyboard', async ({ page, browser }) => {
  const orders = await start(startRaft('orders', ['orders-1'], '7'));
  const calm = await start(startRaft('calm', ['calm-1', 'calm-2', 'calm-3'], '7'));
  let disk = '';
  const host = await start(serveMetrics(() => `node_uname_info{nodename="db"} 1\n${disk}`));
  const product = await start(
    startProduct({
      config: `
clusters: [${orders.config}, ${calm.config}]
scrape_configs: [{ job_name: node, scrape_interval: 1s, static_configs: [{ targets: ["${host.address}"] }] }]
`,
    }),
  );
  const verdict = page.getByTestId('verdict');
  const row = page.locator('[data-risk=single-member]');

  await openPage(page, `${product.url}/nodes/orders-1`);
  await expect(page.getByTestId('limits').getByRole('link')).toHaveAttribute(
    'href',
    '/help/risks#hosts-and-volumes',
  );
  await openPage(page, `${product.url}/clusters/orders`);
  await expect(page.getByTestId('open-risks')).toContainText('orders has only one member.');
  await openPage(page, `${product.url}/clusters/calm`);
  await expect(verdict).toHaveText('calm is healthy.');
  await expect(page.getByTestId('open-risks')).toHaveCount(0);

  disk =
    'node_filesystem_size_bytes{mountpoint="/"} 100e9\nnode_filesystem_avail_bytes{mountpoint="/"} 5e9\n';
  await openPage(page, `${product.url}/nodes/orders-1`);
  await expect(page.getByTestId('limits')).toHaveText(/disk space \(\/\)95% of 100\sGB$/);
  await openPage(page, product.url);
  await expect(page.getByTestId('open-risks')).toHaveText(/95% of its disk space \(\/\)\.1 more$/);

  await openPage(page, `${product.url}/risks`);
  await expect(verdict).toHaveText('2 risks are open.');
  for (const key of ['j', 'j', 'Tab', 'Tab', 'Tab', 'Enter', 'Enter']) await page.keyboard.press(key);
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByRole('alert')).toHaveText('Say why this risk is acceptable.');
  await page.keyboard.type('<b>Only</b> for tests');
  await dialog.getByLabel('Accepted until').fill('2020-01-01T00:00');
  await page.keyboard.press('Enter');
  await expect(dialog.getByRole('alert')).toHaveText('Choose a time in the future.');
  const until = `${new Date().getFullYear() + 1}-06-01T12:00`;
  await dialog.getByLabel('Accepted until').fill(until);
  await page.keyboard.press('Enter');
  await expect(verdict).toHaveText('1 risk is open, and 1 is accepted.');
  await expect(row.getByTestId('acceptance')).toContainText('<b>Only</b> for tests');
  await expect(row.getByRole('button', { name: 'Edit' })).toBeFocused();
  await checkLook(page, 'accepted');

  await row.getByRole('button', { name: 'Edit' }).click();
  await dialog.getByLabel('Reason').fill('Until the move');
  await page.keyboard.press('Enter');
  await expect(row.getByTestId('acceptance')).toContainText('Until the move');
  expect((await product.get<RisksDto>('/api/risks')).risks[1]?.acceptance).toMatchObject({
    reason: 'Until the move',
    until: new Date(until).toISOString(),
  });

  const chinese = running.use(await browser.newPage({ locale: 'zh-CN' }));
  await openPage(chinese, `${product.url}/risks`);
  await expect(chinese.getByTestId('verdict')).toHaveText('1 项风险待处理，1 项已接受。');
  await checkLook(chinese, 'accepted zh');
  await chinese.goto(product.url + (await createSnippet(product.url, 'risks', 'cluster=orders&lang=en')));
  await expect(chinese.locator('[data-risk]')).toHaveText([
    /orders-1 has used 95% of its disk space \(\/\)\.95% used$/,
  ]);

  await row.getByRole('button', { name: 'Reopen' }).press('Enter');
  await expect(verdict).toHaveText('2 risks are open.');
  await expect(row).toBeFocused();

  const past = `at=${new Date(Date.now() - 1000).toISOString()}`;
  await openPage(page, `${product.url}/clusters/orders?${past}`);
  await expect(page.getByTestId('open-risks')).toHaveCount(0);
  await openPage(page, `${product.url}/risks?${past}`);
  await expect(verdict).toHaveText('Risks are only known for the present.');
  await expect(page.locator('[data-risk]')).toHaveCount(0);
  await page.getByRole('button', { name: 'Show the present risks' }).click();
  await expect(verdict).toHaveText('2 risks are open.');
});

test('the editor of a cluster may accept only its risks', async ({ page: anna, browser }) => {
  const orders = await start(startRaft('orders', ['orders-1'], '7'));
  const billing = await start(startRaft('billing', ['billing-1'], '7'));
  const product = await start(
    startProduct({ config: `{ clusters: [${orders.config}, ${billing.config}], auth: { accounts: true } }` }),
  );
  const logIn = async ({ request }: Page, link: string, name: string | null): Promise<void> => {
    const data = { secret: link.split('#')[1], name, password: 'correct horse battery' };
    await expect(await request.post(`${product.url}/api/invitations/accept`, { data })).toBeOK();
  };
  await logIn(anna, /http\S+\/login#\S+/.exec(product.output())?.[0] ?? '', 'Anna');
  await openPage(anna, `${product.url}/settings/accounts`);
  await anna.getByRole('textbox', { name: 'Name' }).fill('Omar');
  await anna.keyboard.press('Enter');
  const omar = running.use(await browser.newPage());
  await logIn(omar, (await anna.getByRole('status', { name: 'Link' }).textContent()) ?? '', null);
  await anna.getByRole('button', { name: 'Editor of Omar: no cluster' }).click();
  await anna.getByRole('checkbox', { name: 'orders' }).check();
  await anna.getByRole('button', { name: 'Apply' }).click();
  await expect(anna.getByRole('button', { name: 'Editor of Omar: orders' })).toBeVisible();

  await openPage(omar, `${product.url}/risks`);
  const rows = omar.locator('[data-risk]');
  await expect(rows).toHaveCount(2);
  await expect(rows.filter({ hasText: 'billing' }).getByRole('button')).toHaveCount(0);
  await rows.getByRole('button', { name: 'Accept' }).click();
  await omar.getByLabel('Reason').fill('Staging');
  await omar.keyboard.press('Enter');
  await expect(rows.filter({ hasText: 'orders' }).getByTestId('acceptance')).toContainText(
    'Accepted by Omar',
  );
});
