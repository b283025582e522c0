import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { constants } from 'node:os';
import { isatty } from 'node:tty';

const SIGNALS = ['SIGINT', 'SIGTERM', 'SIGHUP'] as const;

/** Lets work clean up after a signal. @returns its exit code, or that of the signal if it fails after one */
export const interruptible = async (work: (signal: AbortSignal) => Promise<number>): Promise<number> => {
  const interrupted = new AbortController();
  for (const name of SIGNALS) process.on(name, () => interrupted.abort(128 + constants.signals[name]));
  try {
    return await work(interrupted.signal);
  } catch (cause) {
    if (interrupted.signal.aborted) return Number(interrupted.signal.reason);
    throw cause;
  }
};

/**
 * Runs a program without a shell, with our input, output and signals.
 * @returns how it failed; null: it didn't
 * @throws if it can't be started
 */
export const execute = async ([program = '', ...args]: readonly string[]): Promise<string | null> => {
  const child = spawn(program, args, { stdio: 'inherit' });
  // A terminal sends Ctrl+C to both of us, and many programs skip their clean-up at a second one.
  for (const name of SIGNALS)
    if (name !== 'SIGINT' || ![0, 1, 2].some(isatty)) process.on(name, () => child.kill(name));
  await once(child, 'exit');
  return child.exitCode === 0 ? null : (child.signalCode ?? `exit code ${child.exitCode}`);
};
