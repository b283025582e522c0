import type { Worker } from 'node:worker_threads';

import type { Ms } from '#lib/model/time.ts';

export const HANG_CHECK_MS: Ms = 1000;
/** A thread that uses less CPU between two checks is blocked, and not just short of CPU. */
const BLOCKED_MS: Ms = 2;
/** How much longer a thread may take until its first heartbeat. */
const START_FACTOR = 10;

export interface HangWatchOptions {
  readonly worker: Pick<Worker, 'cpuUsage'>;
  /** Whether the thread's event loop has run since the last call. */
  readonly hasRun: () => boolean;
  readonly heartbeatMs: () => Ms;
  /** How long the thread may compute, or be blocked, without a turn of its event loop. */
  readonly limitMs: Ms;
  readonly onHung: () => void;
}

/**
 * Tells a hung thread from a slow one. Time is counted in checks, so a pause of the whole process counts as one. A thread
 * that computes is charged only the CPU time that it got.
 */
export const createHangWatch = ({ worker, hasRun, heartbeatMs, limitMs, onHung }: HangWatchOptions) => {
  let hasStarted = false;
  let stillMs = 0;
  let chargedMs = 0;
  let lastCpuMs: Ms | null = null;
  let isMeasuring = false;
  const overdueMs = (): Ms => Math.max(0, stillMs - heartbeatMs());
  return {
    /** For how long the heartbeat of a thread that has started is overdue, whatever the cause. */
    stalledMs: (): Ms => (hasStarted ? overdueMs() : 0),
    /** Call it every `HANG_CHECK_MS`. Never rejects. */
    check: async (): Promise<void> => {
      if (hasRun()) {
        hasStarted = true;
        stillMs = 0;
        chargedMs = 0;
        lastCpuMs = null;
        return;
      }
      stillMs += HANG_CHECK_MS;
      // A thread in a system call doesn't answer. It can't be ended there either, so that time isn't charged.
      if (isMeasuring || overdueMs() === 0) return;
      isMeasuring = true;
      const usage = await Promise.try(() => worker.cpuUsage()).catch(() => null); // it isn't running
      isMeasuring = false;
      if (usage === null) return;
      const cpuMs = (usage.user + usage.system) / 1000;
      const usedMs = cpuMs - (lastCpuMs ?? cpuMs);
      lastCpuMs = cpuMs;
      chargedMs += usedMs < BLOCKED_MS ? HANG_CHECK_MS : Math.min(usedMs, HANG_CHECK_MS);
      if (chargedMs >= limitMs * (hasStarted ? 1 : START_FACTOR)) onHung();
    },
  };
};
