import { once } from 'node:events';
import { mkdtempDisposableSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { Server } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { cpuOf } from '#bench/comparisons/prometheus/peers.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import { fittedRange } from '#lib/model/fitted-range.ts';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import type { NodesDto, TimelineDto } from '#lib/status/schema.ts';

/**
 * `timeline.ts [BUILT_CHECKOUT]`: the CPU time of the Overview's timeline after 500 and after 5,000 replaced pods, all
 * within its range. Fails if a refresh costs more than twice as much after 5,000.
 */

const LIVE = 200;
/** A quarter at a time, as Kubernetes does by default. */
const STEP = LIVE / 4;
const STAGES = [500, 5000];
const REFRESHES = 100;

const port = await freePort();
using folder = mkdtempDisposableSync(path.join(tmpdir(), 'quorate-timeline-'));
const file = path.join(folder.path, 'pods.json');

const pods = new Map<string, Server>();
let started = 0;
const startPods = async (count: number): Promise<void> => {
  for (const end = started + count; started < end; started += 1) {
    const host = `127.77.${Math.floor(started / 250)}.${1 + (started % 250)}`;
    const server = createServer((_request, response) => response.end('ok')).listen(port, host);
    await once(server, 'listening');
    pods.set(`${host}:${port}`, server);
  }
  writeFileSync(`${file}.new`, JSON.stringify([{ targets: [...pods.keys()].slice(-LIVE) }]));
  renameSync(`${file}.new`, file);
};
const stopPods = (count: number): void => {
  for (const [address, server] of [...pods].slice(0, count)) {
    server.close().closeAllConnections();
    pods.delete(address);
  }
};

await startPods(LIVE);
const startedAt = Date.now();
const product = await startProduct({
  config: JSON.stringify({ heartbeats: [{ name: 'pods', pull: {}, file_sd_configs: [{ files: [file] }] }] }),
  ...(process.argv[2] !== undefined && {
    command: [path.resolve(process.argv[2], 'bin/quorate.ts'), 'serve'],
  }),
});

const allUp = (): Promise<boolean> =>
  eventually(
    'the new pods are up',
    async () => {
      const { nodes } = await product.get<NodesDto>('/api/nodes?limit=1000');
      const up = new Set(nodes.flatMap(({ id, state }) => (state === 'up' ? id.split('/').at(-1) : [])));
      return nodes.length === LIVE && [...pods.keys()].slice(-LIVE).every((address) => up.has(address));
    },
    120_000,
    200,
  );

const readTimeline = (rangeMs: Ms): Promise<TimelineDto> => {
  const now = Date.now();
  const [from, to] = [now - rangeMs, now].map((at) => new Date(at).toISOString());
  return product.get(`/api/timeline?kinds=state,alert&merge=worst&from=${from}&to=${to}`);
};

const spentOn = async (work: () => Promise<unknown>): Promise<{ cpuMs: number; ms: number }> => {
  const peer = { pid: product.process.pid ?? 0 };
  const [before, began] = [cpuOf(peer), performance.now()];
  await work();
  return { cpuMs: (cpuOf(peer) - before) * 1000, ms: performance.now() - began };
};

/** The CPU time of the whole process for each request, less what it uses meanwhile without requests. */
const costOf = async (requests: number, rangeMs: Ms, idleShare: number): Promise<number> => {
  const { cpuMs, ms } = await spentOn(async () => {
    for (let i = 0; i < requests; i += 1) await readTimeline(rangeMs);
  });
  return (cpuMs - idleShare * ms) / requests;
};

try {
  await allUp();
  console.log('| Replaced pods | Range | First request | Each refresh | Segments | Oldest left out |');
  console.log('| ---: | ---: | ---: | ---: | ---: | --- |');
  const costs: number[] = [];
  for (const replaced of STAGES) {
    while (started < LIVE + replaced) {
      await startPods(STEP);
      await allUp();
      stopPods(STEP);
    }
    const idle = await spentOn(() => pause(5000));
    const rangeMs = fittedRange(Date.now() - startedAt, false);
    const first = await costOf(1, rangeMs, idle.cpuMs / idle.ms);
    const refresh = await costOf(REFRESHES, rangeMs, idle.cpuMs / idle.ms);
    const { lanes, truncated } = await readTimeline(rangeMs);
    const segments = lanes.flatMap((lane) => lane.segments).length;
    costs.push(refresh);
    console.log(
      `| ${replaced} | ${formatDuration(rangeMs)} | ${first.toFixed(0)} ms | ${refresh.toFixed(1)} ms | ${segments} | ${truncated ? 'yes' : 'no'} |`,
    );
  }
  const [few = 0, many = 0] = costs;
  console.log(
    `\nA refresh costs ${(many / few).toFixed(2)} times as much after 5,000 as after 500; the limit is 2.`,
  );
  if (many > 2 * few) process.exitCode = 1;
} finally {
  await product.stop();
  stopPods(pods.size);
}
