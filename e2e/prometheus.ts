import { writeFileSync } from 'node:fs';

import { startServer } from '#bench/harness/program.ts';
import { prometheusCommand } from '#bench/harness/prometheus.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';

/** A job that Prometheus scrapes. */
interface Job {
  readonly target: string;
  readonly labels?: Readonly<Record<string, string>>;
}

/** Starts a Prometheus that scrapes itself, as the job `self`, and other jobs every second. */
export const startPrometheus = async (jobs: Readonly<Record<string, Job>>): Promise<Served> => {
  const server = await startServer('/-/ready', ({ folder, address }) => {
    const all: Readonly<Record<string, Job>> = { self: { target: address }, ...jobs };
    const config = {
      global: { scrape_interval: '1s', scrape_timeout: '1s' },
      scrape_configs: Object.entries(all).map(([name, { target, labels = {} }]) => ({
        job_name: name,
        static_configs: [{ targets: [target], labels }],
      })),
    };
    writeFileSync(`${folder}/prometheus.yml`, JSON.stringify(config));
    return prometheusCommand(folder, address);
  });
  await eventually('it knows its targets', async () => {
    const answer = (await (await fetch(`${server.url}/api/v1/targets`)).json()) as TargetsDto;
    return answer.data.activeTargets.length === Object.keys(jobs).length + 1;
  });
  return server;
};
