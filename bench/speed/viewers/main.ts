import { fork } from 'node:child_process';
import { once } from 'node:events';
import { Agent, get } from 'node:http';
import type { IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

import { cpuByThread, memoryOf } from '#bench/comparisons/prometheus/peers.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { ClustersDto, NodesDto } from '#lib/status/schema.ts';

import { createSnippet, dataOf } from '../../../e2e/frames.ts';
import { startFleet } from '../../../e2e/simulated-fleet.ts';

/**
 * What a crowd costs, with 30 clusters and one zone down. CPU time is that of all threads but those that monitor,
 * whose work varies by more than the readers cost. Nothing else is subtracted.
 * Requests come at the rate of 10,000 panels that refresh every 10 s, accept gzip, and send no ETag.
 */
const PER_SECOND = 1000;
const SECONDS = 5;
const OVERVIEW_SECONDS = 10;
const MAX_CPU_RATIO = 5;
const MAX_SLOWDOWN = 2;

const MONITORING = /watch|data|store/;

/** @param agent false: a new connection. @returns the body as it was sent. @throws unless the status is 200 */
const read = async (url: string, agent: Agent | false = false): Promise<Buffer> => {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get(url, { agent, headers: { 'accept-encoding': 'gzip' } }, resolve).on('error', reject);
  });
  const parts: Buffer[] = [];
  await once(
    response.on('data', (part: Buffer) => parts.push(part)),
    'end',
  );
  if (response.statusCode !== 200) throw new Error(`${url}: ${response.statusCode}`);
  return Buffer.concat(parts);
};

const failures: string[] = [];

/** Requests the addresses in turn at a fixed rate, whether or not the server keeps up. */
const crowd = async (urls: readonly string[], seconds: number, keepAlive = true): Promise<void> => {
  const agent = keepAlive && new Agent({ keepAlive, maxSockets: 64 });
  const start = performance.now();
  const sent: Promise<unknown>[] = [];
  while (sent.length < seconds * PER_SECOND)
    if (sent.length > ((performance.now() - start) * PER_SECOND) / 1000) await sleep(1);
    else
      sent.push(
        read(urls[sent.length % urls.length] ?? '', agent).catch((cause: unknown) =>
          failures.push(String(cause)),
        ),
      );
  await Promise.all(sent);
  if (agent) agent.destroy();
};

/** In seconds. */
const cpuDuring = async (
  { pid = 0 }: { pid?: number | undefined },
  work: () => Promise<void>,
): Promise<number> => {
  const used = (): number =>
    [...cpuByThread({ pid })].reduce(
      (sum, [name, seconds]) => sum + (MONITORING.test(name) ? 0 : seconds),
      0,
    );
  const before = used();
  await work();
  return used() - before;
};

/** The median and the 90th percentile of a page's load time, in ms. */
const loadTimes = async (url: string, seconds: number): Promise<{ median: number; p90: number }> => {
  const times: number[] = [];
  for (const end = performance.now() + seconds * 1000; performance.now() < end; await sleep(200)) {
    const start = performance.now();
    await read(url);
    times.push(performance.now() - start);
  }
  times.sort((a, b) => a - b);
  const at = (share: number): number => times[Math.floor(share * times.length)] ?? NaN;
  return { median: at(0.5), p90: at(0.9) };
};

await using running = new AsyncDisposableStack();
const fleet = await startFleet(
  Array.from({ length: 30 }, (_, i) => (i % 2 === 0 ? 3 : 5)),
  [],
);
running.defer(async () => void (await fleet.stop()));
const product = await startProduct({ config: JSON.stringify(fleet.config) });
running.defer(async () => void (await product.stop()));
const bare = running.adopt(fork(new URL('bare-server.ts', import.meta.url)), (child) => void child.kill());
const [{ port }] = (await once(bare, 'message')) as [AddressInfo];
const bareUrl = `http://127.0.0.1:${port}`;

const counts = async (): Promise<NodesDto['counts']> =>
  (await product.get<NodesDto>('/api/nodes?limit=1')).counts;
await eventually('all are up', async () => (await counts()).up === 120);
await eventually(
  'all clusters have a verdict',
  async () => (await product.get<ClustersDto>('/api/clusters')).clusters.length === fleet.groups.length,
);
await fleet.kill(({ zone }) => zone === 'us-east-1c');
await eventually('a zone is down', async () => (await counts()).down === 30);
const components = fleet.groups.map(({ name }, i) => ({ cluster: name, name: `Service ${i}` }));
await product.change('POST /api/status-pages', {
  slug: 'all',
  title: 'Status',
  isPublished: true,
  components,
});
const panel = async (name: string, options = ''): Promise<string> =>
  `${product.url}${dataOf(await createSnippet(product.url, name, options))}&brief=1`;
const panels = {
  'data of `status`': await panel('status', 'range=30d'),
  'data of `overview`': await panel('overview'),
  'data of `topology`': await panel('topology', `cluster=${components[1]?.cluster}`),
};
const pages = {
  'a status page': `${product.url}/status/all`,
  'the HTML of `overview`': product.url + (await createSnippet(product.url, 'overview')),
};

await loadTimes(product.url, SECONDS);
await Promise.all([crowd(Object.values({ ...panels, ...pages }), SECONDS), crowd([bareUrl], SECONDS)]);
const idle = (await cpuDuring(product.process, () => sleep(SECONDS * 1000))) / SECONDS;
const perRequest = (seconds: number): string => ((1000 * seconds) / SECONDS / PER_SECOND).toFixed(3);
console.log('| Request | Sent, kB | CPU, ms | Bare Node.js, ms | Ratio |\n| --- | --- | --- | --- | --- |');
for (const [name, url] of Object.entries({ ...panels, ...pages })) {
  const body = await read(url);
  await fetch(bareUrl, { method: 'PUT', body: new Uint8Array(body) });
  const own = await cpuDuring(product.process, () => crowd([url], SECONDS));
  const least = await cpuDuring(bare, () => crowd([bareUrl], SECONDS));
  console.log(
    `| ${name} | ${(body.length / 1000).toFixed(1)} | ${perRequest(own)} | ${perRequest(least)} | ${(own / least).toFixed(1)} |`,
  );
  if (name in panels && !(own / least <= MAX_CPU_RATIO)) process.exitCode = 1;
}

// The server closes idle connections sooner than a panel refreshes, so each request opens one.
const alone = await loadTimes(product.url, OVERVIEW_SECONDS);
const [crowded] = await Promise.all([
  loadTimes(product.url, OVERVIEW_SECONDS),
  crowd(Object.values(panels), OVERVIEW_SECONDS, false),
]);
console.log(
  '\n| The HTML of the Overview, ms | Alone | Beside 10,000 panels | Ratio |\n| --- | --- | --- | --- |',
);
for (const key of ['median', 'p90'] as const)
  console.log(
    `| ${key} | ${alone[key].toFixed(0)} | ${crowded[key].toFixed(0)} | ${(crowded[key] / alone[key]).toFixed(1)} |`,
  );
console.log(
  `\nWithout readers, these threads took ${(100 * idle).toFixed(0)}% of a core. ${failures.length} requests failed. ${failures[0] ?? ''}`,
);
console.log(`Resident memory: ${memoryOf({ pid: product.process.pid ?? 0 }).toFixed(0)} MB.`);
if (failures.length > 0 || !(crowded.median <= MAX_SLOWDOWN * alone.median)) process.exitCode = 1;
