import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';

import { expect, test } from '@playwright/test';

import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { isMissing, startProgram } from '#bench/harness/program.ts';
import { REDIS, redisCommand } from '#bench/harness/redis.ts';
import { eventually } from '#bench/harness/wait.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

test('the write check is turned on in the UI, and shows a Redis whose writes hang', async ({
  page,
}, info) => {
  test.skip(isMissing(REDIS), `not installed: ${REDIS}`);
  const port = await freePort();
  const address = `127.0.0.1:${port}`;
  mkdirSync(info.outputDir, { recursive: true });
  const redis = startProgram(redisCommand(info.outputDir, '127.0.0.1', port, ['save ""']));
  const product = await startProduct();
  const look = async (name: string) => {
    await page.screenshot({ path: info.outputPath(`${name}.png`), animations: 'disabled' });
    expect(await seriousFaultsOf(page)).toEqual([]);
  };
  try {
    await product.change('POST /api/targets', { kind: 'redis', name: 'cache', address });
    await eventually('the cluster', () => product.get('/api/clusters/cache'));
    await openPage(page, `${product.url}/clusters/cache`);
    await expect(page.getByTestId('basis')).toContainText('Read confirmed');

    await openPage(page, `${product.url}/settings/targets`);
    await page.locator(`[data-own-target="${address}"]`).getByRole('button', { name: 'Edit' }).click();
    await page.getByLabel('Check writes').check();
    await look('switch');
    await page.getByRole('button', { name: 'Save' }).click();
    await expect(page.getByLabel('Check writes')).toBeHidden();
    await openPage(page, `${product.url}/clusters/cache`);
    await expect(page.getByTestId('basis')).toContainText('Write confirmed', { timeout: 60_000 });
    await look('confirmed');

    execFileSync('redis-cli', ['-p', String(port), 'CLIENT', 'PAUSE', '600000', 'WRITE']);
    await expect(page.getByRole('heading', { level: 1 })).toContainText('cache can’t accept writes', {
      timeout: 60_000,
    });
    await expect(page.getByTestId('lede')).toContainText('no answer in time');
    await look('failing');
    await eventually('the uptime falls', async () => {
      const { periods } = await product.get<{ periods: { share: number }[] }>('/api/clusters/cache/uptime');
      return (periods[0]?.share ?? 1) < 1;
    });
  } finally {
    await Promise.all([product.stop(), redis.stop()]);
  }
});
