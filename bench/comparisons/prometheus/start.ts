import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { startProduct } from '#bench/harness/product.ts';
import type { ProductOptions } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';

import { median, serveTargets } from './peers.ts';

const ROUNDS = 5;
const TARGETS = 100;
const SERIES = 1000;
/** Compiled code is kept after a few seconds, so the first start takes longer than all others. */
const FIRST_MS = 6000;

/** Starts Quorate again and again, and kills it. @returns how long each start took until it was ready, in ms */
const startTimes = async (options: ProductOptions): Promise<number[]> => {
  const times: number[] = [];
  for (let round = 0; round < ROUNDS; round += 1) {
    const began = performance.now();
    const product = await startProduct(options);
    times.push(performance.now() - began);
    await product.stop('SIGKILL');
  }
  return times;
};

/** Measures how long a start takes. Prints a table. @returns true: there is no goal */
export const measureStart = async (): Promise<boolean> => {
  const served = await serveTargets(TARGETS, SERIES, 0.3);
  const config = `global: { scrape_interval: 5s, scrape_timeout: 5s }
${served.job}
self: { scrape_targets_as_nodes: false }\n`;
  const [empty, filled] = [1, 2].map(() => mkdtempSync(path.join(tmpdir(), 'quorate-start-')));
  try {
    const product = await startProduct({ config, dataDir: filled ?? '' });
    await eventually('all series are scraped', async () => {
      const { data } = await product.get<{ data: { headStats: { numSeries: number } } }>(
        '/api/v1/status/tsdb',
      );
      return data.headStats.numSeries >= TARGETS * SERIES;
    });
    await pause(FIRST_MS);
    await product.stop('SIGKILL');
    served.stop();
    const cases = [
      { name: 'Empty data folder', times: await startTimes({ dataDir: empty ?? '' }) },
      {
        name: `After \`kill -9\` with ${TARGETS * SERIES} series`,
        times: await startTimes({ dataDir: filled ?? '' }),
      },
    ];
    console.log('| Start | Ready after, ms | Median |\n| --- | ---: | ---: |');
    for (const { name, times } of cases)
      console.log(`| ${name} | ${times.map(Math.round).join(', ')} | ${Math.round(median(times))} |`);
    return true;
  } finally {
    served.stop();
    for (const folder of [empty, filled]) rmSync(folder ?? '', { recursive: true, force: true });
  }
};
