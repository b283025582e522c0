import { setTimeout as pause } from 'node:timers/promises';

import {
  counterOf,
  cpuOf,
  median,
  memoryOf,
  serveTargets,
  shown,
  startPrometheus,
  startQuorate,
} from './peers.ts';

const ROUNDS = 3;
const WARM_UP_MS = 60_000;
const MAX_MB = 1700;

interface Load {
  readonly targets: number;
  readonly series: number;
  /** The share of values that differ from scrape to scrape. */
  readonly changing: number;
  readonly intervalSeconds: number;
  /** Of the CPU per sample, compared with Prometheus. */
  readonly goal: number;
  /** Of the memory, compared with Prometheus. With it, no scrape may be skipped. Null: both only count with many series. */
  readonly memoryGoal: number | null;
  /** How long each round takes. All rounds together must include the writing of a block. */
  readonly seconds: number;
}

/** CPU seconds per million samples of both, for each round, their memory at the end, and our skipped scrapes. */
const scraping = async ({ targets, series, changing, intervalSeconds, seconds }: Load) => {
  const { address, job, stop } = await serveTargets(targets, series, changing);
  const config = `global: { scrape_interval: ${intervalSeconds}s, scrape_timeout: ${intervalSeconds}s }\n${job}\n`;
  const peers = [await startQuorate(config), await startPrometheus(config)] as const;
  try {
    await pause(WARM_UP_MS);
    const costs: number[][] = peers.map(() => []);
    const measure = async () => {
      const counts = (await (await fetch(`http://${address}/served`)).json()) as Record<string, number>; // our own server
      return peers.map((peer) => ({
        cpu: cpuOf(peer),
        samples: Object.entries(counts).reduce(
          (sum, [client, count]) => (peer.userAgent.test(client) ? sum + count : sum),
          0,
        ),
      }));
    };
    for (let round = 0; round < ROUNDS; round += 1) {
      const before = await measure();
      await pause(seconds * 1000);
      const after = await measure();
      after.forEach(({ cpu, samples }, i) =>
        costs[i]?.push(((cpu - (before[i]?.cpu ?? 0)) / (samples - (before[i]?.samples ?? 0))) * 1e6),
      );
    }
    const skipped = await counterOf(peers[0], 'quorate_scrape_skipped_total');
    return { costs, memory: peers.map(memoryOf), skipped };
  } finally {
    await Promise.all(peers.map((peer) => peer.stop()));
    stop();
  }
};

const LOADS: readonly Load[] = [
  {
    targets: 100,
    series: 1000,
    changing: 0.1,
    intervalSeconds: 1,
    goal: 0.25,
    memoryGoal: null,
    seconds: 30,
  },
  { targets: 100, series: 1000, changing: 1, intervalSeconds: 1, goal: 0.4, memoryGoal: null, seconds: 30 },
  {
    targets: 10_000,
    series: 100,
    changing: 0.3,
    intervalSeconds: 15,
    goal: 0.6,
    memoryGoal: 0.5,
    seconds: 100,
  },
];

/** Both scrape the same targets at the same time. Prints a table. @returns whether the goals are met */
export const compareScraping = async (): Promise<boolean> => {
  console.log(
    '| Load | CPU s per million samples, Quorate | Prometheus | Ratio | Goal | Memory, MB | Scrapes skipped since the start |\n| --- | ---: | ---: | ---: | ---: | ---: | ---: |',
  );
  let areMet = true;
  for (const load of LOADS) {
    const { costs, memory, skipped } = await scraping(load);
    const [ours = [], theirs = []] = costs;
    const ratio = median(ours) / median(theirs);
    const [ourMemory = 0, theirMemory = 0] = memory;
    const isLarge = load.memoryGoal !== null;
    const hasMemory = ourMemory <= Math.min(MAX_MB, (load.memoryGoal ?? 0) * theirMemory);
    areMet &&= ratio <= load.goal && (!isLarge || (hasMemory && skipped === 0));
    console.log(
      `| ${load.targets} targets × ${load.series} series every ${load.intervalSeconds} s, ${load.changing * 100} % of values change | ${shown(ours)} | ${shown(theirs)} | ${ratio.toFixed(2)} | ${load.goal} | ${memory.map(Math.round).join(' / ')} | ${skipped} |`,
    );
  }
  return areMet;
};
