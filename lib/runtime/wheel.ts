import type { Ms } from '#lib/model/time.ts';

export const SLOT_MS = 10;
const SECOND_MS = 1000;
const SECOND_SLOTS = SECOND_MS / SLOT_MS;

/** The timers that are due at the same time. Those that were canceled or moved leave a gap. */
interface Slot {
  readonly timers: (Timer | null)[];
  count: number;
}

/** Work that a wheel can schedule again and again. It knows its own place there, so that nothing is looked up. */
export class Timer {
  readonly run: () => void;
  slot: Slot | null = null;
  index = 0;

  constructor(run: () => void) {
    this.run = run;
  }

  cancel(): void {
    const { slot } = this;
    if (slot === null) return;
    slot.timers[this.index] = null;
    slot.count -= 1;
    if (slot.count === 0) slot.timers.length = 0;
    this.slot = null;
  }
}

/** A timer wheel with slots of 10 ms on the monotonic clock: O(1) per timer, however many there are. */
export const createWheel = () => {
  const slots = new Map<number, Slot>();
  let next = Number.NEGATIVE_INFINITY;
  return {
    /** Schedules a timer, or moves it if it is already scheduled. */
    schedule: (atMono: Ms, timer: Timer): void => {
      timer.cancel();
      const number = Math.max(next, Math.ceil(atMono / SLOT_MS));
      let slot = slots.get(number);
      if (slot === undefined) slots.set(number, (slot = { timers: [], count: 0 }));
      timer.slot = slot;
      timer.index = slot.timers.push(timer) - 1;
      slot.count += 1;
    },
    /** When to look for timers that are due: when the next one is, but at the latest after a second. */
    nextAt: (nowMono: Ms): Ms => {
      const from = Math.max(next, Math.floor(nowMono / SLOT_MS));
      let number = from;
      while (number < from + SECOND_SLOTS && (slots.get(number)?.count ?? 0) === 0) number += 1;
      return number * SLOT_MS;
    },
    /** Removes and returns every timer that is due, earliest slot first. */
    due: (nowMono: Ms): Timer[] => {
      const last = Math.floor(nowMono / SLOT_MS);
      const found: Timer[] = [];
      const take = (number: number): void => {
        for (const timer of slots.get(number)?.timers ?? []) {
          if (timer === null) continue;
          timer.slot = null;
          found.push(timer);
        }
        slots.delete(number);
      };
      // After a long stall, searching the occupied slots is cheaper than stepping through empty ones.
      if (last - next > slots.size)
        for (const number of [...slots.keys()].filter((at) => at <= last).sort((a, b) => a - b)) take(number);
      else for (let number = next; number <= last; number += 1) take(number);
      next = Math.max(next, last + 1);
      return found;
    },
  };
};

export type Wheel = ReturnType<typeof createWheel>;

/**
 * Calls `turn` whenever a timer of a wheel is due, so that a thread with nothing to do sleeps.
 * @returns `wake` must be called after timers were scheduled outside of `turn`
 */
export const createWheelTimer = (
  { nextAt }: { readonly nextAt: (nowMono: Ms) => Ms },
  mono: () => Ms,
  turn: () => void,
) => {
  let timer: NodeJS.Timeout | undefined;
  let isRunning = false;
  const wake = (): void => {
    clearTimeout(timer);
    if (!isRunning) return;
    const now = mono();
    const next = (): void => {
      turn();
      wake();
    };
    const restMs = Math.max(0, nextAt(now) - now);
    // With nothing due for a second, the thread wakes together with its other loops.
    const isResting = restMs > SECOND_MS - SLOT_MS;
    timer = setTimeout(next, isResting ? SECOND_MS - (Date.now() % SECOND_MS) : restMs);
  };
  return {
    wake,
    start: (): void => {
      isRunning = true;
      wake();
    },
    stop: (): void => {
      isRunning = false;
      wake();
    },
  };
};
