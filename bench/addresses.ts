import { chromium } from '@playwright/test';

import type { ClustersDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { startEtcd } from '../e2e/etcd-cluster.ts';
import { eventually, startProduct } from '../e2e/product.ts';

/**
 * Repeatedly enters the address of a healthy etcd on the start page. The cluster must soon be healthy and stay so,
 * and no alert may fire.
 */
const TIMES = Number(process.argv[2] ?? 10);
const OBSERVED_MS = 20_000;
const SOON_MS = 5000;
/** Events that would report a problem with the cluster. */
const TROUBLE =
  'node.suspect,node.down,quorum.at-risk,quorum.lost,alert.pending,alert.firing,incident.opened';

const browser = await chromium.launch({
  executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
});
let failed = 0;
try {
  for (const names of [['n1'], ['n1', 'n2', 'n3']]) {
    const size = names.length;
    const etcd = await startEtcd({ names });
    try {
      await eventually('etcd has a leader', async () =>
        (await Promise.all(etcd.members.map((member) => etcd.statement(member)))).every(
          (statement) => statement?.leader != null,
        ),
      );
      for (let time = 1; time <= TIMES; time += 1) {
        const product = await startProduct();
        const page = await browser.newPage();
        try {
          await page.goto(product.url);
          const address = etcd.members[time % size]?.address ?? '';
          const start = page.getByRole('button', { name: 'Start monitoring' }).first();
          // Before the page is interactive, it ignores the text.
          await eventually('it is recognised', async () => {
            await page.getByRole('textbox', { name: 'Address' }).fill('');
            await page.getByRole('textbox', { name: 'Address' }).fill(address);
            await start.click({ trial: true, timeout: 5000 });
            return true;
          });
          await start.click();
          const pastedAt = performance.now();
          const clusters = async () => (await product.get<ClustersDto>('/api/clusters')).clusters;
          const isHealthy = async (): Promise<boolean> => {
            const [cluster, ...others] = await clusters();
            return (
              others.length === 0 &&
              cluster?.verdict.level === 'healthy' &&
              cluster.summary.voters.length === size
            );
          };
          const healthyMs = await eventually('it is healthy', async () =>
            (await isHealthy()) ? performance.now() - pastedAt : null,
          );
          let other = 0;
          while (performance.now() - pastedAt < OBSERVED_MS) {
            if (!(await isHealthy())) other += 1;
            await new Promise((resolve) => setTimeout(resolve, 250));
          }
          const { events } = await product.get<EventsDto>(`/api/events?limit=100&kind=${TROUBLE}`);
          const isGood = healthyMs <= SOON_MS && other === 0 && events.length === 0;
          if (!isGood) failed += 1;
          console.log(
            `${size} member${size === 1 ? ' ' : 's'} ${String(time).padStart(2)}: healthy after ${(healthyMs / 1000).toFixed(1)} s, ${other} looks afterwards said otherwise, ${events.length} alarms`,
          );
          for (const event of events) console.log(`  ${event.at} ${event.title.text}`);
        } finally {
          await page.close();
          await product.stop();
        }
      }
    } finally {
      await etcd.stop();
    }
  }
  process.exitCode = failed === 0 ? 0 : 1;
} finally {
  await browser.close();
}
