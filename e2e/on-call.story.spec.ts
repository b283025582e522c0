import { once } from 'node:events';
import { createServer } from 'node:http';

import { expect, test } from '@playwright/test';
import type { Locator, Page } from '@playwright/test';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodesDto } from '#lib/status/schema.ts';
import en from '#lib/messages/en.json' with { type: 'json' };
import zh from '#lib/messages/zh.json' with { type: 'json' };

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

const MAX_TABS = 60;

const startNode = async () => {
  const port = await freePort();
  const server = createServer((_request, response) => response.end('ok'));
  const start = () => once(server.listen(port, '127.0.0.1'), 'listening');
  await start();
  return { address: `127.0.0.1:${port}`, start, stop: () => server.close().closeAllConnections() };
};

/** Presses Tab until an element has the focus. */
const tabTo = async (page: Page, target: Locator): Promise<void> => {
  await expect(target).toBeVisible();
  for (let tabs = 0; tabs < MAX_TABS; tabs += 1) {
    if (await target.evaluate((element) => element === document.activeElement)) return;
    await page.keyboard.press('Tab');
  }
  await expect(target).toBeFocused({ timeout: 1 });
};

const SETTINGS = [
  {
    lang: 'en',
    texts: en,
    width: 1440,
    colorScheme: 'light',
    sent: /sent/i,
    silenced: /silence/i,
    resolution: /resolution/,
  },
  {
    lang: 'zh',
    texts: zh,
    width: 390,
    colorScheme: 'dark',
    sent: /发送/,
    silenced: /静默/,
    resolution: /恢复通知/,
  },
] as const;

for (const { lang, texts, width, colorScheme, sent, silenced, resolution } of SETTINGS)
  test(`by keyboard alone, an alert arrives, is acknowledged, silenced and explained, and its incident is closed: ${lang}, ${width} px`, async ({
    page,
  }, info) => {
    const [failing, healthy, receiver] = [await startNode(), await startNode(), await startReceiver()];
    const product = await startProduct({
      config: `
heartbeats:
  - { name: web, interval: 250ms, pull: { path: / }, static_configs: [{ targets: ["${failing.address}", "${healthy.address}"] }] }
notify:
  route: { receiver: pager, group_by: [alertname], group_wait: 0s }
  receivers: [{ name: pager, webhook_configs: [{ url: "${receiver.url}" }] }]
`,
    });
    const { keyboard } = page;
    const shoot = (name: string) => page.screenshot({ path: info.outputPath(`${name}.png`) });
    await page.context().addCookies([{ name: 'lang', value: lang, url: product.url }]);
    await page.emulateMedia({ colorScheme });
    await page.setViewportSize({ width, height: 844 });
    await eventually('both are up', async () => (await product.get<NodesDto>('/api/nodes')).counts.up === 2);
    await openPage(page, product.url);
    await keyboard.press('g');
    await keyboard.press('a');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(texts['alerts.none']);

    failing.stop();
    const row = page.locator('[data-row]:visible', { hasText: 'NodeDown' });
    await expect(row).toHaveAttribute('data-state', 'firing');
    await eventually('the pager is notified', () => receiver.received.length > 0);
    await keyboard.press('j');
    await expect(row.locator('[data-alert]')).toBeFocused();
    await keyboard.press('a');
    await expect(page.getByTestId('acknowledge-form').getByRole('textbox')).toBeFocused();
    await keyboard.type('Ann');
    await keyboard.press('Enter');
    await expect(row).toContainText('Ann');
    await expect(row.locator('[data-alert]')).toBeFocused();

    await keyboard.press('s');
    const form = page.getByTestId('silence-form');
    await expect(form.getByTestId('silence-preview')).toContainText(failing.address);
    await tabTo(page, form.getByLabel(texts['silences.comment']));
    await keyboard.type('restarting it');
    await shoot('preview');
    await keyboard.press('Enter');
    await expect(row).toHaveAttribute('data-state', 'suppressed');

    await expect(row.locator('[data-alert]')).toBeFocused();
    await keyboard.press('Enter');
    const detail = page.locator('[data-testid="alert-detail"]:visible');
    await expect(detail).toContainText('restarting it');
    await expect(detail.getByTestId('notifications')).toContainText(sent);
    await expect(detail.getByTestId('notifications')).toContainText(silenced);
    await expect(detail.getByTestId('transitions')).toContainText('Ann');
    await expect(page.getByRole('heading', { level: 1 }), 'it still fires').toContainText('1');
    await expect(page, 'after a navigation, Next.js streams the title last').toHaveTitle(/\S/);
    await shoot('explained');
    expect(await seriousFaultsOf(page)).toEqual([]);
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);

    await keyboard.press('Control+k');
    await keyboard.type('#1');
    await expect(page.getByRole('dialog').getByRole('option', { selected: true })).toContainText(
      failing.address,
    );
    await keyboard.press('Enter');
    await expect(page.getByTestId('lasting')).toBeVisible();
    const close = page.getByRole('button', { name: texts['incidents.close'] });
    await expect(close).toHaveCount(0);
    const early = await fetch(`${product.url}/api/incidents/1/close`, { method: 'POST' });
    expect(early.status, 'an incident stays open while its node is down').toBe(409);
    await failing.start();
    await tabTo(page, close);
    await shoot('recovered');
    const closed = page.waitForResponse((response) => response.url().endsWith('/close'));
    await keyboard.press('Enter');
    expect((await closed).status()).toBe(204);
    await expect(close).toHaveCount(0);
    await tabTo(page, page.locator('main summary').first());
    await keyboard.press('Enter');
    await expect(page.getByRole('main')).toContainText(texts['incident.closed'].replace('{id}', '1'));
    await shoot('closed');

    await page.goBack(); // the alert is still open there
    await expect(row).toHaveAttribute('data-state', 'resolved');
    await expect(detail.getByTestId('notifications')).toContainText(resolution);

    expect(await product.stop()).toBe(0);
    for (const server of [failing, healthy, receiver]) await server.stop();
  });
