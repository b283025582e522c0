import { expect, test } from '@playwright/test';

import { noNginx, startNginx } from '#bench/harness/nginx.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { saveScreenshot } from './screenshot.ts';

test.skip(noNginx !== null, noNginx ?? '');

for (const [name, settings] of [
  ['nothing but proxy_pass', ''],
  [
    'the usual headers',
    'proxy_http_version 1.1; proxy_set_header Host $http_host; proxy_set_header X-Forwarded-For $proxy_add_x_forwarded_for;',
  ],
])
  test(`behind nginx with ${name}, people log in, and this machine doesn’t`, async ({ page, request }) => {
    const port = await freePort();
    const url = `http://127.0.0.1:${port}`;
    const product = await startProduct({
      config: `self: { external_url: "${url}" }\nheartbeats: [{ name: batch, push: {} }]`,
    });
    const nginx = await startNginx(port, `location ~ / { proxy_pass ${product.url}; ${settings} }`);
    try {
      const silence = { matchers: ['severity="critical"'], createdBy: 'x', forMs: 60_000 };
      const refused = await request.post(`${url}/api/silences`, { data: silence });
      expect([refused.status(), await refused.text()]).toEqual([
        401,
        expect.stringContaining('auth.accounts: false'),
      ]);
      expect((await request.post(`${url}/api/heartbeats/worker-1`)).status()).toBe(401);
      expect((await request.get(`${url}/embed/overview`)).status()).toBe(403);
      expect((await request.post(`${product.url}/api/heartbeats/worker-1`)).ok()).toBe(true);
      expect(await (await request.get(`${url}/_next/nothing`)).text()).not.toContain('worker-1');

      await page.goto(`${product.url}/nodes`);
      await expect(page.getByText('worker-1').first()).toBeVisible();
      await page.goto(`${url}/nodes`);
      await expect(page.getByText('You came through a proxy')).toBeVisible();
      await saveScreenshot(page, 'login-behind-proxy');

      await page.goto(
        await eventually('the link', async () => /http\S+login#\S+/.exec(product.output())?.[0]),
      );
      await expect(page.getByRole('heading', { name: 'Create the first account' })).toBeVisible();
      await page.getByLabel('Name').fill('ada');
      await page.getByLabel('New password').fill('correct horse battery');
      await page.getByRole('button', { name: 'Save password and log in' }).click();
      await expect(page.getByText('worker-1').first()).toBeVisible();
      expect(page.url()).toContain(url);
    } finally {
      await Promise.all([nginx.stop(), product.stop()]);
    }
  });
