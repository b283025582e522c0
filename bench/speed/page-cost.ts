import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

import { chromium } from '@playwright/test';
import type { Page } from '@playwright/test';

import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodesDto } from '#lib/status/schema.ts';

import { openPage } from '../../e2e/open-page.ts';
import { pushFleet } from '../../e2e/pushed-fleet.ts';

/**
 * What the Overview costs a browser with 10 and with 1,000 healthy nodes that push every second: all scripts that it
 * loads, and then the bytes and the CPU time of staying live. `npm run prove -- page-cost [SECONDS]`
 */
const SECONDS = Number(process.argv[2] ?? 60);
const WARM_UP_MS = 10_000;
const MAX_SCRIPT_KB = 250;
const MAX_RATIO = 3;
/** Real nodes don't push in step, so these many parts take turns. */
const PARTS = 10;

/** All scripts so far, including lazy and prefetched ones: as sent, and with gzip, which plain HTTP to another host gets. */
const scriptSizes = async (page: Page) => {
  const scripts = await page.evaluate(() =>
    performance
      .getEntriesByType('resource')
      .filter((entry) => entry instanceof PerformanceResourceTiming)
      .filter(({ name }) => new URL(name).pathname.endsWith('.js'))
      .map(({ name, encodedBodySize }) => [name, encodedBodySize] as const),
  );
  const sizes = { scriptKb: 0, gzipKb: 0 };
  for (const [url, bytes] of new Map(scripts)) {
    sizes.scriptKb += bytes / 1000;
    sizes.gzipKb += gzipSync(await (await fetch(url)).bytes()).length / 1000;
  }
  return sizes;
};

/** Per second: bytes of the stream, bytes of all responses, and CPU time of the page's process. */
const measurePage = async (page: Page, url: string) => {
  // Without the shared worker, the stream belongs to the page, where it can be counted.
  await page.addInitScript(() => Reflect.deleteProperty(globalThis, 'SharedWorker'));
  const session = await page.context().newCDPSession(page);
  await session.send('Network.enable');
  await session.send('Performance.enable');
  const cpuSeconds = async (): Promise<number> =>
    (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'ProcessTime')
      ?.value ?? NaN;
  await openPage(page, url);
  await page.getByTestId('change-lanes').waitFor();
  await sleep(WARM_UP_MS);
  let [stream, all] = [0, 0];
  session.on('Network.eventSourceMessageReceived', ({ data }) => (stream += Buffer.byteLength(data)));
  session.on('Network.dataReceived', ({ dataLength }) => (all += dataLength));
  const before = await cpuSeconds();
  await sleep(SECONDS * 1000);
  return {
    stream: stream / SECONDS,
    all: all / SECONDS,
    cpuMs: (1000 * ((await cpuSeconds()) - before)) / SECONDS,
    ...(await scriptSizes(page)),
  };
};

const measure = async (nodes: number) => {
  await using running = new AsyncDisposableStack();
  const product = await startProduct({ config: 'heartbeats: [{ name: workers, push: { interval: 1s } }]' });
  running.defer(async () => void (await product.stop()));
  for (let part = 0; part < PARTS; part += 1) {
    const prefix = `production-eu-central-batch-pool-${part}`;
    running.defer(pushFleet(product, { nodes: nodes / PARTS, perRack: 4, racksPerZone: 9, prefix }).stop);
    await sleep(1000 / PARTS);
  }
  await eventually(
    'all are up',
    async () => (await product.get<NodesDto>('/api/nodes?limit=1')).counts.up === nodes,
  );
  const browser = running.use(
    await chromium.launch({ executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium' }),
  );
  return await measurePage(await browser.newPage({ viewport: { width: 1440, height: 900 } }), product.url);
};

const [few, many] = [await measure(10), await measure(1000)];
console.log('| Overview | 10 nodes | 1,000 nodes | Ratio |\n| --- | --- | --- | --- |');
for (const [key, name] of [
  ['scriptKb', 'JavaScript, as sent, kB'],
  ['gzipKb', 'JavaScript, gzip, kB'],
  ['stream', 'Live stream, bytes/s'],
  ['all', 'All responses, bytes/s'],
  ['cpuMs', 'CPU, ms/s'],
] as const) {
  const ratio = many[key] / few[key];
  console.log(`| ${name} | ${few[key].toFixed(0)} | ${many[key].toFixed(0)} | ${ratio.toFixed(1)} |`);
  if (!(ratio <= MAX_RATIO)) process.exitCode = 1;
}
if (Math.max(few.scriptKb, many.scriptKb) > MAX_SCRIPT_KB) process.exitCode = 1;
