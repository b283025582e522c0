import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

/** The major version of a command on the path; 0 if it isn't installed. */
export const versionOf = (command: string): number => {
  const found = spawnSync(command, ['--version'], { encoding: 'utf8' });
  return Number(/version (\d+)\./.exec(`${found.stdout}${found.stderr}`)?.[1] ?? 0);
};

const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
};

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
  const folder = mkdtempSync(join(tmpdir(), 'prometheus-'));
  const data = join(folder, 'data');
  fill(data);
  writeFileSync(join(folder, 'prometheus.yml'), config);
  const base = `http://127.0.0.1:${await freePort()}`;
  const server = spawn(
    'prometheus',
    [
      `--config.file=${join(folder, 'prometheus.yml')}`,
      `--storage.tsdb.path=${data}`,
      '--storage.tsdb.retention.time=100y',
      `--web.listen-address=${base.slice(7)}`,
      ...features.map((name) => `--enable-feature=${name}`),
    ],
    { stdio: 'ignore' },
  );
  t.after(async () => {
    if (server.kill('SIGKILL')) await once(server, 'exit');
    rmSync(folder, { recursive: true, force: true });
  });
  const isReady = async (): Promise<boolean> =>
    (await fetch(`${base}/-/ready`).catch(() => null))?.ok ?? false;
  while (!(await isReady())) await setTimeout(50);
  return base;
};

/** Creates a data folder of Prometheus. @param lines samples in OpenMetrics, with their timestamps */
export const backfill = (data: string, lines: readonly string[]): void => {
  const file = `${data}.txt`;
  writeFileSync(file, `${lines.join('\n')}\n# EOF\n`);
  execFileSync('promtool', ['tsdb', 'create-blocks-from', '--max-block-duration=54h', 'openmetrics', file, data]);
};
