import type { Ms } from './time.ts';

/** A time as a wall clock in some time zone shows it. */
export interface LocalTime {
  readonly minute: number;
  readonly weekday: number;
  readonly day: number;
  readonly month: number;
  readonly year: number;
}

const formats = new Map<string, Intl.DateTimeFormat>();

const formatOf = (timeZone: string): Intl.DateTimeFormat => {
  const known = formats.get(timeZone);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat('en-US', {
    timeZone,
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
  });
  formats.set(timeZone, format);
  return format;
};

/** Reads the wall clock of a time zone. */
export const localTime = (at: Ms, timeZone: string): LocalTime => {
  const parts = new Map(
    formatOf(timeZone)
      .formatToParts(at)
      .map(({ type, value }) => [type, Number(value)]),
  );
  const part = (type: Intl.DateTimeFormatPartTypes): number => parts.get(type) ?? 0;
  const [year, month, day] = [part('year'), part('month'), part('day')];
  const weekday = new Date(Date.UTC(year, month - 1, day)).getUTCDay();
  return { minute: part('hour') * 60 + part('minute'), weekday, day, month, year };
};

/** How far the wall clock of a time zone is ahead of UTC at a time. */
export const utcOffsetMinutes = (at: Ms, timeZone: string): number => {
  const { year, month, day, minute } = localTime(at, timeZone);
  return Date.UTC(year, month - 1, day) / 60_000 + minute - Math.floor(at / 60_000);
};

/** Whether a name is that of a time zone. */
export const isTimeZone = (name: string): boolean => {
  try {
    return new Intl.DateTimeFormat('en', { timeZone: name }).resolvedOptions().timeZone !== '';
  } catch {
    return false;
  }
};
