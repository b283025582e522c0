import { spawn, spawnSync } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import type { Served } from '#lib/engine/testdata/servers.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';

import { eventually, freePort } from './product.ts';

export const isMissing = (command: string): boolean => spawnSync(command, ['--version']).error !== undefined;

/** Starts a program that runs until `stop`. */
export const run = (command: string, args: readonly string[]): Pick<Served, 'stop'> => {
  const child = spawn(command, args, { stdio: 'ignore' });
  const gone = new Promise((resolve) => child.once('exit', resolve));
  return {
    stop: async () => {
      child.kill('SIGTERM');
      await gone;
    },
  };
};

/** A job that Prometheus scrapes. */
interface Job {
  readonly target: string;
  readonly labels?: Readonly<Record<string, string>>;
}

/** Starts a Prometheus that scrapes itself, as the job `self`, and other jobs every second. */
export const startPrometheus = async (jobs: Readonly<Record<string, Job>>): Promise<Served> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'prometheus-'));
  const address = `127.0.0.1:${await freePort()}`;
  const all: Readonly<Record<string, Job>> = { self: { target: address }, ...jobs };
  const config = {
    global: { scrape_interval: '1s', scrape_timeout: '1s' },
    scrape_configs: Object.entries(all).map(([name, { target, labels = {} }]) => ({
      job_name: name,
      static_configs: [{ targets: [target], labels }],
    })),
  };
  await writeFile(path.join(folder, 'prometheus.yml'), JSON.stringify(config));
  const prometheus = run('prometheus', [
    `--config.file=${path.join(folder, 'prometheus.yml')}`,
    `--storage.tsdb.path=${path.join(folder, 'data')}`,
    `--web.listen-address=${address}`,
  ]);
  await eventually('Prometheus is ready', async () => (await fetch(`http://${address}/-/ready`)).ok);
  await eventually('it knows its targets', async () => {
    const answer = (await (await fetch(`http://${address}/api/v1/targets`)).json()) as TargetsDto;
    return answer.data.activeTargets.length === Object.keys(all).length;
  });
  return {
    address,
    stop: async () => {
      await prometheus.stop();
      await rm(folder, { recursive: true, force: true });
    },
  };
};

/** Starts the node exporter of this machine. */
export const startNodeExporter = async (): Promise<Served> => {
  const address = `127.0.0.1:${await freePort()}`;
  return { address, ...run('prometheus-node-exporter', [`--web.listen-address=${address}`]) };
};
