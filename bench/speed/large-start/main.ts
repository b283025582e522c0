import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { serve } from '#bench/comparisons/prometheus/peers.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodesDto } from '#lib/status/schema.ts';

/** The longest turn of each thread's event loop while Quorate starts with many nodes and serves its first page, in CPU time. */
const NODES = 10_000;
const THREADS = ['main', 'watch', 'data', 'store', 'history'];
/** Until every node has its series. */
const SETTLE_MS = 12_000;
/** A pause of this length becomes an event. */
const MAX_TURN_MS = 1000;

await using running = new AsyncDisposableStack();
const dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-large-'));
running.defer(() => rm(dataDir, { recursive: true }));
// Each node takes two of the files that a process may have open.
const halves = await Promise.all([1, 2].map(async () => serve('nodes.ts', NODES / 2, await freePort())));
for (const { stop } of halves) running.defer(stop);
const groups = halves.map(({ line }) => `{ targets: ${line} }`).join(', ');
const config = `heartbeats: [{ name: fleet, interval: 1s, pull: { path: /health }, static_configs: [${groups}] }]\n`;
const env = { NODE_OPTIONS: `--import=${import.meta.resolve('./in-each-thread.ts')}` };

console.log(`| Longest turn, ms | ${THREADS.join(' | ')} | Pauses in the events | Events lost |`);
console.log(`| --- |${' ---: |'.repeat(THREADS.length + 2)}`);
for (const name of ['First start', 'Restart']) {
  const from = new Date().toISOString();
  const product = await startProduct({ dataDir, config, env });
  try {
    await eventually('all nodes are up', async () => {
      await pause(1000);
      return (await product.get<NodesDto>('/api/nodes?limit=1')).counts.up === NODES;
    });
    await pause(SETTLE_MS);
    await (await fetch(product.url)).text();
    await pause(MAX_TURN_MS);
    const { events } = await product.get<{ events: unknown[] }>(
      `/api/events?kind=monitor.stall&from=${from}`,
    );
    const output = product.output();
    const longest = THREADS.map((thread) =>
      Math.max(0, ...output.matchAll(new RegExp(`^turn ${thread} (\\d+)`, 'gm')).map(([, ms]) => Number(ms))),
    );
    const hasLost = output.includes('events waiting for thread data');
    console.log(`| ${name} | ${longest.join(' | ')} | ${events.length} | ${hasLost ? 'some' : 'none'} |`);
    if (hasLost || events.length > 0 || Math.max(...longest) >= MAX_TURN_MS) process.exitCode = 1;
  } finally {
    await product.stop();
  }
}
