import { fork } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { z } from 'zod';

import { cpuByThread, median, memoryOf, shareOfCore } from '#bench/comparisons/prometheus/peers.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { noticesOf } from '#bench/real/conformance/notices.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import type { ClustersDto, StatusDto } from '#lib/status/schema.ts';

import { FAILING_ZONE, FAULTS, membersOf, WRITE_PATH } from './fleet.ts';
import type { FleetSpec } from './fleet.ts';
import { LARGE_REQUESTS, longestWaitBeside } from './waits.ts';

/**
 * What it costs to judge many clusters.
 * - `npm run prove -- clusters raft|etcd [--clusters 200] [--against BUILT_CHECKOUT]`: CPU while all are calm.
 * - `npm run prove -- clusters zone [--clusters 1000] [--fault killed|frozen] [--against BUILT_CHECKOUT]`: a zone fails, compared with 20 clusters.
 * - `npm run prove -- clusters writes [--clusters 1000] [--against BUILT_CHECKOUT]`: CPU and alerts while calm; then all writes hang.
 */
const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: {
    clusters: { type: 'string' },
    against: { type: 'string' },
    fault: { type: 'string', default: 'killed' },
    seconds: { type: 'string', default: '30' },
  },
});
const fault = z.enum(FAULTS).parse(values.fault);
const SPAN_MS = 1000 * Number(values.seconds);
/** New clusters are asked at the fast pace for 15 s. */
const WARM_UP_MS = 20_000;
const FEW = 20;
const REPORTED_MS = 40_000;

const startChild = async (
  script: string,
  spec: FleetSpec,
  running: AsyncDisposableStack,
): Promise<ChildProcess> => {
  const child = running.use(fork(path.join(import.meta.dirname, script), [JSON.stringify(spec)]));
  await once(child, 'message');
  return child;
};

const monitor = async (
  spec: FleetSpec,
  checkout: string,
  running: AsyncDisposableStack,
  notify?: object,
): Promise<Product> => {
  const clusters = membersOf(spec).map((members, i) => ({
    name: `kv${i}`,
    system: spec.system,
    ...(spec.hasWriteCheck && { write_check: { path: WRITE_PATH } }),
    members: members.map(({ node, host, zone }) => ({ node, zone, address: `${host}:${spec.port}` })),
  }));
  const product = await startProduct({
    config: JSON.stringify({ clusters, notify }),
    command: [path.resolve(checkout, 'bin/quorate.ts'), 'serve'],
  });
  running.defer(async () => void (await product.stop()));
  let healthy = 0;
  await eventually(
    () => `all are healthy, but only ${healthy} are`,
    async () => {
      await sleep(2000);
      const found = (await product.get<ClustersDto>('/api/clusters')).clusters;
      healthy = found.filter(({ verdict }) => verdict.level === 'healthy').length;
      return healthy === spec.clusters;
    },
  );
  await sleep(WARM_UP_MS);
  return product;
};

/** Prints the cost of a process. @returns its share of a core */
const measure = async (name: string, { pid = 0 }: ChildProcess): Promise<number> => {
  const before = cpuByThread({ pid });
  const share = await shareOfCore({ pid }, SPAN_MS);
  const threads = [...cpuByThread({ pid })]
    .map(
      ([thread, seconds]) =>
        `${thread} ${((100_000 * (seconds - (before.get(thread) ?? 0))) / SPAN_MS).toFixed(0)}`,
    )
    .filter((text) => !text.endsWith(' 0'));
  console.log(
    `${name}: ${(100 * share).toFixed(1)} % of a core (${threads.join(', ')}), ${memoryOf({ pid }).toFixed(0)} MB`,
  );
  return share;
};

const costOf = async (name: string, spec: FleetSpec, checkout: string): Promise<number> => {
  await using running = new AsyncDisposableStack();
  return await measure(name, (await monitor(spec, checkout, running)).process);
};

const calm = async (system: FleetSpec['system'], clusters: number): Promise<void> => {
  await using fleet = new AsyncDisposableStack();
  const spec = { system, clusters, sizes: system === 'raft' ? [3, 5] : [3], port: await freePort() };
  await startChild('servers.ts', spec, fleet);
  const own = await costOf(`${clusters} clusters of ${system}`, spec, ROOT);
  if (values.against !== undefined)
    console.log(`  ratio ${(own / (await costOf('The other checkout', spec, values.against))).toFixed(2)}`);
  const bare = await startChild('bare-client.ts', spec, fleet);
  await sleep(WARM_UP_MS / 3);
  console.log(`  ratio ${(own / (await measure('A bare client', bare))).toFixed(2)}`);
};

/** The page and the first frame of its live stream, which has the clusters of a large fleet. */
const overviewMs = async ({ url }: Product): Promise<number> => {
  const times: number[] = [];
  while (times.length < 7) {
    const began = performance.now();
    await (await fetch(url)).arrayBuffer();
    let frames = '';
    for await (const part of (await fetch(`${url}/api/stream?scope=overview`)).body ?? []) {
      const text = Buffer.from(part).toString();
      frames += text;
      if (text.includes('\n\n') && /event: snapshot\n.*\n\n/.test(frames)) break;
    }
    times.push(performance.now() - began);
    await sleep(500);
  }
  return median(times);
};

