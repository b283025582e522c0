import { IDLE_MS, TICK_MS } from '#lib/detection/self-monitoring.ts';
import { setIdle } from '#lib/runtime/loop-heartbeat.ts';

/**
 * The timer of thread `watch`. While there is nothing to monitor, all threads sleep longer.
 * @param tick gets whether it was due after `IDLE_MS`
 */
export const createTicks = (loopCounters: SharedArrayBuffer, tick: (wasIdle: boolean) => void) => {
  /** Null: stopped. */
  let isIdle: boolean | null = null;
  let timer: NodeJS.Timeout | undefined;
  const change = (next: boolean | null): void => {
    isIdle = next;
    clearInterval(timer);
    setIdle(loopCounters, next === true);
    if (next !== null) timer = setInterval(() => tick(next), next ? IDLE_MS : TICK_MS);
  };
  return {
    start: (): void => change(false),
    stop: (): void => change(null),
    /** Call it at the end of each tick. */
    follow: (isEmpty: boolean): void => {
      if (isIdle !== null && isEmpty !== isIdle) change(isEmpty);
    },
    /** Acts on a change at once instead of at the next idle tick. */
    wake: (): void => {
      if (isIdle === true) tick(true);
    },
  };
};
