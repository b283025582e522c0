import type { Path } from '#lib/config/access.ts';

import { isOnDate } from '../notify/time-interval.ts';
import type { TimeInterval } from '../notify/time-interval.ts';
import type { NotifyReading } from './notify-reading.ts';
import type { WrittenInterval } from './time-interval-keys.ts';

const DAY_MS = 86_400_000;
/** Within this many years of one century, every date falls on every day of the week. */
const CYCLE_YEARS = 28;
const ANY_DATE = { weekdays: [], daysOfMonth: [], months: [], years: [] };

type Dates = Pick<TimeInterval, keyof typeof ANY_DATE>;

/** Whether some date of the given year or a later one matches. */
const hasDate = (dates: Dates, firstYear: number): boolean =>
  (dates.years.length === 0 ? [{ from: firstYear, to: Infinity }] : dates.years).some(({ from, to }) => {
    const start = Math.max(from, firstYear);
    const end = Date.UTC(Math.min(to + 1, start + CYCLE_YEARS), 0);
    for (let at = Date.UTC(start, 0); at < end; at += DAY_MS) {
      const date = new Date(at);
      const [year, month, day] = [date.getUTCFullYear(), date.getUTCMonth() + 1, date.getUTCDate()];
      if (isOnDate(dates, { year, month, day, weekday: date.getUTCDay() })) return true;
    }
    return false;
  });

const EPOCH_YEAR = 1970;

const checkEntry = (interval: WrittenInterval, path: Path, { fault, warn }: NotifyReading): void => {
  for (const key of interval.emptyKeys ?? [])
    warn([...path, key], `an empty ${key} matches always here, but never in Alertmanager; remove it`);
  const dead = [...interval.daysOfMonth.entries()].filter(
    ([, days]) => !hasDate({ ...ANY_DATE, daysOfMonth: [days] }, EPOCH_YEAR),
  );
  for (const [i, { from, to }] of dead) {
    const remedy =
      from < 0
        ? `a range doesn’t go on into the next month, so write ['${from}:-1', '1:${to}']`
        : 'it ends before it begins';
    fault([...path, 'days_of_month', i], `days_of_month '${from}:${to}' never matches: ${remedy}`);
  }
  if (dead.length === 0 && !hasDate(interval, EPOCH_YEAR))
    fault(
      path,
      'this interval never matches: no date has all of its days_of_month, weekdays, months and years',
    );
};

/** Reports what can never match in a named time interval. Alertmanager and earlier releases load most of it silently. */
export const checkTimeInterval = (
  name: string,
  entries: readonly WrittenInterval[],
  path: Path,
  reading: NotifyReading,
): void => {
  entries.forEach((entry, i) => checkEntry(entry, [...path, 'time_intervals', i], reading));
  // The year may not have ended in the interval's time zone.
  const year = new Date(reading.now - DAY_MS).getUTCFullYear();
  if (entries.length === 0)
    reading.warn(path, `time interval ${name} never matches: it has no time_intervals`);
  else if (entries.some((each) => hasDate(each, EPOCH_YEAR)) && !entries.some((each) => hasDate(each, year)))
    reading.warn(path, `time interval ${name} no longer matches: all its years are over`);
};
