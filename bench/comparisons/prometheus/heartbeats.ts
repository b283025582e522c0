import { setTimeout as pause } from 'node:timers/promises';

import { freePort } from '#bench/harness/ports.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { NodesDto } from '#lib/status/schema.ts';

import { counterOf, median, serve, shareOfCore, shown, startQuorate } from './peers.ts';

const NODES = 10_000;
const ROUNDS = 3;
const ROUND_MS = 20_000;
const WARM_UP_MS = 60_000;
/** As a multiple of bare sockets in the same run. */
const GOAL = 1.5;

/** The share of a core that Node.js takes for the same requests and connections without anything else, which depends on the machine. */
const bareShare = async (ports: readonly number[]): Promise<number> => {
  const bare = await serve('bare-probes.ts', NODES / 2, ...ports);
  try {
    await pause(5000);
    return await shareOfCore(bare, ROUND_MS);
  } finally {
    bare.stop();
  }
};

/** Measures the CPU for probing many nodes once a second. Prints a table. @returns whether the goals are met */
export const measureHeartbeats = async (): Promise<boolean> => {
  // Each node takes two of the files that a process may have open.
  const ports = [await freePort(), await freePort()];
  const halves = await Promise.all(ports.map((port) => serve('nodes.ts', NODES / 2, port)));
  const bare = await bareShare(ports);
  const groups = halves.map(({ line }) => `{ targets: ${line} }`).join(', ');
  const quorate = await startQuorate(
    `heartbeats: [{ name: fleet, interval: 1s, pull: { path: /health }, static_configs: [${groups}] }]\n`,
  );
  try {
    const up = async (): Promise<number> => {
      const response = await fetch(`${quorate.url}/api/nodes?limit=1`);
      return ((await response.json()) as NodesDto).counts.up; // our own server
    };
    await eventually('all nodes are up', async () => (await up()) === NODES);
    await pause(WARM_UP_MS);
    const [skippedAtStart, lateAtStart, stalledAtStart] = [
      await counterOf(quorate, 'quorate_probes_skipped'),
      await counterOf(quorate, 'quorate_probes_late'),
      await counterOf(quorate, 'quorate_monitor_stall_seconds'),
    ];
    const shares: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1) shares.push(await shareOfCore(quorate, ROUND_MS));
    const skipped = (await counterOf(quorate, 'quorate_probes_skipped')) - skippedAtStart;
    const late = (await counterOf(quorate, 'quorate_probes_late')) - lateAtStart;
    const stillUp = await up();
    console.log(
      '| Load | Share of a core | Median | Goal | Bare sockets | Skipped; while starting | Over 100 ms late | Paused while starting, s | Nodes up |\n| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | ---: |',
    );
    console.log(
      `| ${NODES} nodes over HTTP, every second | ${shown(shares)} | ${median(shares).toFixed(3)} | ${(GOAL * bare).toFixed(2)} | ${bare.toFixed(2)} | ${skipped}; ${skippedAtStart} | ${late} | ${stalledAtStart.toFixed(1)} | ${stillUp} |`,
    );
    return median(shares) <= GOAL * bare && skipped + skippedAtStart === 0 && stillUp === NODES;
  } finally {
    await quorate.stop();
    for (const half of halves) half.stop();
  }
};
