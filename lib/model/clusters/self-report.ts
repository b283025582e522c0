import type { Ms } from '../time.ts';

/** A process's report about itself and its machine, apart from its role in the group. Null: not reported. */
export interface SelfReport {
  /** Monotonic time of the monitor. */
  readonly at: Ms;
  /** Uptime of its machine. Resets on a reboot, but not when the clock is set. */
  readonly machineUptimeMs: Ms | null;
  /** The longest pause of the process within the last minute, by its own timers. */
  readonly longestPauseMs: Ms | null;
}
