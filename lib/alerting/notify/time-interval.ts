import type { LocalTime } from '#lib/model/local-time.ts';
import { localTime } from '#lib/model/local-time.ts';
import type { Ms } from '#lib/model/time.ts';

/** Both ends count. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/**
 * Times in which all of its parts hold. An empty list holds always (Alertmanager documentation, "Configuration",
 * `<time_interval>`).
 */
export interface TimeInterval {
  /** What routes call it. Several intervals can share a name. */
  readonly name?: string;
  /** Minutes of the day; the last one doesn't count. */
  readonly times: readonly Range[];
  /** Sunday is 0. */
  readonly weekdays: readonly Range[];
  /** Negative days count from the end of the month: -1 is its last day. */
  readonly daysOfMonth: readonly Range[];
  readonly months: readonly Range[];
  readonly years: readonly Range[];
  /** An IANA time zone. */
  readonly timeZone: string;
}

type LocalDate = Pick<LocalTime, 'year' | 'month' | 'day' | 'weekday'>;

const isIn = (ranges: readonly Range[], value: number): boolean =>
  ranges.length === 0 || ranges.some(({ from, to }) => value >= from && value <= to);

const isDayIn = (ranges: readonly Range[], { day, month, year }: LocalDate): boolean => {
  const days = new Date(Date.UTC(year, month, 0)).getUTCDate();
  const dayOf = (value: number): number => (value < 0 ? days + value + 1 : value);
  return isIn(
    ranges.map(({ from, to }) => ({ from: dayOf(from), to: dayOf(to) })),
    day,
  );
};

/** Whether an interval includes a date, at whatever times. */
export const isOnDate = (
  { weekdays, daysOfMonth, months, years }: Omit<TimeInterval, 'times' | 'timeZone'>,
  date: LocalDate,
): boolean =>
  isIn(years, date.year) &&
  isIn(months, date.month) &&
  isIn(weekdays, date.weekday) &&
  isDayIn(daysOfMonth, date);

/** Whether a time is in at least one of the intervals. */
export const isWithin = (intervals: readonly TimeInterval[], at: Ms): boolean =>
  intervals.some((interval) => {
    const local = localTime(at, interval.timeZone);
    const times = interval.times.map(({ from, to }) => ({ from, to: to - 1 }));
    return isIn(times, local.minute) && isOnDate(interval, local);
  });
