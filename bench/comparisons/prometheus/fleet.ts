import { mkdtempSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { startEtcd } from '#bench/harness/etcd.ts';
import { startNodeExporter } from '#bench/harness/prometheus.ts';
import { eventually } from '#bench/harness/wait.ts';

import { createFront } from './front.ts';
import { loopbackHost } from './hosts.ts';

export const INTERVAL_SECONDS = 10;
/** Selects the series of all targets. */
export const OF_FLEET = '{job=~"node|etcd"}';
const JOBS = ['node', 'etcd'] as const;
const WRITE_MS = 500;

interface Target {
  readonly job: (typeof JOBS)[number];
  readonly address: string;
  readonly labels: Readonly<Record<string, string>>;
}

const seriesAt = async (address: string): Promise<number> =>
  (await (await fetch(`http://${address}/metrics`)).text()).match(/^[^#\n]/gm)?.length ?? 0;

/** A node exporter, and an etcd of three members that is written to. */
const startExporters = async (running: AsyncDisposableStack) => {
  const { address: node } = running.adopt(await startNodeExporter(), (started) => started.stop());
  const etcd = running.adopt(await startEtcd(), (started) => started.stop());
  const write = (): Promise<unknown[]> =>
    Promise.all(etcd.members.map((member) => etcd.post(member, '/v3/kv/put', { key: btoa(member.name) })));
  await eventually('etcd accepts writes', async () => !(await write()).includes(null));
  running.use(setInterval(() => void write(), WRITE_MS));
  return etcd.members.flatMap(({ address }) => [
    { job: 'node' as const, address: node },
    { job: 'etcd' as const, address },
  ]);
};

/**
 * Starts scrape targets in clusters of three etcd members and three node exporters. Half of them have TLS.
 * @param series at least this many, in whole clusters
 * @param running stops them
 */
export const startFleet = async (series: number, running: AsyncDisposableStack) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-fleet-'));
  running.defer(() => rmSync(folder, { recursive: true, force: true }));
  const exporters = await startExporters(running);
  const front = running.use(await createFront(folder));
  const counts = await Promise.all(exporters.map(({ address }) => seriesAt(address)));
  const perCluster = counts.reduce((sum, count) => sum + count);
  const fileOf = (job: string): string => path.join(folder, `${job}.json`);
  const targets: Target[] = [];
  let clusters = 0;

  const add = async (): Promise<void> => {
    for (const [i, { job, address }] of exporters.entries()) {
      const hasTls = (clusters + i) % 2 === 0;
      targets.push({
        job,
        address: await front.open(address, loopbackHost(clusters * exporters.length + i), hasTls),
        labels: { cluster: `c${clusters}`, __scheme__: hasTls ? 'https' : 'http' },
      });
    }
    clusters += 1;
  };
  const publish = (): void => {
    for (const job of JOBS) {
      const groups = targets
        .filter((target) => target.job === job)
        .map(({ address, labels }) => ({ targets: [address], labels }));
      writeFileSync(fileOf('next'), JSON.stringify(groups));
      renameSync(fileOf('next'), fileOf(job));
    }
  };
  for (let count = 0; count < series; count += perCluster) await add();
  publish();

  const scraping = {
    global: { scrape_interval: `${INTERVAL_SECONDS}s` },
    scrape_configs: (series === 0 ? [] : JOBS).map((job) => ({
      job_name: job,
      tls_config: front.tlsConfig,
      file_sd_configs: [{ files: [fileOf(job)] }],
    })),
  };
  return {
    targets: targets.length,
    series: clusters * perCluster,
    /** The addresses of etcd itself. */
    members: exporters.filter(({ job }) => job === 'etcd').map(({ address }) => address),
    /** A `prometheus.yml`. */
    scraping,
    /** The same with rules. */
    alerting: {
      ...scraping,
      global: { ...scraping.global, evaluation_interval: `${INTERVAL_SECONDS}s` },
      rule_files: [path.join(import.meta.dirname, 'fleet-rules.yml')],
    },
    /** Replaces the oldest cluster by one with another name and other addresses. */
    replaceCluster: async (): Promise<void> => {
      const removed = targets.splice(0, exporters.length);
      await add();
      publish();
      for (const { address } of removed) front.close(address);
    },
  };
};

export type Fleet = Awaited<ReturnType<typeof startFleet>>;
