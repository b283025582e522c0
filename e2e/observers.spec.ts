import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import path from 'node:path';

import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { noEtcd, startEtcd } from '#bench/harness/etcd.ts';
import { startProduct } from '#bench/harness/product.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';

const SCRIPT = path.join(import.meta.dirname, '../bin/quorate.ts');
const SLOW = { timeout: 60_000 };

const expectSound = async (page: Page, name: string): Promise<void> => {
  await page.screenshot({ path: test.info().outputPath(`${name}.png`), fullPage: true });
  expect(await seriousFaultsOf(page)).toEqual([]);
};

test('an observer that is started by the shown command says which nodes it hears', async ({ page }) => {
  test.skip(noEtcd !== null, noEtcd ?? '');
  const etcd = await startEtcd();
  const seeds = etcd.members.map(({ address }) => address);
  const product = await startProduct({
    config: JSON.stringify({ clusters: [{ name: 'kv', system: 'etcd', seeds, observers: ['oslo'] }] }),
  });
  const row = page.locator('[data-observer=oslo]');
  let observer: ChildProcess | undefined;
  try {
    await openPage(page, `${product.url}/settings/instances`);
    await expect(row).toContainText('It has no token.');
    await page.getByLabel('Name of the observer').fill('oslo');
    await page.getByRole('button', { name: 'Add observer' }).click();
    const command = await page.getByRole('dialog').getByText('umask').innerText();
    observer = spawn('sh', ['-c', `quorate() { exec "$NODE" "$SCRIPT" "$@"; }\n${command}`], {
      cwd: product.dataDir,
      env: { ...process.env, QUORATE_DEFAULT_CANARIES: 'off', NODE: process.execPath, SCRIPT },
      stdio: ['ignore', 'ignore', 'inherit'],
    });
    await expectSound(page, 'command');
    await page.keyboard.press('Escape');
    await expect(row).toContainText('It reports.', SLOW);
    await expectSound(page, 'instances');

    await openPage(page, `${product.url}/topology?cluster=kv&view=matrix`);
    await expect(row.getByText('reachable')).toHaveCount(3, SLOW);
    etcd.kill('n3');
    await expect(row.getByText('no contact')).toHaveCount(1, SLOW);
    await expectSound(page, 'matrix');

    await openPage(page, `${product.url}/nodes/n3`);
    const hearing = page.getByTestId('observers').getByRole('listitem').filter({ hasText: /^oslo/ });
    await expect(hearing).toContainText(/not for \d/, SLOW);
    await expectSound(page, 'node');
    observer.kill();
    await expect(hearing).toContainText('no data', SLOW);
  } finally {
    observer?.kill();
    await Promise.all([product.stop(), etcd.stop()]);
  }
});
