// Takes the pictures of the manual from the sample cluster and a PostgreSQL, in about nine minutes, and prints the README's message.
// Run it on an idle machine.
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

import { chromium } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClusterDto } from '#lib/status/schema.ts';

import { openPage } from '../e2e/open-page.ts';
import { stageLockQueue } from './screenshots/lock-queue.ts';
import { record } from './screenshots/recording.ts';

const FOLDER = path.join(import.meta.dirname, '../docs/screenshots');
/** The length of each calm period and of each fault in the history. */
const PERIOD_MS = 25_000;
const DRAWN_MS = 2000;

await using running = new AsyncDisposableStack();
const product = running.adopt(
  await startProduct({ demo: true }),
  async (started) => void (await started.stop()),
);
const browser = running.use(
  await chromium.launch({ executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium' }),
);
const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });

/** @param name that of the file, which ends with its theme */
const shoot = async (name: string, address: string, prepare?: () => Promise<unknown>): Promise<void> => {
  await page.emulateMedia({ colorScheme: name.endsWith('dark') ? 'dark' : 'light' });
  await openPage(page, new URL(address, product.url).href);
  await prepare?.();
  await sleep(DRAWN_MS);
  await page.screenshot({ path: path.join(FOLDER, `${name}.png`) });
};

/** Ends all faults, and lets a calm period pass. @returns the members, the leader first */
const calm = async (): Promise<string[]> => {
  await product.change('DELETE /api/demo/faults');
  await sleep(PERIOD_MS);
  return eventually('kv has a leader', async () => {
    const { leader, members } = await product.get<ClusterDto>('/api/clusters/kv');
    return leader?.node == null ? null : [...new Set([leader.node, ...members.map(({ node }) => node)])];
  });
};

/** Starts faults, and lets them last for a period. */
const inject = async (...faults: object[]): Promise<void> => {
  for (const fault of faults) await product.change('POST /api/demo/faults', fault);
  await sleep(PERIOD_MS);
};

await eventually('the sample runs', () => product.get('/api/clusters/kv'));
await sleep(2 * PERIOD_MS); // the detector learns only from a calm cluster
const [frozen = ''] = await calm();
const recorded = await browser.newPage({ viewport: { width: 1400, height: 740 } });
await openPage(recorded, `${product.url}/clusters/kv?range=1m`);
await record(recorded, path.join(FOLDER, 'failover.gif'), async () => {
  await sleep(DRAWN_MS);
  await shoot('node-light', `/nodes/${frozen}`, async () => {
    await product.change('POST /api/demo/faults', { kind: 'stop', node: frozen });
    await page.locator('[data-suspicion=suspect]').waitFor();
  });
  await recorded.locator('[data-suspicion=down]').waitFor();
  await sleep(2 * DRAWN_MS);
});
await recorded.close();
await shoot('map-light', '/topology');
await sleep(PERIOD_MS); // until its failed requests are stored
await shoot('trace-light', '/traces?only=failed', () => page.locator('[data-trace] a').first().click());

const members = await calm();
await inject(
  ...members
    .slice(0, 2)
    .flatMap((node) =>
      members.slice(2).map((peer) => ({ kind: 'partition', node, peer, direction: 'both' })),
    ),
);
await shoot('topology-dark', '/clusters/kv');
await shoot(
  'rule-builder-light',
  `/rules/new?expr=${encodeURIComponent('quorate_member_applied_lag{cluster="kv"} > 20')}`,
);

await inject({ kind: 'kill', node: (await calm()).at(-1) });
await shoot('overview-light', '/');
await shoot('cluster-light', '/clusters/kv');
await shoot(
  'explore-dark',
  `/explore?range=5m&expr=${encodeURIComponent('sum by (node, target, outcome) (rate(service_requests_total[1m]))')}`,
);
await shoot('alerts-light', '/alerts');
await shoot('embed-light', '/alerts', () => page.getByRole('button', { name: 'Embed' }).last().click());

await calm();
await inject({ kind: 'disk-fill', node: 'kv-1', value: 180 }, { kind: 'skew', node: 'px-3', value: 60_000 });
await shoot('risks-light', '/risks', () =>
  page.locator('[data-forecast=confirmed]').waitFor({ timeout: 180_000 }),
);

await product.stop();
const { url, message } = await stageLockQueue(running);
await shoot('incident-light', url, () => page.getByTestId('found').waitFor());
console.log(message);
