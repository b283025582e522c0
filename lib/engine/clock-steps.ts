import type { Ms } from '#lib/model/time.ts';
import type { Trouble } from '#lib/model/trouble.ts';
import { acceptStep, pendingStep } from '#lib/runtime/steady-clock.ts';

/** A clock that is set again and again must not keep the threads from running. */
const MAX_RESTARTS = 5;
const WINDOW_MS: Ms = 600_000;

export interface ClockStepOptions {
  readonly memory: Float64Array;
  readonly mono: () => Ms;
  readonly troubles: () => readonly Pick<Trouble, 'kind'>[];
  /** Stops the threads that have a steady clock, calls `between`, and resolves when they run again. */
  readonly restart: (between: () => void) => Promise<void>;
  readonly onStep: (stepMs: Ms) => void;
}

/**
 * Makes a step of the system clock a stop and a start. Until then, detection and alerts go on by their former time.
 * @returns a check to call about once a second; it never rejects
 */
export const createClockSteps = ({ memory, mono, troubles, restart, onStep }: ClockStepOptions) => {
  let restarts: readonly Ms[] = [];
  let isPostponed = false;
  return async (): Promise<void> => {
    const stepMs = Math.round(pendingStep(memory));
    restarts = restarts.filter((at) => mono() - at < WINDOW_MS);
    // A stop would lose the changes that wait in memory.
    const isUnstored =
      stepMs !== 0 && troubles().some(({ kind }) => kind === 'disk-failing' || kind === 'database');
    const wasPostponed = isPostponed;
    isPostponed = stepMs !== 0 && (isUnstored || restarts.length >= MAX_RESTARTS);
    if (isPostponed && !wasPostponed)
      console.warn(
        `quorate: the system clock was set, but Quorate keeps its former time ${isUnstored ? 'until it can store again' : 'for some minutes, because that happens too often'}`,
      );
    if (stepMs === 0 || isPostponed) return;
    try {
      await restart(() => {
        restarts = [...restarts, mono()];
        acceptStep(memory);
      });
      onStep(stepMs);
    } catch {
      // A thread is starting anyway. The next check finds the step again.
    }
  };
};
