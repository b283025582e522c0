import { setTimeout as sleep } from 'node:timers/promises';

import { MAX_TIMER_MS, timerMs } from '#lib/model/time.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

/** Looking up the global, or in the build an import from Node.js, takes as long as reading the clock. */
const { performance } = globalThis;

/** The machine's real clocks. */
export const systemClock: Clock = { wall: () => Date.now(), mono: () => performance.now() };

const SECOND_MS = 1000;

/** Moves the end of a pause of a second or more to a whole second, so that all loops wake their threads together. */
export const togetherMs = (ms: Ms, wall: Ms): Ms =>
  ms < SECOND_MS ? ms : Math.round((wall + ms) / SECOND_MS) * SECOND_MS - wall;

/** The latest pause of each signal that ends at a whole second. Loops that continue at the same time share its timer. */
const latest = new WeakMap<AbortSignal, { readonly until: Ms; readonly ended: Promise<void> }>();

/** Resolves after about this time, or as soon as the signal aborts. */
export const pause = (ms: Ms, signal: AbortSignal): Promise<void> => {
  if (ms > MAX_TIMER_MS)
    return pause(MAX_TIMER_MS, signal).then(() =>
      signal.aborted ? undefined : pause(ms - MAX_TIMER_MS, signal),
    );
  const wall = Date.now();
  const until = wall + togetherMs(ms, wall);
  const known = latest.get(signal);
  if (ms >= SECOND_MS && known?.until === until) return known.ended;
  const ended: Promise<void> = sleep(until - wall, undefined, { signal })
    .catch(() => undefined)
    // The clock may be set back to this second.
    .finally(() => latest.get(signal)?.ended === ended && latest.delete(signal));
  if (ms >= SECOND_MS) latest.set(signal, { until, ended });
  return ended;
};

/** Does some work after a delay of any length, unless the signal aborts. It doesn't keep the process alive. */
export const runAfter = (ms: Ms, work: () => void, signal: AbortSignal): void => {
  if (signal.aborted) return;
  const cancel = (): void => clearTimeout(timer);
  const timer = setTimeout(() => {
    signal.removeEventListener('abort', cancel);
    if (ms > MAX_TIMER_MS) runAfter(ms - MAX_TIMER_MS, work, signal);
    else work();
  }, timerMs(ms)).unref();
  signal.addEventListener('abort', cancel, { once: true });
};

const NEVER_NOTIFIED = new Int32Array(new SharedArrayBuffer(Int32Array.BYTES_PER_ELEMENT));

/** Blocks the calling thread. Unlike a timer, it can take less than a millisecond, and I/O doesn't end it. */
export const sleepSync = (ms: Ms): void => void Atomics.wait(NEVER_NOTIFIED, 0, 0, ms);

/** Does some work again and again until the signal aborts, with a pause after each time. */
export const repeat = async (
  pauseMs: Ms,
  signal: AbortSignal,
  work: () => Promise<unknown>,
): Promise<void> => {
  while (!signal.aborted) {
    await work();
    await pause(pauseMs, signal);
  }
};

/** The CPU time that the calling thread has used. */
export const threadCpuMs = (): Ms => {
  const { user, system } = process.threadCpuUsage();
  return (user + system) / 1000;
};
