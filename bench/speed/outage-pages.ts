import { setTimeout as sleep } from 'node:timers/promises';

import { chromium } from '@playwright/test';

import { median } from '#bench/comparisons/prometheus/peers.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';

import { startFleet } from '../../e2e/simulated-fleet.ts';

/**
 * How pages load while a zone of 30 clusters is down: the time to the incident's headline against that of the Alerts
 * page, and the layout shift of each page. `npm run prove -- outage-pages`
 */
const MAX_RATIO = 1.5;
const MAX_SHIFT = 0.1;
const RUNS = 7;
/** Shifts are added up for this long after the headline. */
const SETTLE_MS = 3500;
const SIZES = [
  { width: 1440, height: 900 },
  { width: 390, height: 844 },
] as const;

await using running = new AsyncDisposableStack();
const fleet = running.adopt(
  await startFleet(
    Array.from({ length: 30 }, (_, i) => (i % 3 === 2 ? 3 : 5)),
    [],
  ),
  async (own) => void (await own.stop()),
);
const product = await startProduct({ config: JSON.stringify(fleet.config) });
running.defer(async () => void (await product.stop()));
const browser = running.use(
  await chromium.launch({ executablePath: process.env.PLAYWRIGHT_CHROMIUM_PATH ?? '/usr/bin/chromium' }),
);
await sleep(15_000);
await fleet.kill(({ zone }) => zone === 'us-east-1b');
const incident = await eventually('the zone is down', async () => {
  const { incidents } = await product.get<IncidentsDto>('/api/incidents?state=open');
  return incidents.find(({ title }) => title.text.startsWith('Zone')) ?? false;
});
await sleep(20_000); // until all its alerts fire

/** Runs in the page. Adds up all shifts, which is never less than the browser's "cumulative layout shift". */
const sumShifts = (): Promise<number> =>
  new Promise((resolve) => {
    const observer = new PerformanceObserver(() => undefined);
    observer.observe({ type: 'layout-shift', buffered: true });
    resolve(observer.takeRecords().reduce((sum, entry) => sum + Number(Reflect.get(entry, 'value')), 0));
  });

/** Opens a page in a new browser profile, without anything in its cache. */
const load = async (path: string, viewport: (typeof SIZES)[number], settleMs: number) => {
  await using context = await browser.newContext({ viewport });
  const page = await context.newPage();
  const startedAt = performance.now();
  await page.goto(product.url + path, { waitUntil: 'commit' });
  await page.locator('main h1').first().waitFor();
  const headlineMs = performance.now() - startedAt;
  await sleep(settleMs);
  return { headlineMs, shift: await page.evaluate(sumShifts) };
};

const ofIncident = `/incidents/${incident.id}`;
const times = { incident: [] as number[], alerts: [] as number[] };
for (let run = 0; run < RUNS; run += 1) {
  times.incident.push((await load(ofIncident, SIZES[0], 0)).headlineMs);
  times.alerts.push((await load('/alerts', SIZES[0], 0)).headlineMs);
}
const [incidentMs, alertsMs] = [median(times.incident), median(times.alerts)];
const ratio = incidentMs / alertsMs;
console.log(
  `Headline: incident ${incidentMs.toFixed(0)} ms, Alerts ${alertsMs.toFixed(0)} ms, ratio ${ratio.toFixed(2)}\n`,
);
if (!(ratio <= MAX_RATIO)) process.exitCode = 1;

const { cluster = '', node = '', host = '' } = fleet.groups[0]?.nodes[1] ?? {};
console.log('| Layout shift | 1440 px | 390 px |\n| --- | --- | --- |');
for (const path of [
  '/',
  '/topology',
  `/topology?cluster=${cluster}`,
  `/clusters/${cluster}`,
  '/nodes',
  `/nodes/${node}`,
  `/hosts/${host}`,
  '/alerts',
  '/incidents',
  ofIncident,
  '/rules',
  '/rules/new',
  '/rules/ready-NodeDown',
  '/status-pages',
  '/explore?expr=quorate_cluster_quorum_margin',
  '/traces',
  '/logs',
  '/dashboards',
  ...['targets', 'notifications', 'watchdogs', 'instances'].map((tab) => `/settings/${tab}`),
]) {
  const shifts: number[] = [];
  for (const size of SIZES) shifts.push((await load(path, size, SETTLE_MS)).shift);
  console.log(`| ${path} | ${shifts.map((shift) => shift.toFixed(3)).join(' | ')} |`);
  if (!(Math.max(...shifts) <= MAX_SHIFT)) process.exitCode = 1;
}
