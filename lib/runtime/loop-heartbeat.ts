import { createHistogram } from 'node:perf_hooks';
import { getHeapStatistics } from 'node:v8';

import { IDLE_MS, LOOP_HEARTBEAT_MS } from '#lib/model/loop-intervals.ts';
import type { Ms } from '#lib/model/time.ts';

import { togetherMs } from './clock.ts';

/** The threads whose event loops are monitored, in the order of their counters in shared memory. */
export const THREADS = ['main', 'watch', 'data', 'store', 'history', 'telemetry'] as const;
export type ThreadName = (typeof THREADS)[number];

/** Threads that detection doesn't depend on. Their heartbeat only measures their delay, so it may wake them seldom. */
export const BACKGROUND: readonly ThreadName[] = ['history', 'telemetry'];
const BACKGROUND_HEARTBEAT_MS = 5000;
/** Thread `watch` reads the counters, so its own only has to show a hang. */
const isCompared = (thread: ThreadName): boolean => thread !== 'watch' && !BACKGROUND.includes(thread);

/** One counter per thread, in shared memory. If a counter stops increasing, that event loop is stalled. */
export const createLoopCounters = (): SharedArrayBuffer =>
  new SharedArrayBuffer((THREADS.length + 1) * Int32Array.BYTES_PER_ELEMENT);

/** The place after the counters: 1 while there is nothing to monitor. */
const IS_IDLE = THREADS.length;

/** Tells all threads whether their heartbeats may be `IDLE_MS` apart. */
export const setIdle = (loopCounters: SharedArrayBuffer, isIdle: boolean): void =>
  void Atomics.store(new Int32Array(loopCounters), IS_IDLE, Number(isIdle));

/** About how far apart the heartbeats of a thread are now. */
export const heartbeatMsOf = (loopCounters: SharedArrayBuffer, thread: ThreadName): Ms => {
  if (!isCompared(thread)) return BACKGROUND_HEARTBEAT_MS;
  return Atomics.load(new Int32Array(loopCounters), IS_IDLE) === 1 ? IDLE_MS : LOOP_HEARTBEAT_MS;
};

export const loopCountOf = (loopCounters: SharedArrayBuffer, thread: ThreadName): number =>
  Atomics.load(new Int32Array(loopCounters), THREADS.indexOf(thread));

/** Returns a function that says whether the event loop of a thread has run since its last call. */
export const followLoop = (loopCounters: SharedArrayBuffer, thread: ThreadName): (() => boolean) => {
  let count = loopCountOf(loopCounters, thread);
  return () => {
    const before = count;
    count = loopCountOf(loopCounters, thread);
    return count !== before;
  };
};

/** What a thread reports about itself. */
export interface ThreadVitals {
  /** 99th percentile of the event-loop delay since the start. */
  readonly loopDelayP99Ms: Ms;
  /** The memory of its heap, including objects that can be collected. */
  readonly heapBytes: number;
}

/**
 * Increments this thread's counter until the signal aborts.
 * @returns a function that reads the thread's vitals
 */
export const startLoopHeartbeat = (
  loopCounters: SharedArrayBuffer,
  thread: ThreadName,
  signal: AbortSignal,
): (() => ThreadVitals) => {
  const counters = new Int32Array(loopCounters);
  const index = THREADS.indexOf(thread);
  /** In microseconds. Node's own monitor would wake the thread much more often. */
  const delays = createHistogram();
  let timer: NodeJS.Timeout | undefined;
  const wait = (): void => {
    const intervalMs = togetherMs(heartbeatMsOf(loopCounters, thread), Date.now());
    const dueAt = performance.now() + intervalMs;
    timer = setTimeout(() => {
      Atomics.add(counters, index, 1);
      delays.record(Math.max(1, Math.round((performance.now() - dueAt) * 1000)));
      wait();
    }, intervalMs).unref();
  };
  wait();
  signal.addEventListener('abort', () => clearTimeout(timer), { once: true });
  return () => ({
    loopDelayP99Ms: delays.percentile(99) / 1000,
    heapBytes: getHeapStatistics().total_heap_size,
  });
};
