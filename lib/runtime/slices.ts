import type { Ms } from '#lib/model/time.ts';

/** Does one small part of some work. @returns whether more is left */
export type Step = () => boolean;

const SLICE_MS: Ms = 5;

/**
 * Runs work that can wait in short slices, so that the thread's timers and sockets aren't kept waiting on a slow machine.
 * @param afterReads continues some work when the responses that have arrived are read
 * @returns a function that replaces the work. It does the first slice at once, finishes each piece of work before the
 * next, and abandons what is left at the monotonic time `until`.
 */
export const createSlices = (mono: () => Ms, afterReads: (work: () => void) => void) => {
  let left: readonly Step[] = [];
  let deadline: Ms = 0;
  let isQueued = false;
  const slice = (): void => {
    const end = Math.min(deadline, mono() + SLICE_MS);
    while (left.length > 0 && mono() < end) if (left[0]?.() !== true) left = left.slice(1);
    if (left.length === 0 || mono() >= deadline || isQueued) return;
    isQueued = true;
    afterReads(() => {
      isQueued = false;
      slice();
    });
  };
  return (steps: readonly Step[], until: Ms): void => {
    left = steps;
    deadline = until;
    slice();
  };
};
