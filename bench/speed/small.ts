import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { usageOf } from '#bench/comparisons/prometheus/peers.ts';
import { keepOpen } from '#bench/comparisons/prometheus/viewer.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { ROOT } from '#lib/runtime/installation.ts';

/**
 * What a small installation costs: 60 HTTP checks, and the Overview open in a browser.
 * `npm run prove -- small [--seconds 60] [--against BUILT_CHECKOUT]`. Both checkouts run at the same time.
 */
const { values } = parseArgs({
  options: { against: { type: 'string' }, seconds: { type: 'string', default: '60' } },
});
const CHECKS = 60;
/** V8 gives back what a start has needed after half a minute. */
const WARM_UP_MS = 60_000;

await using running = new AsyncDisposableStack();
const port = await freePort();
const server = running.use(createServer((_request, response) => response.end('ok')));
await once(server.listen(port, '127.0.0.1'), 'listening');
const heartbeats = Array.from({ length: CHECKS }, (_, i) => ({
  name: `check${i}`,
  pull: { path: `/${i}` },
  static_configs: [{ targets: [`127.0.0.1:${port}`] }],
}));

const start = async (checkout: string): Promise<Product> => {
  const product = await startProduct({
    config: JSON.stringify({ heartbeats }),
    command: [path.resolve(checkout, 'bin/quorate.ts'), 'serve'],
  });
  running.defer(async () => void (await product.stop()));
  await keepOpen(product.url, running);
  return product;
};

/** @returns its resident memory in MB, and a line about it */
const measure = async ({ url, process: { pid = 0 } }: Product): Promise<{ memory: number; text: string }> => {
  const { percent, memory } = await usageOf({ pid }, Number(values.seconds));
  const files = Number(/RssFile:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1]) / 1024;
  const heaps = (await (await fetch(`${url}/metrics`)).text())
    .matchAll(/^quorate_thread_heap_bytes\{thread="(\w+)"\} (\S+)/gm)
    .map(([, thread, bytes]) => `${thread} ${(Number(bytes) / 2 ** 20).toFixed(0)}`)
    .toArray();
  return {
    memory,
    text: `${memory.toFixed(0)} MB, ${percent.toFixed(1)} % of a core; programs and libraries ${files.toFixed(0)} MB; heaps: ${heaps.join(', ') || 'unknown'}`,
  };
};

const products = [await start(ROOT), ...(values.against === undefined ? [] : [await start(values.against)])];
await sleep(WARM_UP_MS);
const [own, other] = await Promise.all(products.map(measure));
console.log(`${CHECKS} checks and an open page: ${own?.text}`);
if (own !== undefined && other !== undefined)
  console.log(
    `The other checkout: ${other.text}\n  ratio of memory ${(own.memory / other.memory).toFixed(2)}`,
  );
