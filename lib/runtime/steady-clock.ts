import type { Clock, Ms } from '#lib/model/time.ts';

/**
 * The clock of the threads that detect failures and raise alerts. It never goes back and makes no large jump, so their
 * code needn't expect either. After a step of the system clock, it goes on as before until they are started again.
 */

/** A larger change of the system clock is a step. Smaller ones are frequent on some virtual machines. */
export const STEP_MS: Ms = 10_000;
/** After a small change backwards, the clock runs at this rate until the system clock has caught up. */
const SLOW_RATE = 0.95;

/** The places in the shared memory. */
const EARLIEST = 0;
const STEP = 1;

/** The memory through which the clocks of all threads agree. */
export const createClockMemory = (): Float64Array =>
  new Float64Array(new SharedArrayBuffer(2 * Float64Array.BYTES_PER_ELEMENT)).fill(-Infinity, EARLIEST, STEP);

/** The step that a clock has found and not followed; negative: back; 0: none. */
export const pendingStep = (memory: Float64Array): Ms => memory[STEP] ?? 0;

/** Lets the clocks that are created from now on begin at the system's time. No other may be in use. */
export const acceptStep = (memory: Float64Array): void => {
  memory[EARLIEST] = -Infinity;
  memory[STEP] = 0;
};

/** @param system its monotonic clock must be the same in all threads that share the memory */
export const createSteadyClock = (system: Clock, memory: Float64Array): Clock => {
  /** The wall clock minus the monotonic one; null before the first reading. */
  let offset: Ms | null = null;
  let hasStepped = false;
  return {
    mono: () => system.mono(),
    wall: () => {
      const wall = system.wall();
      const mono = system.mono();
      const stepMs = offset === null ? 0 : wall - (mono + offset);
      if (offset !== null && Math.abs(stepMs) > STEP_MS) {
        hasStepped = true;
        memory[STEP] = stepMs;
        return Math.floor(mono + offset);
      }
      if (hasStepped) memory[STEP] = 0; // the system clock was set again before anybody acted
      hasStepped = false;
      const earliest = (memory[EARLIEST] ?? -Infinity) + SLOW_RATE * mono;
      if (wall > earliest) memory[EARLIEST] = wall - SLOW_RATE * mono;
      const now = Math.max(wall, earliest);
      offset = now - mono;
      return Math.floor(now);
    },
  };
};
