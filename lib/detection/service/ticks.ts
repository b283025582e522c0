import { IDLE_MS } from '#lib/model/loop-intervals.ts';
import type { Ms } from '#lib/model/time.ts';
import { setIdle } from '#lib/runtime/loop-heartbeat.ts';
import { SLOT_MS } from '#lib/runtime/wheel.ts';

import { TICK_MS } from '../self/self-monitoring.ts';

/**
 * The timer of thread `watch`. While there is nothing to monitor, all threads sleep longer.
 *
 * Ticks don't drift, and fall in the middle of the wheel's slots. Otherwise, some probes would come a tick later than
 * the one before, and their nodes would look late.
 * @param tick gets whether it was due after `IDLE_MS`
 */
export const createTicks = (
  loopCounters: SharedArrayBuffer,
  mono: () => Ms,
  tick: (wasIdle: boolean) => void,
) => {
  /** Null: stopped. */
  let isIdle: boolean | null = null;
  let timer: NodeJS.Timeout | undefined;
  let dueAt: Ms = 0;
  const schedule = (idle: boolean): void => {
    const [now, periodMs] = [mono(), idle ? IDLE_MS : TICK_MS];
    dueAt += periodMs * (1 + Math.max(0, Math.floor((now - dueAt) / periodMs)));
    timer = setTimeout(
      () => {
        schedule(idle);
        tick(idle);
      },
      Math.round(dueAt - now),
    );
  };
  const change = (next: boolean | null): void => {
    isIdle = next;
    clearTimeout(timer);
    setIdle(loopCounters, next === true);
    dueAt = (Math.floor(mono() / SLOT_MS) - 0.5) * SLOT_MS;
    if (next !== null) schedule(next);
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
