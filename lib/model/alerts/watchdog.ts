import type { Labels } from '../series/labels.ts';
import type { Ms } from '../time.ts';

/**
 * - `new`: no ping yet, and none is due
 * - `up`: the last ping was a success, and the next one isn't due
 * - `running`: the job has started
 * - `late`: a ping is due, and the grace time isn't over
 * - `missed`: no ping came within the grace time, although Quorate was listening
 * - `failed`: the job reported a failure
 * - `unknown`: a ping was due while Quorate couldn't receive it, so the grace time started again
 * - `unconfirmed`: that grace time is over, too
 */
export const WATCHDOG_STATES = [
  ...(['new', 'up', 'running', 'late', 'missed', 'failed'] as const),
  ...(['unknown', 'unconfirmed', 'paused'] as const),
] as const;
export type WatchdogState = (typeof WATCHDOG_STATES)[number];

/** When pings are due: some time after the previous one, or at the times of a cron expression. */
export type WatchdogSchedule =
  | { readonly periodMs: Ms }
  | { readonly cron: string; readonly timeZone: string };

/** A dead man's switch: it expects pings from a job, and raises an alert when they stop. */
export interface Watchdog {
  readonly name: string;
  readonly schedule: WatchdogSchedule;
  /** How late a ping may be, and how long a job may run after it reported its start. */
  readonly graceMs: Ms;
  /** Added to its series and alerts. */
  readonly labels: Labels;
  readonly isPaused: boolean;
}

/** A watchdog with the SHA-256 hash of the secret in its ping URL. */
export interface KeyedWatchdog extends Watchdog {
  readonly tokenHash: string;
}
