import { spawn } from 'node:child_process';
import { once } from 'node:events';

import type { Ms } from '#lib/model/time.ts';

import { eventually } from './wait.ts';

export const STRACE = '/usr/bin/strace';
/** Longer than any test. */
export const STALLED_MS: Ms = 900_000;
const SYNCS = 'fsync,fdatasync';

/**
 * Delays each sync to disk by these processes and their future children.
 * @returns a function that ends the delay, also for syncs that are waiting
 * @throws Error if this user may not trace them
 */
export const delaySyncs = async (pids: readonly number[], delayMs: Ms): Promise<() => Promise<void>> => {
  const options = `-f -o /dev/null -e trace=${SYNCS} -e inject=${SYNCS}:delay_enter=${delayMs}ms -p ${pids.join()}`;
  const tracer = spawn(STRACE, options.split(' '), { stdio: ['ignore', 'ignore', 'pipe'] });
  const closed = once(tracer, 'close');
  let output = '';
  tracer.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
  await eventually('strace attaches', () => output.includes(' attached') || tracer.exitCode !== null);
  if (!output.includes(' attached')) throw new Error(`strace couldn’t attach: ${output}`);
  return async () => {
    tracer.kill('SIGKILL');
    await closed;
  };
};
