import { setTimeout as pause } from 'node:timers/promises';

import { stringify } from 'yaml';

import { INTERVAL_SECONDS, OF_FLEET, startFleet } from './fleet.ts';
import type { Fleet } from './fleet.ts';
import {
  cpuByThread,
  median,
  memoryOf,
  startDefaultQuorate,
  startPrometheus,
  startVictoriaMetrics,
  usageOf,
  versionOf,
} from './peers.ts';
import type { Peer, Usage } from './peers.ts';
import { startStack } from './stack.ts';
import { missedScrapes, valueOf } from './stored.ts';
import { keepOpen } from './viewer.ts';

const WARM_UP_ROUNDS = 2;
const ROUNDS = 3;
const STARTED_MS = 8000;

interface Size {
  /** At least; clusters are whole. */
  readonly series: number;
  /** Whether Quorate also probes etcd as a cluster, and shows its page instead of the Overview. */
  readonly isProbed?: true;
  /** Quorate ÷ Prometheus, at most. */
  readonly goals: { readonly cpu?: number; readonly memory?: number; readonly started?: number };
}

const SIZES: Readonly<Record<string, Size>> = {
  empty: { series: 0, goals: { started: 1.5 } },
  cluster: { series: 1, isProbed: true, goals: {} },
  '100k': { series: 100_000, goals: { cpu: 1, memory: 1 } },
  '1m': { series: 1_000_000, goals: { cpu: 0.4, memory: 1 } },
};

const nowSeconds = (): number => Math.round(Date.now() / 1000);
const printRow = (...cells: (string | number)[]): void => console.log(`| ${cells.join(' | ')} |`);

/** @returns whether the goal is met */
const printCost = (name: string, values: readonly number[], digits: number, goal?: number): boolean => {
  const [ours = NaN, ...others] = values;
  const ratios = others.map((theirs) => ours / theirs);
  const isMet = goal === undefined || (ratios[0] ?? NaN) <= goal;
  const verdict = goal === undefined ? '' : `${goal}: ${isMet ? 'met' : 'missed'}`;
  printRow(
    name,
    ...values.map((value) => value.toFixed(digits)),
    ...ratios.map((ratio) => (Number.isFinite(ratio) ? ratio.toFixed(2) : '')),
    verdict,
  );
  return isMet;
};

/** Prints what each has stored. @returns whether all did the whole work */
const checkWork = async (
  peers: readonly Peer[],
  fleet: Fleet,
  from: number,
  to: number,
): Promise<boolean> => {
  const check = async (
    name: string,
    count: (peer: Peer) => Promise<number>,
    isRight: (count: number) => boolean,
    checked = peers,
  ) => {
    const counts = await Promise.all(checked.map(count));
    const areRight = counts.every(isRight);
    printRow(name, ...peers.map((_, i) => counts[i] ?? ''), '', '', '', areRight ? 'right' : 'wrong');
    return areRight;
  };
  return [
    await check(
      'Series of the targets',
      (peer) => valueOf(peer, `count(${OF_FLEET})`, to),
      (count) => count >= fleet.series,
    ),
    await check(
      'Scrapes that failed or were skipped',
      (peer) => missedScrapes(peer, fleet.targets, from, to),
      (count) => count === 0,
    ),
    await check(
      'Targets with a result of a rule',
      (peer) => valueOf(peer, 'count(instance:cpu_busy:ratio or instance:wal_fsync_seconds:p99)', to),
      (count) => count === fleet.targets,
      peers.slice(0, 2), // VictoriaMetrics leaves rules to another program
    ),
  ].every(Boolean);
};

const sum = (values: readonly number[]): number => values.reduce((total, value) => total + value, 0);

/** What some programs use together in the next seconds. */
const usageOfAll = async (programs: readonly Peer[], seconds: number): Promise<Usage> => {
  const used = await Promise.all(programs.map((program) => usageOf(program, seconds)));
  return { percent: sum(used.map(({ percent }) => percent)), memory: sum(used.map(({ memory }) => memory)) };
};

const measure = async (programs: readonly Peer[], roundSeconds: number): Promise<Usage> => {
  const rounds: Usage[] = [];
  while (rounds.length < ROUNDS) rounds.push(await usageOfAll(programs, roundSeconds));
  return {
    percent: median(rounds.map(({ percent }) => percent)),
    memory: median(rounds.map(({ memory }) => memory)),
  };
};

