import { AsyncLocalStorage } from 'node:async_hooks';
import { syncBuiltinESMExports } from 'node:module';
import promises from 'node:timers/promises';

import type { Agenda } from './agenda.ts';

/** Runs work in the simulated process that has started a timer or opened a socket. That may be frozen or gone by now. */
export const owner = new AsyncLocalStorage<(work: () => void) => void>({
  defaultValue: (work: () => void) => work(),
});

/** What the product and its libraries use of a timer. */
class Timer {
  #starts = 0;
  readonly refresh: () => this;

  constructor(agenda: Agenda, ms: number, work: () => void) {
    const run = owner.getStore();
    this.refresh = () => {
      const start = (this.#starts += 1);
      agenda.after(ms, () => run?.(() => start === this.#starts && work()));
      return this;
    };
    this.refresh();
  }

  close(): void {
    this.#starts += 1;
  }

  unref(): this {
    return this;
  }
}

/** Runs the timers of this thread in virtual time, until the result is disposed of. */
export const useVirtualTimers = (agenda: Agenda): Disposable => {
  const real = { setTimeout, clearTimeout, setImmediate, clearImmediate };
  const sleep = promises.setTimeout;
  const set = (work: (...values: unknown[]) => void, ms = 0, ...values: unknown[]): Timer =>
    new Timer(agenda, ms, () => work(...values));
  const clear = (timer?: Timer): void => timer?.close();
  Object.assign(globalThis, {
    setTimeout: set,
    setImmediate: (work: () => void, ...values: unknown[]) => set(work, 0, ...values),
    clearTimeout: clear,
    clearImmediate: clear,
  });
  Object.assign(promises, {
    setTimeout: (ms: number, value: unknown) => new Promise((done) => set(done, ms, value)),
  });
  syncBuiltinESMExports();
  return {
    [Symbol.dispose]: () => {
      Object.assign(globalThis, real);
      Object.assign(promises, { setTimeout: sleep });
      syncBuiltinESMExports();
    },
  };
};
