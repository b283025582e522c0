import { fork } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';

import { cpuByThread } from '#bench/comparisons/prometheus/peers.ts';
import { CODES, numbered, product as combinations } from '#bench/comparisons/prometheus/query-set.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { NodesDto } from '#lib/status/schema.ts';

import { startFleet } from '../../../e2e/simulated-fleet.ts';
import type { Counts, Load } from './load.ts';

/**
 * How long the operator waits for the Overview of 30 clusters and its first live data: at rest, and while 30 clients send
 * heavy queries without a pause and 100 readers have the Overview open.
 */
const SECONDS = Number(process.argv[2] ?? 20);
const MAX_SLOWDOWN = 3;
const WARM_UPS = 100;
const CLIENTS = 30;
const READERS = 100;
const STEP_MS: Ms = 15_000;
const STEPS = 240;
/** Each reads 10,000 series over an hour. The last one returns 1,000 series, or about 5 MB. */
const QUERIES = [
  'sum by (code) (rate(requests_total[5m]))',
  'quantile by (path) (0.9, avg_over_time(requests_total[10m]))',
  'sum by (instance, code) (rate(requests_total[5m]))',
];

const endAt = Date.now();
const startAt = endAt - STEPS * STEP_MS;
const series = combinations({
  __name__: ['requests_total'],
  instance: numbered('i-', 200),
  code: CODES,
  path: numbered('/api/', 10),
});
const samples = Array.from({ length: STEPS }, (_, step): SeriesBatch => {
  const values = series.map((labels, i) => ({ labels, value: step * (100 + i) + ((step * step * i) % 97) }));
  return { at: startAt + step * STEP_MS, values, stale: [] };
});

await using running = new AsyncDisposableStack();
const fleet = await startFleet(
  Array.from({ length: 30 }, (_, i) => (i % 2 === 0 ? 3 : 5)),
  [],
);
running.defer(async () => void (await fleet.stop()));
const product = await startProduct({
  config: JSON.stringify(fleet.config),
  history: { events: [], samples: samples.splice(0) },
});
running.defer(async () => void (await product.stop()));
const { url } = product;
const stream = `${url}/api/stream?scope=overview`;
await eventually(
  'all are up',
  async () => (await product.get<NodesDto>('/api/nodes?limit=1')).counts.up === 120,
);

const openOverview = async (): Promise<Ms> => {
  const began = performance.now();
  const html = await (await fetch(url)).text();
  if (!html.includes(fleet.groups[0]?.name ?? '')) throw new Error('the Overview lacks its clusters');
  let frames = '';
  for await (const part of (await fetch(stream)).body ?? []) {
    frames += Buffer.from(part).toString();
    if (/event: snapshot\n.*\n\n/.test(frames)) return performance.now() - began;
  }
  throw new Error(`the stream has no snapshot: ${frames}`);
};

const loadTimes = async (seconds: number): Promise<{ median: Ms; p90: Ms }> => {
  const times: Ms[] = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end; await sleep(200))
    times.push(await openOverview());
  times.sort((a, b) => a - b);
  const at = (share: number): Ms => times[Math.floor(share * times.length)] ?? NaN;
  return { median: at(0.5), p90: at(0.9) };
};

const rangeQuery = (query: string): string =>
  `${url}/api/v1/query_range?${new URLSearchParams({ query, start: `${startAt / 1000}`, end: `${endAt / 1000}`, step: `${STEP_MS / 1000}` })}`;
const range = `from=${new Date(startAt).toISOString()}&to=${new Date(endAt + 600_000).toISOString()}`;
const load: Load = {
  queries: Array.from({ length: CLIENTS }, (_, i) => rangeQuery(QUERIES[i % QUERIES.length] ?? '')),
  readers: READERS,
  stream,
  polled: [
    `${url}/api/infrastructure?limit=5`,
    `${url}/api/clusters/${fleet.groups[0]?.name}`,
    `${url}/api/timeline?${range}&kinds=level`,
    `${url}/api/events?${range}&limit=200&kind=leader.elected`,
    `${url}/api/events/density?${range}&buckets=90`,
  ],
};

// The first pages are slow, because their code isn't compiled yet.
for (let i = 0; i < WARM_UPS; i += 1) await openOverview();
const alone = await loadTimes(SECONDS / 2);
const loader = running.adopt(fork(new URL('load.ts', import.meta.url)), (child) => {
  child.kill();
});
loader.send(load);
await sleep(3000);
const pid = product.process.pid ?? 0;
const [cpuBefore, began] = [cpuByThread({ pid }), performance.now()];
const loaded = await loadTimes(SECONDS);
const seconds = (performance.now() - began) / 1000;
const shares = [...cpuByThread({ pid })].flatMap(([name, used]) => {
  const percent = Math.round((100 * (used - (cpuBefore.get(name) ?? 0))) / seconds);
  return percent > 0 ? `${name} ${percent}%` : [];
});
loader.send('counts');
const [{ queries, polls, failures }] = (await once(loader, 'message')) as [Counts]; // see `load.ts`

console.log(
  `| The Overview and its first live data, ms | At rest | Beside ${CLIENTS} queries and ${READERS} readers | Ratio |`,
);
console.log('| --- | ---: | ---: | ---: |');
for (const key of ['median', 'p90'] as const)
  console.log(
    `| ${key} | ${alone[key].toFixed(0)} | ${loaded[key].toFixed(0)} | ${(loaded[key] / alone[key]).toFixed(1)} |`,
  );
console.log(`\nCPU by thread, of a core: ${shares.join(', ')}.`);
console.log(
  `${queries} queries and ${polls} requests of readers ended, and ${failures.length} failed. ${failures[0] ?? ''}`,
);
if (failures.length > 0 || queries === 0 || !(loaded.median <= MAX_SLOWDOWN * alone.median))
  process.exitCode = 1;
