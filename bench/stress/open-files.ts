import { readdirSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

import { startProduct } from '#bench/harness/product.ts';

import { serveAfter } from './limits/confined.ts';
import { startNodes } from './limits/nodes.ts';

/** Monitors more healthy targets than Quorate may have open files, and then stops a node. */
const [FILES, TARGETS, SECONDS] = [1024, 1500, 55];

const JOBS = {
  scrapes: (targets: readonly string[]) => ({
    scrape_configs: [{ job_name: 'many', scrape_interval: '10s', static_configs: [{ targets }] }],
    // A node that is only scraped has no NodeDown.
    heartbeats: [
      { name: 'last', interval: '5s', pull: { path: '/' }, static_configs: [{ targets: targets.slice(-1) }] },
    ],
  }),
  heartbeats: (targets: readonly string[]) => ({
    heartbeats: [{ name: 'many', interval: '5s', pull: { path: '/' }, static_configs: [{ targets }] }],
  }),
};

for (const [name, job] of Object.entries(JOBS)) {
  const nodes = await startNodes(TARGETS);
  const product = await startProduct({
    command: serveAfter(`ulimit -n ${FILES}`),
    config: JSON.stringify({ ...nodes.config, ...job(nodes.addresses) }),
  });
  try {
    let [mostOpen, failed] = [0, 0];
    for (let second = 0; second < SECONDS; second += 1) {
      await setTimeout(1000);
      mostOpen = Math.max(mostOpen, readdirSync(`/proc/${product.process.pid}/fd`).length);
      const path = second % 10 === 9 ? '/' : '/-/healthy';
      const response = await fetch(product.url + path, { headers: { connection: 'close' } }).catch(
        () => null,
      );
      await response?.text();
      if (response?.ok !== true) failed += 1;
    }
    const query =
      name === 'scrapes' ? 'min_over_time(up{job="many"}[5m])==1' : 'quorate_node_state{state="up"}==1';
    const { data } = await product.get<{ data: { result: unknown[] } }>(`/api/v1/query?query=${query}`);
    const [seconds, alarms] = [await nodes.fail(TARGETS - 1), await nodes.falseAlarms(product)];
    console.log(`${TARGETS} targets of ${name} with ${FILES} open files, for ${SECONDS} s`);
    console.log(`  up: ${data.result.length}; called down while running: ${alarms}`);
    console.log(`  most open files seen: ${mostOpen}; failed requests for pages and health: ${failed}`);
    console.log(`  NodeDown of a stopped node received after ${seconds} s`);
    if (failed + alarms > 0 || data.result.length < TARGETS) process.exitCode = 1;
  } finally {
    console.log(`  ${/open files: .*/.exec(product.output())?.[0] ?? 'the limit wasn’t reported'}`);
    await Promise.all([product.stop(), nodes.stop()]);
  }
}
