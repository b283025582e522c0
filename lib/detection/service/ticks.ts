import { IDLE_MS, TICK_MS } from '#lib/detection/self-monitoring.ts';
import type { Ms } from '#lib/model/time.ts';
import { setIdle } from '#lib/runtime/loop-heartbeat.ts';

/** How much there is to monitor. */
export type Load = 'none' | 'usual' | 'large';

/** Smaller batches of probes are still in the processor's cache when their responses arrive. */
const BATCH_MS = 10;

/**
 * The timers of thread `watch`. While there is nothing to monitor, all threads sleep longer.
 * @param tick gets whether it was due after `IDLE_MS`
 * @param probe sends the probes that are due, between the ticks of a large fleet
 */
export const createTicks = (
  loopCounters: SharedArrayBuffer,
  tick: (wasIdle: boolean) => void,
  probe: () => void,
) => {
  /** Null: stopped. */
  let load: Load | null = null;
  let timers: NodeJS.Timeout[] = [];
  const change = (next: Load | null): void => {
    load = next;
    for (const timer of timers) clearInterval(timer);
    setIdle(loopCounters, load === 'none');
    const tickMs: Ms = load === 'none' ? IDLE_MS : TICK_MS;
    timers = load === null ? [] : [setInterval(() => tick(load === 'none'), tickMs)];
    if (load === 'large') timers.push(setInterval(probe, BATCH_MS));
  };
  return {
    start: (): void => change('usual'),
    stop: (): void => change(null),
    /** Call it at the end of each tick. */
    follow: (next: Load): void => {
      if (load !== null && next !== load) change(next);
    },
    /** Acts on a change at once instead of at the next idle tick. */
    wake: (): void => {
      if (load === 'none') tick(true);
    },
  };
};
