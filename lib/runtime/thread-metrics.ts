import { setTimeout as pause } from 'node:timers/promises';

import { collectDefaultMetrics, Counter, Gauge, Histogram, Registry } from 'prom-client';

import type { Ms } from '#lib/model/time.ts';

import type { ThreadVitals } from './loop-heartbeat.ts';

/** The metrics that Prometheus's client libraries have for every process. */
const addProcessMetrics = (registry: Registry): void => {
  const registers = [registry];
  const cpu = new Counter({
    name: 'process_cpu_seconds_total',
    help: 'User and system CPU time.',
    registers,
    collect: () => {
      const { user, system } = process.cpuUsage();
      cpu.reset();
      cpu.inc((user + system) / 1e6);
    },
  });
  const memory: Gauge = new Gauge({
    name: 'process_resident_memory_bytes',
    help: 'Resident memory.',
    registers,
    collect: () => memory.set(process.memoryUsage.rss()),
  });
  const help = 'When the process started, in seconds since 1970.';
  new Gauge({ name: 'process_start_time_seconds', help, registers }).set(performance.timeOrigin / 1000);
};

/** The library measures the event loop every 10 ms, and has no values before its second measurement. */
const LAG_STEP_MS = 11;

/** These would repeat the `process_…` above, which need no scrape to begin. */
const DOUBLED = [
  'cpu_user_seconds_total',
  'cpu_system_seconds_total',
  'cpu_seconds_total',
  'resident_memory_bytes',
  'start_time_seconds',
];

/** Adds the library's metrics as `quorate_main_…`. They wake the thread, so they begin with the first scrape. */
const addLibraryMetrics = async (registry: Registry): Promise<void> => {
  collectDefaultMetrics({ register: registry, prefix: 'quorate_main_' });
  for (const name of DOUBLED) registry.removeSingleMetric(`quorate_main_process_${name}`);
  for (let step = 0; step < 3; step += 1) await pause(LAG_STEP_MS);
};

/** The main thread's own metrics, and those it collects about the other threads. */
export const createThreadMetrics = () => {
  const registry = new Registry();
  const registers = [registry];
  addProcessMetrics(registry);
  const latency = new Histogram({
    name: 'quorate_rpc_seconds',
    help: 'Calls between threads.',
    labelNames: ['thread', 'method'],
    buckets: [0.0005, 0.002, 0.01, 0.05, 0.2, 1, 5],
    registers,
  });
  const restarts = new Counter({
    name: 'quorate_thread_restarts_total',
    help: 'Threads that died and were started again.',
    labelNames: ['thread'],
    registers,
  });
  const loopDelay = new Gauge({
    name: 'quorate_loop_delay_p99_seconds',
    help: 'Delay of the event loop, 99th percentile since the start.',
    labelNames: ['thread'],
    registers,
  });
  const heap = new Gauge({
    name: 'quorate_thread_heap_bytes',
    help: 'Memory of each thread’s heap, including objects that can be collected.',
    labelNames: ['thread'],
    registers,
  });
  let library: Promise<void> | null = null;
  return {
    called: (thread: string, method: string, ms: Ms): void => latency.observe({ thread, method }, ms / 1000),
    restarted: (thread: string): void => restarts.inc({ thread }),
    text: async (vitals: ReadonlyMap<string, ThreadVitals>): Promise<string> => {
      await (library ??= addLibraryMetrics(registry));
      for (const [thread, { loopDelayP99Ms, heapBytes }] of vitals) {
        loopDelay.set({ thread }, loopDelayP99Ms / 1000);
        heap.set({ thread }, heapBytes);
      }
      return registry.metrics();
    },
  };
};

/** What thread `data` reports about itself in `/metrics`. */
export interface DataMetrics {
  readonly registry: Registry;
  /** Measures how long a write to the store takes. */
  timed<T>(write: Promise<T>): Promise<T>;
  set(now: { readonly series: number; readonly queries: Readonly<Record<string, number>> }): void;
}

export const createDataMetrics = (): DataMetrics => {
  const registry = new Registry();
  const registers = [registry];
  const seriesCount = new Gauge({ name: 'quorate_series', help: 'Series in the head.', registers });
  const queryCount = new Gauge({
    name: 'quorate_queries',
    help: 'Queries of users, by whether they run or wait.',
    labelNames: ['state'],
    registers,
  });
  const commits = new Histogram({
    name: 'quorate_store_commit_seconds',
    help: 'Commits, as thread data waits for them.',
    buckets: [0.001, 0.005, 0.02, 0.1, 0.5, 2],
    registers,
  });
  return {
    registry,
    timed: async (write) => {
      const stop = commits.startTimer();
      try {
        return await write;
      } finally {
        stop();
      }
    },
    set: ({ series, queries }) => {
      seriesCount.set(series);
      for (const [state, count] of Object.entries(queries)) queryCount.set({ state }, count);
    },
  };
};
