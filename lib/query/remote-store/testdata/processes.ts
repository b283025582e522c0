import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { TestContext } from 'node:test';

import { isMissing } from '#bench/harness/program.ts';
import { serveVictoriaMetrics } from '#bench/harness/prometheus.ts';

export const hasVictoriaMetrics = !isMissing('victoria-metrics');

/** @returns its URL */
export const startVictoriaMetrics = async (context: TestContext, ...flags: string[]): Promise<string> => {
  const { url, stop } = await serveVictoriaMetrics('{}', flags);
  // By itself, it takes seconds to make samples searchable.
  const flushing = setInterval(() => void fetch(`${url}/internal/force_flush`).catch(() => null), 500);
  context.after(async () => {
    clearInterval(flushing);
    await stop();
  });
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