/** @returns the time to the first notification */
const loseZone = async (clusters: number, against?: string): Promise<number> => {
  await using running = new AsyncDisposableStack();
  const spec = { system: 'raft', clusters, sizes: [3], port: await freePort() } as const;
  const servers = await startChild('servers.ts', spec, running);
  const other = against === undefined ? null : await costOf('The other checkout', spec, against);
  const receiver = running.adopt(await startReceiver(), (started) => started.stop());
  const product = await monitor(spec, ROOT, running, {
    route: { receiver: 'ops', group_by_incident: true, group_wait: '0s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
  });
  const own = await measure(`${clusters} clusters`, product.process);
  if (other !== null) console.log(`  ratio ${(own / other).toFixed(2)}`);
  const sent = (name: string) =>
    receiver.received.find(({ body }) => body.alerts.some(({ labels }) => labels.alertname === name));
  const stalled = async (): Promise<string> =>
    ((await product.get<StatusDto>('/api/status')).monitor.stallSeconds ?? NaN).toFixed(1);
  const stalledBefore = await stalled();
  const failedAt = Date.now();
  servers.send(fault);
  const page = await eventually('a page', () => sent('NodeDown'));
  await measure('  with a zone down', product.process);
  const lost = new Set(
    membersOf(spec).flatMap((members) =>
      members.flatMap(({ node, zone }) => (zone === FAILING_ZONE ? node : [])),
    ),
  );
  const downs: EventsDto['events'] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const { events, next }: EventsDto = await product.get(
      `/api/events?kind=node.down&limit=500${cursor && `&cursor=${cursor}`}`,
    );
    downs.push(...events);
    cursor = next;
  }
  const wrong = downs.filter(({ node, at }) => !lost.has(node ?? '') || Date.parse(at) < failedAt).length;
  const lastMs = Math.max(...downs.map(({ at }) => Date.parse(at))) - failedAt;
  const stalledInAll = await stalled();
  const isDegraded = JSON.stringify(await product.get('/api/alerts?q=MonitorDegraded')).includes(
    'MonitorDegraded',
  );
  console.log(
    `  paged after ${page.at - failedAt} ms; ${downs.length - wrong} of ${lost.size} down after ${lastMs} ms, ${wrong} falsely`,
  );
  console.log(
    `  stalled for ${stalledInAll} s (${stalledBefore} s before the fault), ${await longestDelay(product)}, MonitorDegraded: ${isDegraded}; the Overview takes ${(await overviewMs(product)).toFixed(0)} ms`,
  );
  for (const request of clusters > FEW ? LARGE_REQUESTS : [])
    console.log(
      `  others wait up to ${(await longestWaitBeside(product.url, request)).toFixed(0)} ms for ${request}`,
    );
  if (wrong > 0 || isDegraded) process.exitCode = 1;
  return page.at - failedAt;
};

const longestDelay = async (product: Product): Promise<string> => {
  const { data } = await product.get<{ data: { result: { value: [number, string] }[] } }>(
    '/api/v1/query?query=max_over_time(quorate_monitor_delay_seconds[1h])',
  );
  return `Quorate was up to ${data.result[0]?.value[1]} s late`;
};

/** A cluster counts as reported when a receiver has its `WritesFailing`. */
const hangWrites = async (clusters: number, against?: string): Promise<void> => {
  await using running = new AsyncDisposableStack();
  const spec = { system: 'raft', clusters, sizes: [3], port: await freePort(), hasWriteCheck: true } as const;
  const servers = await startChild('servers.ts', spec, running);
  const other = against === undefined ? null : await costOf('The other checkout', spec, against);
  const receiver = running.adopt(await startReceiver(), (started) => started.stop());
  const product = await monitor(spec, ROOT, running, {
    route: { receiver: 'ops', group_by: ['alertname'], group_wait: '0s', group_interval: '2s' },
    receivers: [{ name: 'ops', webhook_configs: [{ url: receiver.url }] }],
  });
  const own = await measure(`${clusters} clusters with write checks`, product.process);
  if (other !== null) console.log(`  ratio ${(own / other).toFixed(2)}`);
  const alerts = (): string =>
    [...new Set(noticesOf(receiver.received).map(({ name }) => name))].join(', ') || 'none';
  console.log(`  alerts since the start: ${alerts()}; ${await longestDelay(product)}`);
  const wasQuiet = receiver.received.splice(0).length === 0;

  const failedAt = Date.now();
  servers.send('hanging-writes');
  const reportedAfter = new Map<string | undefined, number>();
  const areAllReported = (): boolean => {
    for (const { at, body } of receiver.received)
      for (const { labels, status } of body.alerts)
        if (labels.alertname === 'WritesFailing' && status === 'firing' && !reportedAfter.has(labels.cluster))
          reportedAfter.set(labels.cluster, at - failedAt);
    return reportedAfter.size === clusters;
  };
  await measure('  with all writes hanging', product.process);
  await eventually('all are reported', areAllReported, 2 * REPORTED_MS, 1000).catch(() => false);
  const times = [...reportedAfter.values()];
  const inTime = times.filter((ms) => ms <= REPORTED_MS).length;
  console.log(
    `  ${inTime} of ${clusters} reported within ${REPORTED_MS} ms; the first after ${times[0]} ms, ${times.length} after ${times.at(-1)} ms`,
  );
  console.log(`  alerts since the fault: ${alerts()}; ${await longestDelay(product)}`);
  if (!wasQuiet || inTime < clusters || own > (other ?? Infinity)) process.exitCode = 1;
};

const [load = 'raft'] = positionals;
if (load === 'zone') {
  const fewMs = await loseZone(FEW);
  const manyMs = await loseZone(Number(values.clusters ?? 1000), values.against);
  console.log(
    `The first notification takes ${(manyMs / fewMs).toFixed(1)} times as long as with ${FEW} clusters`,
  );
} else if (load === 'writes') await hangWrites(Number(values.clusters ?? 1000), values.against);
else if (load === 'raft' || load === 'etcd') await calm(load, Number(values.clusters ?? 200));
else
  throw new Error(
    'usage: clusters raft|etcd|zone|writes [--clusters N] [--seconds N] [--fault NAME] [--against BUILT_CHECKOUT]',
  );
