import { fork, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import type { TestContext } from 'node:test';

import { eventually } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

export const hasVictoriaMetrics = spawnSync('victoria-metrics', ['--version']).error === undefined;

/** @returns its URL */
export const startVictoriaMetrics = async (context: TestContext, ...flags: string[]): Promise<string> => {
  const folder = await mkdtemp(path.join(tmpdir(), 'victoria-metrics-'));
  const { address, stop } = await serve(() => undefined);
  await stop();
  const own = [`-httpListenAddr=${address}`, `-storageDataPath=${folder}`];
  const child = spawn('victoria-metrics', [...own, ...flags], { stdio: 'ignore' });
  const exited = once(child, 'exit');
  const url = `http://${address}`;
  // By itself, it takes seconds to make samples searchable.
  const flushing = setInterval(() => void fetch(`${url}/internal/force_flush`).catch(() => null), 500);
  context.after(async () => {
    clearInterval(flushing);
    child.kill('SIGKILL');
    await exited;
    await rm(folder, { recursive: true });
  });
  await eventually('VictoriaMetrics runs', async () => (await fetch(`${url}/health`)).ok);
  return url;
};

/** Starts another Quorate. @returns its URL */
export const startMonitor = async (context: TestContext, config: object): Promise<string> => {
  const child = fork(new URL('./monitor.ts', import.meta.url), [JSON.stringify(config)], {
    execArgv: ['--conditions=react-server'],
  });
  const exited = once(child, 'exit');
  context.after(async () => {
    if (child.connected) child.disconnect();
    await exited;
  });
  const [address]: unknown[] = await Promise.race([once(child, 'message'), exited]);
  if (typeof address !== 'string') throw new Error('Quorate has ended');
  return `http://${address}`;
};
