// Our code, Next.js and Node.js all log through `console`, so that is where the log begins.
import { format } from 'node:util';
import { BroadcastChannel, getEnvironmentData, threadName } from 'node:worker_threads';

export const LOG_LEVELS = ['debug', 'info', 'warn', 'error'] as const;
export const LOG_FORMATS = ['text', 'logfmt', 'json'] as const;
/** Names the channel to the main thread, and the environment data that says that it listens. */
export const LOG_KEY = 'quorate.log';

export interface LogEntry {
  readonly level: (typeof LOG_LEVELS)[number];
  readonly thread: string;
  readonly text: string;
}

const MAX_TEXT = 8192;

/** The other properties of an error may hold a request with its credentials. */
const withoutProperties = (value: unknown): unknown =>
  value instanceof Error ? (value.stack ?? value.message) : value;

/** Turns this thread's calls of `console` into entries. */
export const captureConsole = (thread: string, write: (entry: LogEntry) => void): void => {
  for (const level of LOG_LEVELS)
    console[level] = (...values: unknown[]) =>
      write({ level, thread, text: format(...values.map(withoutProperties)).slice(0, MAX_TEXT) });
  console.log = console.info;
};

/** Sends what a worker logs to the main thread, if that has started the log. */
export const joinLog = (): void => {
  if (getEnvironmentData(LOG_KEY) !== true) return;
  const channel = new BroadcastChannel(LOG_KEY);
  channel.onmessage = () => undefined; // the entries of other workers would pile up
  channel.unref();
  captureConsole(threadName ?? 'worker', (entry) => channel.postMessage(entry));
};
