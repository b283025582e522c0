import { createContext, use, useSyncExternalStore } from 'react';

import { browserNow, toServerTime } from '#lib/view/client/server-clock.ts';

import { useInstant } from './instant.tsx';

let now = 0;
let timer: ReturnType<typeof setInterval> | null = null;
const listeners = new Set<() => void>();

const subscribe = (listener: () => void): (() => void) => {
  listeners.add(listener);
  now = browserNow();
  timer ??= setInterval(() => {
    now = browserNow();
    for (const each of listeners) each();
  }, 1000);
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0 || timer === null) return;
    clearInterval(timer);
    timer = null;
  };
};

/** The browser's clock, for the age of what it received. Updated every second; 0 during server rendering. */
export const useBrowserClock = (): number =>
  useSyncExternalStore(
    subscribe,
    () => now,
    () => 0,
  );

/** A number that follows from `useClock`. The component renders again only when that number changes. */
export const useClockValue = (valueAt: (now: number) => number): number =>
  useSyncExternalStore(
    subscribe,
    () => valueAt(now === 0 ? 0 : toServerTime(now)),
    () => valueAt(0),
  );

/** The server's clock, updated every second; 0 during server rendering. */
export const useClock = (): number => useClockValue((at) => at);

const StoppedContext = createContext<number | null>(null);
/** When the live connection was lost. Ages on the page stop counting at that time. */
export const StoppedProvider = StoppedContext.Provider;
export const useStoppedAt = (): number | null => use(StoppedContext);

/** The time that ages refer to and charts end at: the page's time, or the server's present; 0 on the server. */
export const useNow = (): number => {
  const clock = useClock();
  const { at } = useInstant();
  const stoppedAt = useStoppedAt();
  return clock === 0 ? clock : (at?.getTime() ?? stoppedAt ?? clock);
};
