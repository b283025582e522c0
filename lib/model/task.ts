/** Work for cooperative scheduling: it may be paused at each `yield` and continued later. */
export type Task<T> = Generator<unknown, T, void>;

/** Runs a task to completion without pausing. */
export const runSync = <T>(work: Task<T>): T => {
  for (;;) {
    const { done, value } = work.next();
    if (done === true) return value;
  }
};

/** Pauses a task until a promise settles. Only a scheduler can run such a task. */
export function* waitFor<T>(promise: Promise<T>): Task<T> {
  const outcomes: PromiseSettledResult<T>[] = [];
  yield Promise.allSettled([promise]).then((settled) => outcomes.push(...settled));
  const [outcome] = outcomes;
  if (outcome === undefined) throw new Error('a task was continued while it waited');
  if (outcome.status === 'rejected') throw outcome.reason;
  return outcome.value;
}

/** A task that is already complete. */
export function* done<T>(value: T): Task<T> {
  yield* [];
  return value;
}

/** Like `map`, as a task that may be paused after each item. */
export function* mapping<T, U>(items: Iterable<T>, map: (item: T) => U): Task<U[]> {
  const results: U[] = [];
  for (const item of items) {
    results.push(map(item));
    yield;
  }
  return results;
}
