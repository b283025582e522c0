import { setImmediate as nextTurn } from 'node:timers/promises';

import { mapping } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

const TURN_MS: Ms = 10;

/**
 * Runs a long task of a request, and lets other requests be served in between. Unlike with a `Scheduler`, it keeps the context of its
 * request, and a short one doesn't wait at all. It must not yield promises.
 */
export const runInTurns = async <T>(work: Task<T>, mono = (): Ms => performance.now()): Promise<T> => {
  for (let until = mono() + TURN_MS; ;) {
    const { done, value } = work.next();
    if (done === true) return value;
    if (mono() < until) continue;
    await nextTurn();
    until = mono() + TURN_MS;
  }
};

/** Like `map`, for a list that may have thousands of items. */
export const mapInTurns = <T, U>(items: Iterable<T>, map: (item: T) => U): Promise<U[]> =>
  runInTurns(mapping(items, map));