const compare = async ({ series, isProbed, goals }: Size, roundSeconds: number): Promise<boolean> => {
  await using running = new AsyncDisposableStack();
  const fleet = await startFleet(series, running);
  const started: Promise<number>[] = [];
  const keep = (peer: Peer): Peer => {
    started.push(pause(STARTED_MS).then(() => memoryOf(peer)));
    return running.adopt(peer, () => peer.stop());
  };
  const clusters = isProbed ? [{ name: 'orders', system: 'etcd', seeds: fleet.members }] : [];
  const peers = [
    keep(await startDefaultQuorate(stringify({ ...fleet.alerting, clusters }))),
    keep(await startPrometheus(stringify(fleet.alerting))),
    keep(await startVictoriaMetrics(stringify(fleet.scraping))),
  ] as const;
  const stack = await startStack(fleet, running);
  const columns = [...peers.map((peer) => [peer]), stack];
  started.push(pause(STARTED_MS).then(() => sum(stack.map(memoryOf))));
  const atStart = await Promise.all(started);
  const browser = await keepOpen(`${peers[0].url}/${isProbed ? 'clusters/orders' : ''}`, running);
  await pause(WARM_UP_ROUNDS * roundSeconds * 1000);
  const [from, before] = [nowSeconds(), cpuByThread(peers[0])];
  const costs = await Promise.all(columns.map((programs) => measure(programs, roundSeconds)));
  const [to, after] = [nowSeconds(), cpuByThread(peers[0])];
  await browser.close();
  const unseen = await Promise.all(
    columns.map(async (programs) => (await usageOfAll(programs, roundSeconds)).percent),
  );

  printRow(
    `${fleet.targets} targets, ${fleet.series} series`,
    'Quorate',
    'Prometheus',
    'VictoriaMetrics',
    'Prometheus, Alertmanager and blackbox exporter',
    '÷ Prometheus',
    '÷ VictoriaMetrics',
    '÷ the three',
    'Goal',
  );
  console.log('| --- | ---: | ---: | ---: | ---: | ---: | ---: | ---: | --- |');
  const areMet = [
    printCost(
      'CPU, % of a core',
      costs.map(({ percent }) => percent),
      2,
      goals.cpu,
    ),
    printCost('The same for a round after the page is closed', unseen, 2),
    printCost(
      'Resident memory, MB',
      costs.map(({ memory }) => memory),
      0,
      goals.memory,
    ),
    goals.started === undefined ||
      printCost('The same 8 s after the start, without a page', atStart, 0, goals.started),
  ].every(Boolean);
  const probed = await valueOf(stack[0], 'sum(probe_success)', to);
  const isWhole = (await checkWork([...peers, stack[0]], fleet, from, to)) && probed === fleet.targets;
  console.log(`\nThe blackbox exporter reached ${probed} of ${fleet.targets} targets.`);
  const threads = [...after]
    .map(([name, seconds]) => ({ name, percent: (100 * (seconds - (before.get(name) ?? 0))) / (to - from) }))
    .filter(({ percent }) => percent > 0)
    .map(({ name, percent }) => `${name} ${percent.toFixed(2)}`);
  console.log(`\nQuorate's threads with the page, mean % of a core: ${threads.join(', ')}.`);
  return isWhole && areMet;
};

/**
 * Quorate, Prometheus and VictoriaMetrics scrape the same real exporters at once. Prints a table for each size.
 * @param only a key of `SIZES`; absent: all
 * @param roundSeconds the length of each of the six rounds
 * @returns whether the goals are met, and all did the whole work
 */
export const compareExporters = async (only?: string, roundSeconds = '60'): Promise<boolean> => {
  const sizes = Object.entries(SIZES).filter(([name]) => only === undefined || name === only);
  if (sizes.length === 0 || !(Number(roundSeconds) >= INTERVAL_SECONDS))
    throw new Error(
      `usage: exporters [${Object.keys(SIZES).join('|')}] [SECONDS of a round, at least ${INTERVAL_SECONDS}]`,
    );
  for (const program of ['prometheus', 'victoria-metrics', 'prometheus-node-exporter', 'etcd'])
    console.log(`- ${program}: ${versionOf(program)}`);
  let areMet = true;
  for (const [name, size] of sizes) {
    console.log(`\n### ${name}\n`);
    areMet = (await compare(size, Number(roundSeconds))) && areMet;
  }
  return areMet;
};
