import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** An installed Alertmanager, to compare with. */

export const hasAlertmanager = (): boolean =>
  spawnSync('prometheus-alertmanager', ['--version']).error === undefined;

export const ALERTMANAGER_URL = 'http://monitor.example';
const PATIENCE_MS = 60_000;

const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const address = server.address();
  server.close();
  await once(server, 'close');
  return typeof address === 'object' && address !== null ? address.port : 0;
};

export interface Alertmanager {
  readonly url: string;
  stop(): Promise<void>;
}

/** @param config its `alertmanager.yml` */
export const startAlertmanager = async (config: object): Promise<Alertmanager> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-alertmanager-'));
  const port = await freePort();
  const file = path.join(folder, 'alertmanager.yml');
  writeFileSync(file, JSON.stringify(config));
  const child = spawn(
    'prometheus-alertmanager',
    [
      `--config.file=${file}`,
      `--storage.path=${path.join(folder, 'data')}`,
      `--web.listen-address=127.0.0.1:${port}`,
      `--web.external-url=${ALERTMANAGER_URL}`,
      '--web.route-prefix=/',
      '--cluster.listen-address=',
    ],
    { stdio: 'ignore' },
  );
  const ended = once(child, 'exit');
  const url = `http://127.0.0.1:${port}`;
  const isReady = (): Promise<boolean> =>
    fetch(`${url}/-/ready`).then(
      (answer) => answer.ok,
      () => false,
    );
  const until = performance.now() + PATIENCE_MS;
  while (!(await isReady())) {
    if (child.exitCode !== null || performance.now() > until) throw new Error('Alertmanager doesn’t start');
    await pause(20);
  }
  return {
    url,
    stop: async () => {
      child.kill();
      await ended;
      rmSync(folder, { recursive: true, force: true });
    },
  };
};
