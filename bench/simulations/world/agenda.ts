import { setImmediate } from 'node:timers/promises';

import type { Ms } from '#lib/model/time.ts';

type Work = () => void;

/**
 * Virtual time: pending work by the millisecond at which it is due. Work due at the same time runs in the order in
 * which it was scheduled.
 */
export class Agenda {
  now: Ms = 0;
  readonly #slots = new Map<Ms, Work[]>();

  after(ms: Ms, work: Work): void {
    const slot = this.now + Math.max(0, Math.ceil(ms));
    const works = this.#slots.get(slot);
    if (works === undefined) this.#slots.set(slot, [work]);
    else works.push(work);
  }

  /** Repeats until the simulation ends. */
  every(ms: Ms, work: Work): void {
    const run = (): void => {
      work();
      this.after(ms, run);
    };
    this.after(ms, run);
  }

  /** Promises and streams go on after each millisecond that has work. */
  async runUntil(end: Ms): Promise<void> {
    for (; this.now < end; this.now += 1)
      for (let works; (works = this.#slots.get(this.now)) !== undefined; await setImmediate()) {
        this.#slots.delete(this.now);
        for (const work of works) work();
      }
  }
}
