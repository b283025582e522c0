import { createServer } from 'node:http';
import { once } from 'node:events';
import { parseArgs } from 'node:util';

import { chromium } from '@playwright/test';
import type { Page } from '@playwright/test';

import { median } from '#bench/comparisons/prometheus/peers.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

/**
 * How long the first page of very many active alerts takes, while they are evaluated or sent again and a receiver is
 * notified of them. Each figure is compared with the same request to a Quorate with 100 alerts.
 */
const { values } = parseArgs({ options: { screenshots: { type: 'string' } } });
const ALERTS = 50_000;
const FEW = 100;
const NAMES = 20;
const ROUNDS = 15;
const GOAL_MS = 300;
const FIRST_PAGE = '/api/alerts?limit=50&whole=1000';
const IN_BROWSER = 'In the browser, from the click until rows are drawn (no goal)';
const RESEND_MS = 60_000;
const POSTED_AT_ONCE = 500;

const labelsOf = (i: number) => ({
  instance: `host-${i}:9100`,
  zone: `zone-${i % 7}`,
  kind: `k${i % NAMES}`,
});

/** Starts a Quorate whose own rules raise the alerts, over a scraped target. */
const startWithRules = async (count: number, notify: string) => {
  const body = Array.from({ length: count }, (_, i) => {
    const { instance, zone, kind } = labelsOf(i);
    return `disk_used{instance="${instance}",zone="${zone}",kind="${kind}"} ${0.9 + (i % 10) / 100}\n`;
  }).join('');
  const port = await freePort();
  const target = createServer((_request, response) =>
    response.setHeader('content-type', 'text/plain; version=0.0.4').end(body),
  ).listen(port, '127.0.0.1');
  await once(target, 'listening');
  const job = `{ job_name: disks, scrape_interval: 15s, honor_labels: true, static_configs: [{ targets: ["127.0.0.1:${port}"] }] }`;
  const product = await startProduct({ config: `scrape_configs: [${job}]\n${notify}` });
  for (let kind = 0; kind < NAMES; kind += 1)
    await product.change('POST /api/rules', {
      group: `disks-${kind}`,
      name: `DiskFull${kind}`,
      expr: `disk_used{kind="k${kind}"} > 0.8`,
      labels: { severity: kind % 4 === 0 ? 'critical' : 'warning' },
      annotations: {
        summary: 'The disk of {{ $labels.instance }} is {{ $value | humanizePercentage }} full.',
      },
    });
  return { product, stop: () => target.close().closeAllConnections() };
};

/** Starts a Quorate that gets the alerts from another program, again every minute, as from a Prometheus. */
const startWithPosts = async (count: number, notify: string) => {
  const product = await startProduct({ config: notify });
  const alerts = Array.from({ length: count }, (_, i) => ({
    labels: {
      alertname: `DiskFull${i % NAMES}`,
      severity: i % 4 === 0 ? 'critical' : 'warning',
      ...labelsOf(i),
    },
    annotations: { summary: `The disk of host-${i} is almost full.` },
  }));
  const post = (from: number) =>
    product.change('POST /api/v2/alerts', alerts.slice(from, from + POSTED_AT_ONCE));
  for (let from = 0; from < count; from += POSTED_AT_ONCE) await post(from);
  const requests = Math.ceil(count / POSTED_AT_ONCE);
  let turn = 0;
  const timer = setInterval(() => void post((turn++ % requests) * POSTED_AT_ONCE), RESEND_MS / requests);
  return { product, stop: () => clearInterval(timer) };
};

const timed = async (rounds: number, work: () => Promise<number>): Promise<number[]> => {
  const times: number[] = [];
  for (let round = 0; round < rounds; round += 1) times.push(await work());
  return times;
};

/** Milliseconds until the last byte. Requests are spread over several evaluations of the rules. */
const requestMs = async (url: string): Promise<number> => {
  await new Promise((resolve) => setTimeout(resolve, 400));
  const began = performance.now();
  const response = await fetch(url);
  await response.arrayBuffer();
  if (!response.ok) throw new Error(`${url} answered ${response.status}`);
  return performance.now() - began;
};

/** Milliseconds from a click on Alerts until their rows are in the page, on a first visit. */
const clickMs = async (page: Page, product: Product): Promise<number> => {
  await page.goto(`${product.url}/incidents`);
  await page.locator('body[data-alive]').waitFor({ state: 'attached' });
  await page.waitForTimeout(1000);
  return page.evaluate(async () => {
    const began = performance.now();
    document.querySelector<HTMLElement>('nav a[href^="/alerts"]')?.click();
    while (document.querySelector('[data-testid="alerts"] tr.pick') === null)
      await new Promise(requestAnimationFrame);
    return performance.now() - began;
  });
};

const receiver = await startReceiver();
const notify = `notify: { route: { receiver: ops, group_by: [alertname], group_wait: 1s }, receivers: [{ name: ops, webhook_configs: [{ url: "${receiver.url}", max_alerts: 100 }] }] }\n`;
const browser = await chromium.launch({
  executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium',
});

const sizes: number[] = [];

const measure = async (start: typeof startWithPosts | typeof startWithRules, count: number) => {
  const { product, stop } = await start(count, notify);
  const page = await browser.newPage({ viewport: { width: 1440, height: 900 } });
  try {
    const firing = async () =>
      (await product.get<AlertsDto>('/api/alerts?q=DiskFull+state=firing&limit=1')).total;
    await eventually('all alerts fire', async () => (await firing()) === count, 300_000);
    const request = (path: string) => timed(ROUNDS, () => requestMs(product.url + path));
    const watcher = await browser.newPage();
    await watcher.goto(product.url); // somebody else has the overview open
    const times = {
      'First page as the browser reads it': await request(FIRST_PAGE),
      'The same, filtered by a word': await request(`${FIRST_PAGE}&q=host-49`),
      'API, 200 alerts': await request('/api/alerts'),
      'API, 1,000 alerts': await request('/api/alerts?limit=1000'),
      'HTML of the page': await request('/alerts'),
      [IN_BROWSER]: await timed(5, () => clickMs(page, product)),
    };
    if (values.screenshots !== undefined)
      await page.screenshot({ path: `${values.screenshots}/${start.name}-${count}.png` });
    await watcher.close();
    if (count === ALERTS)
      sizes.push((await (await fetch(product.url + FIRST_PAGE)).arrayBuffer()).byteLength);
    return times;
  } finally {
    await page.close();
    stop();
    await product.stop();
  }
};

console.log(
  `| ${ALERTS} alerts | Measure | Median, ms | Slowest, ms | With ${FEW} alerts, ms | Ratio |\n| --- | --- | ---: | ---: | ---: | ---: |`,
);
let isMet = true;
for (const [source, start] of [
  ['from rules', startWithRules],
  ['posted', startWithPosts],
] as const) {
  const few = new Map(Object.entries(await measure(start, FEW)));
  for (const [name, times] of Object.entries(await measure(start, ALERTS))) {
    const [ms, baselineMs] = [median(times), median(few.get(name) ?? [])];
    const figures = [ms, Math.max(...times), baselineMs].map(Math.round).join(' | ');
    console.log(`| ${source} | ${name} | ${figures} | ${(ms / baselineMs).toFixed(1)} |`);
    isMet &&= name === IN_BROWSER || ms <= GOAL_MS;
  }
}
console.log(
  `\nThe goal is a median of at most ${GOAL_MS} ms on the server. The first page has ${Math.round(Math.max(...sizes) / 1000)} kB. The receiver got ${receiver.received.length} messages.`,
);
await browser.close();
await receiver.stop();
process.exitCode = isMet ? 0 : 1;
