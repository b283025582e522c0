import { writeSync } from 'node:fs';
import { isMainThread, threadName } from 'node:worker_threads';

/** Preloaded into each thread: prints the CPU time between two runs of a timer, when that is long. */
const INTERVAL_MS = 5;
const LONG_MS = 20;

const cpuMs = (): number => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
};

let before = cpuMs();
setInterval(() => {
  const ms = cpuMs() - before;
  before += ms;
  if (ms >= LONG_MS) writeSync(1, `turn ${isMainThread ? 'main' : threadName} ${Math.round(ms)}\n`);
}, INTERVAL_MS).unref();
