import { mkdir } from 'node:fs/promises';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { chromium } from '@playwright/test';

import type { ClustersDto } from '#lib/status/schema.ts';

import { enterNamespace } from './harness/namespace.ts';
import { eventually } from './harness/wait.ts';

import { startCluster } from './real/cluster.ts';
import type { RealCluster } from './real/cluster.ts';
import { startQuorate } from './real/quorate.ts';
import type { RealSystem } from './real/system.ts';

/**
 * Starts real clusters of several systems side by side, kills the leader of the first one, and takes screenshots of the
 * overview before, during and after its failover, in both themes.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { out: { type: 'string', default: 'docs/screenshots/overview' } },
});
const out = path.resolve(values.out);
const names = positionals.length > 0 ? positionals : ['etcd', 'zookeeper', 'redis'];

enterNamespace(true);

const running: RealCluster[] = [];
try {
  for (const name of names) {
    const { system } = (await import(`./systems/${name}.ts`)) as { system: RealSystem }; // each file exports one
    running.push(await startCluster(system));
  }
  const product = await startQuorate(running, true);
  const browser = await chromium.launch({
    executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
  });
  try {
    await mkdir(out, { recursive: true });
    const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
    const clusters = async () => (await product.get<ClustersDto>('/api/clusters')).clusters;
    const capture = async (moment: string): Promise<void> => {
      for (const colorScheme of ['light', 'dark'] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({ path: path.join(out, `${moment}-${colorScheme}.png`) });
      }
      for (const { name, leader, verdict } of await clusters())
        console.log(
          `${moment.padEnd(8)} ${name.padEnd(10)} ${(leader?.node ?? '–').padEnd(24)} ${verdict.level}`,
        );
    };
    const areHealthy = async (): Promise<boolean> =>
      (await clusters()).every(({ verdict }) => verdict.level === 'healthy');
    await eventually('all are healthy', areHealthy, 120_000);
    await page.goto(product.url);
    await page.getByTestId('verdict').filter({ hasText: 'healthy' }).waitFor();
    await capture('before');

    const [first] = running;
    const leading = (await clusters()).find(({ id }) => id === first?.system.id)?.leader?.node ?? '';
    const killed = first?.members.find(({ name, address }) => leading === name || leading.includes(address));
    if (first === undefined || killed === undefined) throw new Error(`no member is called ${leading}`);
    await first.kill(killed.name);
    await page.getByTestId('lede').filter({ hasText: leading }).waitFor();
    await capture('during');

    await first.restart(killed.name);
    await eventually('all are healthy again', areHealthy, 120_000);
    await page.getByTestId('verdict').filter({ hasText: 'healthy' }).waitFor();
    await capture('after');
  } finally {
    await browser.close();
    await product.stop();
  }
} finally {
  for (const cluster of running) await cluster.stop();
}
