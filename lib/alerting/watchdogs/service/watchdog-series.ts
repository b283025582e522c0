import { TooManySeries } from '#lib/metrics/tsdb/appender.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import { WATCHDOG_STATES } from '#lib/model/alerts/watchdog.ts';
import type { Watchdog, WatchdogState } from '#lib/model/alerts/watchdog.ts';

import type { PingRecord } from '../pings.ts';

interface Judged {
  readonly id: string;
  readonly watchdog: Watchdog;
  readonly state: WatchdogState;
  readonly record: PingRecord;
}

/** Well within the five minutes that queries look back. */
const REPEAT_MS = 60_000;

const samplesOf = ({ watchdog, state, record }: Judged): { labels: Labels; value: number }[] => {
  const own = { ...watchdog.labels, watchdog: watchdog.name };
  const last = { __name__: 'quorate_watchdog_last_ping_timestamp_seconds', ...own };
  return [
    ...WATCHDOG_STATES.map((each) => ({
      labels: { __name__: 'quorate_watchdog_state', ...own, state: each },
      value: Number(each === state),
    })),
    ...(record.last === null ? [] : [{ labels: last, value: record.last.at / 1000 }]),
  ];
};

/**
 * Writes the series that the built-in rules for watchdogs read: when a state changes, and once a minute.
 * @returns a function that takes all watchdogs, and ends the series of all others
 */
export const createWatchdogSeries = (appender: Appender) => {
  const written = new Map<string, Judged & { readonly at: Ms }>();
  let latest: Ms = 0;
  return (all: readonly Judged[], now: Ms): void => {
    const due = all.filter(({ id, watchdog, state }) => {
      const before = written.get(id);
      return (
        before?.watchdog !== watchdog || before.state !== state || Math.abs(now - before.at) >= REPEAT_MS
      );
    });
    const ids = new Set(all.map(({ id }) => id));
    const gone = [...written.keys()].filter((id) => !ids.has(id));
    // A series has one sample for each timestamp.
    if (due.length + gone.length === 0 || now === latest) return;
    const values = due.flatMap(samplesOf);
    const kept = new Set(values.map(({ labels }) => labelsKey(labels)));
    const stale = [...gone, ...due.map(({ id }) => id)]
      .flatMap((id) => written.get(id) ?? [])
      .flatMap(samplesOf)
      .flatMap(({ labels }) => (kept.has(labelsKey(labels)) ? [] : [labels]));
    try {
      appender.append({ at: now, values, stale });
    } catch (cause) {
      if (cause instanceof TooManySeries) return; // tried again at the next call
      throw cause;
    }
    latest = now;
    for (const id of gone) written.delete(id);
    for (const judged of due) written.set(judged.id, { ...judged, at: now });
  };
};
