import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';

import { startProduct } from '#bench/harness/product.ts';
import { servePrometheus, serveVictoriaMetrics } from '#bench/harness/prometheus.ts';

/** A running Quorate, Prometheus or VictoriaMetrics. */
export interface Peer {
  readonly url: string;
  readonly pid: number;
  stop(): Promise<void>;
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

const TICKS_PER_SECOND = 100;

const cpuIn = (file: string): number => {
  const stat = readFileSync(file, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
};

/** User and system time that a process has used so far, in seconds (proc(5)). */
export const cpuOf = ({ pid }: Pick<Peer, 'pid'>): number => cpuIn(`/proc/${pid}/stat`);

/** The CPU time of each thread so far, in seconds. Threads with the same name are added up. */
export const cpuByThread = ({ pid }: Pick<Peer, 'pid'>): Map<string, number> => {
  const seconds = new Map<string, number>();
  for (const id of readdirSync(`/proc/${pid}/task`)) {
    const name = readFileSync(`/proc/${pid}/task/${id}/comm`, 'utf8').trim();
    seconds.set(name, (seconds.get(name) ?? 0) + cpuIn(`/proc/${pid}/task/${id}/stat`));
  }
  return seconds;
};

/** The share of one core that a process uses in the next milliseconds. */
export const shareOfCore = async (peer: Pick<Peer, 'pid'>, ms: number): Promise<number> => {
  const [before, began] = [cpuOf(peer), performance.now()];
  await pause(ms);
  return ((cpuOf(peer) - before) * 1000) / (performance.now() - began);
};

/** The value of a metric without labels that a server exposes about itself. */
export const counterOf = async ({ url }: Peer, name: string): Promise<number> =>
  Number(new RegExp(`^${name} (\\S+)`, 'm').exec(await (await fetch(`${url}/metrics`)).text())?.[1]);

/** The results of all rounds, for a table. */
export const shown = (values: readonly number[]): string =>
  values.map((value) => value.toFixed(2)).join(', ');

/** Starts a script of this folder that serves something to monitor. @returns the first line that it prints */
export const serve = async (
  script: string,
  ...args: number[]
): Promise<{ line: string; pid: number; stop(): void }> => {
  const child = spawn(process.execPath, [path.join(import.meta.dirname, script), ...args.map(String)], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const [line]: unknown[] = await once(createInterface(child.stdout), 'line');
  return { line: String(line), pid: child.pid ?? 0, stop: () => void child.kill() };
};

/** Serves scrape targets. @returns their address, and a job for them as `scrape_configs` */
export const serveTargets = async (targets: number, series: number, changing: number) => {
  const { line, stop } = await serve('targets.ts', series, changing);
  const address = `127.0.0.1:${line}`;
  const groups = Array.from(
    { length: targets },
    (_, i) => `{ targets: ['${address}'], labels: { __metrics_path__: '/${i}', path: '${i}' } }`,
  );
  return {
    address,
    job: `scrape_configs: [{ job_name: load, static_configs: [${groups.join(', ')}] }]`,
    stop,
  };
};

/** Resident memory in MB. */
export const memoryOf = ({ pid }: Pick<Peer, 'pid'>): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;

export interface Usage {
  /** Of a core. */
  readonly percent: number;
  /** Resident, in MB: the median of a reading each second. */
  readonly memory: number;
}

/** What a server uses in the next seconds. */
export const usageOf = async (peer: Pick<Peer, 'pid'>, seconds: number): Promise<Usage> => {
  const readings: number[] = [];
  using _ = setInterval(() => readings.push(memoryOf(peer)), 1000);
  return { percent: 100 * (await shareOfCore(peer, seconds * 1000)), memory: median(readings) };
};

/** What a program on the `PATH` says about its version. @throws Error if it isn't there */
export const versionOf = (program: string): string => {
  const { error, stdout, stderr } = spawnSync(program, ['--version'], { encoding: 'utf8' });
  if (error !== undefined) throw new Error(`${program} must be on the PATH`, { cause: error });
  return (
    /^.*(?:version|victoria-metrics-).*$/im.exec(`${stdout}${stderr}`)?.[0] ?? 'this build names no version'
  );
};

export const startDefaultQuorate = async (config: string): Promise<Peer> => {
  const product = await startProduct({ config });
  return {
    url: product.url,
    pid: product.process.pid ?? 0,
    stop: () => product.stop().then(() => undefined),
  };
};

/** A Quorate that, like Prometheus, doesn't probe its scrape targets. */
export const startQuorate = (config: string): Promise<Peer> =>
  startDefaultQuorate(`${config}self: { scrape_targets_as_nodes: false }\n`);

export const startPrometheus = (config: string): Promise<Peer> =>
  servePrometheus(config, ['--log.level=error']);

export const startVictoriaMetrics = (config: string): Promise<Peer> =>
  serveVictoriaMetrics(config, [
    '-loggerLevel=ERROR',
    // Only for counting all series at the end.
    '-search.latencyOffset=1s',
    '-search.maxUniqueTimeseries=2000000',
    '-search.maxQueryDuration=2m',
  ]);
