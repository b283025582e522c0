import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';

import { shareOfCore } from '#bench/comparisons/prometheus/peers.ts';
import { repeat, systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { REPORT_MS } from '#lib/sites/report.ts';
import { createReporter } from '#lib/sites/service/reporter.ts';
import { summaryOf } from '#lib/sites/testdata/summaries.ts';

import { startHub, timeUntil } from './hub.ts';
import type { Link } from './link.ts';

const WARM_MS = 45_000;
const MEASURED_MS = 60_000;

/** The product's reporter with made-up summaries. Every twentieth site has an outage that changes with each report. */
const simulate = async (text: string, index: number, signal: AbortSignal): Promise<void> => {
  const loaded = loadConfig(text, 'site.yml');
  assert.ok(loaded.ok);
  let reports = 0;
  const reporter = createReporter({
    config: () => loaded.config.hub,
    read: async () => {
      reports += 1;
      return () => summaryOf({ down: index % 20 === 0 ? 26 + (reports % 20) : 0 });
    },
    connector: createConnector([]),
    clock: systemClock,
    isActive: () => true,
  });
  await pause(Math.random() * REPORT_MS);
  await reporter.run(signal);
};

const measure = async (link: Link, count: number): Promise<{ cores: number; megabytes: number }> => {
  const hub = await startHub(link);
  const stopping = new AbortController();
  for (let i = 0; i < count; i += 1) void simulate(await hub.addSite(`site-${i}`), i, stopping.signal);
  const knowsAll = async (): Promise<boolean> => {
    const { up, down } = (await hub.sites()).counts.nodes;
    return up + down === count * 1000;
  };
  void repeat(2000, stopping.signal, () => hub.sites().catch(() => undefined)); // as an open Overview does
  await pause(WARM_MS);
  const cores = await shareOfCore({ pid: hub.pid() }, MEASURED_MS);
  const megabytes =
    Number(/VmRSS:\s*(\d+)/.exec(readFileSync(`/proc/${hub.pid()}/status`, 'utf8'))?.[1]) / 1024;
  assert.ok(await knowsAll());
  console.log(`${count} sites: ${cores.toFixed(3)} of a core, ${megabytes.toFixed(0)} MiB resident`);
  if (count === 1000) {
    await hub.restart();
    await timeUntil('killed and ready again, the hub knows all sites', knowsAll);
    await pause(WARM_MS);
  }
  assert.deepEqual(await hub.alerts(), []);
  stopping.abort();
  await hub.stop();
  return { cores, megabytes };
};

/** The cost of a real hub by the number of its sites. */
export const measureSizes = async (link: Link): Promise<void> => {
  await measure(link, 0);
  const [few, many] = [await measure(link, 100), await measure(link, 1000)];
  assert.ok(many.cores <= 10 * few.cores && many.megabytes <= 10 * few.megabytes);
  console.log('no alert about a site fired');
};
