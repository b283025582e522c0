import 'server-only';

import type { Ms } from '#lib/model/time.ts';

import { Problem } from './problem.ts';

const PROMPT_MS = 1000;

/** Waits for a result for some time, then returns or throws what `late` does. */
export const within = async <T>(ms: Ms, result: Promise<T>, late: () => T): Promise<T> => {
  const elapsed = Promise.withResolvers<void>();
  const timer = setTimeout(elapsed.resolve, ms);
  try {
    return await Promise.race([result, elapsed.promise.then(late)]);
  } finally {
    clearTimeout(timer);
  }
};

/**
 * Waits up to a second for a detail that another thread adds to a live answer, so that a busy thread doesn't
 * delay the state of the clusters.
 *
 * @returns the detail, or `fallback` if the thread fails or takes longer
 */
export const promptOr = <T>(detail: Promise<T>, fallback: T): Promise<T> =>
  within(
    PROMPT_MS,
    detail.catch(() => fallback),
    () => fallback,
  );

const READ_MS = 8000;

/** A read of the past can wait long for busy threads. Clients get an error in time, and may try again. */
export const inTime = <T>(read: Promise<T>): Promise<T> =>
  within(READ_MS, read, () => {
    throw new Problem('unavailable', 'Quorate is busy; try again in a moment');
  });
