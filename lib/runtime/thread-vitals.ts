import type { Ms } from '#lib/model/time.ts';

import type { HostedThread } from './host.ts';
import type { ThreadVitals } from './loop-heartbeat.ts';

const VITALS_MS: Ms = 10_000;

/**
 * Asks all threads for their vitals until the signal aborts.
 * @param own those of the main thread
 * @param threads the running ones, which may become more
 * @returns the latest of each thread
 */
export const followVitals = (
  own: () => ThreadVitals,
  threads: ReadonlyMap<string, HostedThread>,
  signal: AbortSignal,
): ReadonlyMap<string, ThreadVitals> => {
  const vitals = new Map<string, ThreadVitals>();
  const measure = (): void => {
    vitals.set('main', own());
    for (const [name, thread] of threads)
      void thread
        .remote()
        .vitals()
        .then(
          (now) => vitals.set(name, now),
          () => undefined, // the thread may be restarting
        );
  };
  const timer = setInterval(measure, VITALS_MS);
  timer.unref();
  signal.addEventListener('abort', () => clearInterval(timer), { once: true });
  return vitals;
};
