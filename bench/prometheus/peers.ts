import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as pause } from 'node:timers/promises';

import { eventually, freePort, startProduct } from '../../e2e/product.ts';

/** A running Quorate or Prometheus. */
export interface Peer {
  readonly url: string;
  /** How its requests name it. */
  readonly userAgent: RegExp;
  readonly pid: number;
  /** Where it keeps its data. */
  readonly folder: string;
  stop(): Promise<void>;
}

export const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[Math.floor(values.length / 2)] ?? Number.NaN;

const TICKS_PER_SECOND = 100;

/** User and system time that a process has used so far, in seconds (proc(5)). */
export const cpuOf = ({ pid }: Pick<Peer, 'pid'>): number => {
  const stat = readFileSync(`/proc/${pid}/stat`, 'utf8');
  const fields = stat.slice(stat.lastIndexOf(')') + 2).split(' ');
  return (Number(fields[11]) + Number(fields[12])) / TICKS_PER_SECOND;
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
export const memoryOf = ({ pid }: Peer): number =>
  Number(/VmRSS:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, 'utf8'))?.[1] ?? 0) / 1024;

/** Prometheus doesn't probe its targets, so Quorate doesn't either. */
const WITHOUT_NODES = 'self: { scrape_targets_as_nodes: false }\n';

export const startQuorate = async (config: string): Promise<Peer> => {
  const product = await startProduct({ config: config + WITHOUT_NODES });
  return {
    url: product.url,
    userAgent: /Quorate/,
    pid: product.process.pid ?? 0,
    folder: product.dataDir,
    stop: () => product.stop().then(() => undefined),
  };
};

export const startPrometheus = async (config: string): Promise<Peer> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'prometheus-'));
  writeFileSync(path.join(folder, 'prometheus.yml'), config);
  const address = `127.0.0.1:${await freePort()}`;
  const server = spawn(
    'prometheus',
    [
      `--config.file=${path.join(folder, 'prometheus.yml')}`,
      `--storage.tsdb.path=${path.join(folder, 'data')}`,
      `--web.listen-address=${address}`,
      '--web.enable-remote-write-receiver',
      '--log.level=error',
    ],
    { stdio: 'ignore' },
  );
  await eventually('Prometheus is ready', async () => (await fetch(`http://${address}/-/ready`)).ok);
  return {
    url: `http://${address}`,
    userAgent: /^Prometheus\/\S+$/, // ours begins like this, too
    pid: server.pid ?? 0,
    folder: path.join(folder, 'data'),
    stop: async () => {
      server.kill();
      await once(server, 'exit');
      rmSync(folder, { recursive: true, force: true });
    },
  };
};
