import { execFileSync, spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';

import { startServer } from './program.ts';
import type { Server } from './program.ts';

/** The major version of a command on the path; 0 if it isn't installed. */
export const versionOf = (command: string): number => {
  const found = spawnSync(command, ['--version'], { encoding: 'utf8' });
  return Number(/version (\d+)\./.exec(`${found.stdout}${found.stderr}`)?.[1] ?? 0);
};

/** The command of a Prometheus whose `prometheus.yml` and data are in a folder. */
export const prometheusCommand = (folder: string, address: string): string[] => [
  'prometheus',
  `--config.file=${folder}/prometheus.yml`,
  `--storage.tsdb.path=${folder}/data`,
  `--web.listen-address=${address}`,
];

/** Starts the installed Prometheus. @param fill puts samples into its data folder first */
export const servePrometheus = (
  config: string,
  flags: readonly string[] = [],
  fill?: (data: string) => void,
): Promise<Server> =>
  startServer('/-/ready', ({ folder, address }) => {
    fill?.(`${folder}/data`);
    writeFileSync(`${folder}/prometheus.yml`, config);
    return [...prometheusCommand(folder, address), ...flags];
  });

/** Starts the installed VictoriaMetrics. @param config what it scrapes, as a `prometheus.yml` */
export const serveVictoriaMetrics = (config: string, flags: readonly string[]): Promise<Server> =>
  startServer('/-/ready', ({ folder, address }) => {
    writeFileSync(`${folder}/prometheus.yml`, config);
    return [
      'victoria-metrics',
      `-promscrape.config=${folder}/prometheus.yml`,
      `-storageDataPath=${folder}/data`,
      `-httpListenAddr=${address}`,
      ...flags,
    ];
  });

/** Starts the node exporter of this machine. */
export const startNodeExporter = (): Promise<Server> =>
  startServer('/', ({ address }) => ['prometheus-node-exporter', `--web.listen-address=${address}`]);

/**
 * Starts an installed Prometheus for one test.
 * @param fill puts samples into its data folder before it starts
 * @param features for `--enable-feature`
 * @returns the address of its API
 */
export const startPrometheus = async (
  t: { after(cleanup: () => Promise<void>): void },
  config: string,
  fill: (folder: string) => void = () => undefined,
  features: readonly string[] = [],
): Promise<string> => {
  const flags = ['--storage.tsdb.retention.time=100y', ...features.map((name) => `--enable-feature=${name}`)];
  const { url, stop } = await servePrometheus(config, flags, fill);
  t.after(stop);
  return url;
};

/** Creates a data folder of Prometheus. @param lines samples in OpenMetrics, with their timestamps */
export const backfill = (data: string, lines: readonly string[]): void => {
  const file = `${data}.txt`;
  writeFileSync(file, `${lines.join('\n')}\n# EOF\n`);
  execFileSync('promtool', [
    'tsdb',
    'create-blocks-from',
    '--max-block-duration=54h',
    'openmetrics',
    file,
    data,
  ]);
};
