import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { median, serve } from '#bench/comparisons/prometheus/peers.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { writeEvents } from './events.ts';
import { requestsAt } from './requests.ts';
import { SERIES, writeSamples } from './samples.ts';

/**
 * What the same questions cost after a day and after a year. `npm run prove -- year [FOLDER]` keeps the generated data
 * there for the next run.
 */
const [, , KEPT] = process.argv;
const FLEETS = Array.from({ length: 10 }, (_, fleet) => ({
  name: `fleet-${fleet}`,
  nodes: Array.from({ length: 20 }, (_node, i) => `node-${fleet}-${i}`),
}));
/** The default retention. */
const EVENT_DAYS = 15;
const EVENTS_PER_DAY = 1_000_000 / EVENT_DAYS;
const ROUNDS = 3;
/** Includes the first pass of retention. */
const SETTLE_MS = 5000;

/** @returns when the data ends */
const generate = async (folder: string, days: number): Promise<Ms> => {
  const note = `${folder}.txt`;
  if (existsSync(note)) return Number(await readFile(note, 'utf8'));
  await mkdir(folder);
  const [now, eventDays] = [Date.now(), Math.min(days, EVENT_DAYS)];
  await writeEvents(folder, FLEETS, eventDays * EVENTS_PER_DAY, now - eventDays * DAY_MS, now);
  await writeSamples(folder, days, now);
  await writeFile(note, String(now));
  return now;
};

/** Of all threads. `/proc/PID/stat` counts only hundredths of a second. */
const cpuMsOf = (pid: number): Ms =>
  readdirSync(`/proc/${pid}/task`)
    .map((thread) => Number.parseInt(readFileSync(`/proc/${pid}/task/${thread}/schedstat`, 'utf8')))
    .reduce((sum, ns) => sum + ns / 1e6, 0);

const megabytesOf = (pid: number, field: 'VmRSS' | 'VmHWM'): number =>
  Number(new RegExp(`${field}:\\s+(\\d+)`).exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;

const configFor = (port: number): string =>
  JSON.stringify({
    heartbeats: FLEETS.map(({ name, nodes }) => ({
      name,
      interval: '5s',
      pull: { path: '/health' },
      static_configs: nodes.map((node) => ({ targets: [`127.1.0.1:${port}`], labels: { node } })),
    })),
  });

const measure = async (dataDir: string, days: number): Promise<Map<string, number>> => {
  const now = await generate(dataDir, days);
  await using running = new AsyncDisposableStack();
  const port = await freePort();
  running.defer((await serve('nodes.ts', 1, port)).stop);
  const product = await startProduct({ dataDir, config: configFor(port) });
  running.defer(async () => void (await product.stop()));
  const { pid = 0 } = product.process;
  const costOf = async (addresses: readonly string[]): Promise<Ms> => {
    const before = cpuMsOf(pid);
    for (const address of addresses) {
      const response = await fetch(product.url + address, { headers: { connection: 'close' } });
      const body = await response.text();
      if (response.ok) continue;
      console.error(`${address}: ${response.status} ${body.slice(0, 200)}`);
      process.exitCode = 1;
    }
    return cpuMsOf(pid) - before;
  };
  const figures = new Map([['Start until ready, ms', cpuMsOf(pid)]]);
  await pause(SETTLE_MS);
  figures.set('Start and 5 s more, ms', cpuMsOf(pid));
  figures.set('Memory then, MB', megabytesOf(pid, 'VmRSS'));
  await costOf(['/runbooks']); // loads Next.js
  for (const [name, addresses] of Object.entries(requestsAt(now))) {
    const costs: Ms[] = [];
    while (costs.length < ROUNDS) costs.push(await costOf(addresses));
    figures.set(`${name}, first, ms`, costs[0] ?? Number.NaN).set(`${name}, median, ms`, median(costs));
  }
  return figures.set('Most memory, MB', megabytesOf(pid, 'VmHWM'));
};

const root = KEPT ?? (await mkdtemp(path.join(tmpdir(), 'quorate-year-')));
try {
  await mkdir(root, { recursive: true });
  const [young, old] = [
    await measure(path.join(root, 'day'), 1),
    await measure(path.join(root, 'year'), 365),
  ];
  console.log(`| CPU and memory, ${SERIES} series | A day | A year | Ratio |\n| --- | ---: | ---: | ---: |`);
  for (const [name, first] of young) {
    const second = old.get(name) ?? Number.NaN;
    console.log(`| ${name} | ${first.toFixed(0)} | ${second.toFixed(0)} | ${(second / first).toFixed(1)} |`);
  }
} finally {
  if (KEPT === undefined) await rm(root, { recursive: true });
}
