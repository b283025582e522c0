import type { Ms } from '#lib/model/time.ts';
import type { Watchdog, WatchdogState } from '#lib/model/alerts/watchdog.ts';

import { dueAfter } from './schedule.ts';

/** What the pings of a watchdog say about its job. */

/** What a job reports. A number is its exit code. */
export type Signal = 'start' | 'success' | 'fail' | number;

/** A time in which Quorate couldn't receive pings: it was stopped, stalled or had no network. */
export interface Outage {
  readonly from: Ms;
  readonly to: Ms;
}

/** What is known of the pings of a watchdog. It is stored, so that it survives restarts. */
export interface PingRecord {
  /** The id of the watchdog. */
  readonly id: string;
  /** The schedule that `since` belongs to, and whether it was paused. */
  readonly settings: string;
  /** When the watchdog was created, resumed or got another schedule. */
  readonly since: Ms;
  /** The last ping that ended a run. */
  readonly last: { readonly at: Ms; readonly isOk: boolean; readonly exitCode: number | null } | null;
  /** The first start since then. */
  readonly startedAt: Ms | null;
  /** The latest outage since then in which a ping may have been lost. */
  readonly outage: (Outage & { readonly dueAt: Ms; readonly graceUntil: Ms }) | null;
  /** When the next ping is due. */
  readonly dueAt: Ms;
}

/** The record for the current settings of a watchdog. A new schedule counts from now, and so does the end of a pause. */
export const armed = (id: string, watchdog: Watchdog, before: PingRecord | undefined, at: Ms): PingRecord => {
  const settings = JSON.stringify([watchdog.schedule, watchdog.isPaused]);
  if (before?.settings === settings) return before;
  const dueAt = dueAfter(watchdog.schedule, at);
  return { id, settings, since: at, last: before?.last ?? null, startedAt: null, outage: null, dueAt };
};

/** The record after a ping. */
export const pinged = ({ schedule }: Watchdog, record: PingRecord, signal: Signal, at: Ms): PingRecord => {
  if (signal === 'start') return { ...record, startedAt: record.startedAt ?? at };
  const exitCode = typeof signal === 'number' ? signal : null;
  const last = { at, isOk: signal === 'success' || signal === 0, exitCode };
  const since = Math.min(record.since, at); // the clock may have been set back
  return { ...record, since, last, startedAt: null, outage: null, dueAt: dueAfter(schedule, at) };
};

/** After this time, the ping is missed. */
export const deadlineOf = ({ graceMs }: Watchdog, { dueAt, startedAt }: PingRecord): Ms =>
  Math.min(dueAt, startedAt ?? dueAt) + graceMs;

/**
 * The record after an outage. If the ping may have come during it, the grace time starts again at its end, and only the
 * ping after that can be missed. A ping that was missed before the outage stays missed.
 */
export const afterOutage = (watchdog: Watchdog, record: PingRecord, { from, to }: Outage): PingRecord => {
  const { schedule, graceMs } = watchdog;
  const { dueAt, startedAt, outage: earlier } = record;
  const deadline = deadlineOf(watchdog, record);
  // After a run that took long, the next one ends less than a period later.
  const earliest =
    startedAt ?? ('periodMs' in schedule ? dueAt - Math.min(graceMs, schedule.periodMs / 2) : dueAt);
  if (watchdog.isPaused || deadline < from || to < Math.min(earliest, dueAt)) return record;
  // Repeated restarts must not postpone the alert forever.
  const graceUntil = earlier?.graceUntil ?? Math.max(deadline, to + graceMs);
  return {
    ...record,
    startedAt: null,
    outage: { from, to, dueAt: earlier?.dueAt ?? Math.min(dueAt, startedAt ?? dueAt), graceUntil },
    dueAt: dueAfter(schedule, to),
  };
};

/** The record after the clock was set back to a time, so that the next ping isn't expected too late. */
export const afterSetBack = ({ schedule }: Watchdog, record: PingRecord, at: Ms): PingRecord => ({
  ...record,
  startedAt: record.startedAt === null ? null : Math.min(record.startedAt, at),
  dueAt: Math.min(record.dueAt, dueAfter(schedule, at)),
});

/** The state of a watchdog, if Quorate has been listening until this time. */
export const stateOf = (watchdog: Watchdog, record: PingRecord, at: Ms): WatchdogState => {
  const { since, startedAt, outage, dueAt } = record;
  const last = record.last !== null && record.last.at >= since ? record.last : null;
  if (watchdog.isPaused) return 'paused';
  if (last?.isOk === false) return 'failed';
  if (at > deadlineOf(watchdog, record)) return 'missed';
  if (outage !== null && at > outage.graceUntil) return 'unconfirmed';
  if (startedAt !== null) return 'running';
  if (outage !== null && at >= outage.dueAt) return 'unknown';
  if (at >= dueAt) return 'late';
  return last === null ? 'new' : 'up';
};
