import { isTimeZone } from '#lib/model/local-time.ts';

/** Sunday is 0. */
const DAYS = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat'];
/** In the order in which they are written. */
export const WEEK: readonly number[] = [1, 2, 3, 4, 5, 6, 0];

/** Hours that repeat every week. If they don't end after they start, they end on the next day. */
export interface Hours {
  /** The days on which they start. */
  readonly days: readonly number[];
  /** As in `09:00`. */
  readonly from: string;
  readonly to: string;
  readonly timeZone: string;
}

const HOURS =
  /^([a-z,\s-]+?)\s+([01]?\d|2[0-3]):([0-5]\d)\s*-\s*([01]?\d|2[0-3]|24(?=:00)):([0-5]\d)\s+(\S+)$/i;
const MAX_LENGTH = 200;

const daysIn = (range: string): number[] => {
  const [first = -1, last = first, ...others] = range
    .split('-')
    .map((name) => DAYS.findIndex((day) => day.toLowerCase() === name.trim().toLowerCase()));
  if (first === -1 || last === -1 || others.length > 0) return [];
  return Array.from({ length: ((last - first + 7) % 7) + 1 }, (_, i) => (first + i) % 7);
};

/** Reads a text such as `Mon-Fri 09:00-17:00 Europe/Berlin` or `Sat,Sun 22:00-06:00 UTC`; null: it is none. */
export const parseHours = (text: string): Hours | null => {
  const parts = text.length > MAX_LENGTH ? null : HOURS.exec(text.trim().replaceAll('\u2013', '-'));
  const [, days = '', fromHour = '', fromMinute, toHour = '', toMinute, timeZone = ''] = parts ?? [];
  const ranges = days.split(',').map(daysIn);
  if (ranges.some(({ length }) => length === 0) || !isTimeZone(timeZone)) return null;
  return {
    days: WEEK.filter((day) => ranges.flat().includes(day)),
    from: `${fromHour.padStart(2, '0')}:${fromMinute}`,
    to: `${toHour.replace('24', '0').padStart(2, '0')}:${toMinute}`,
    timeZone,
  };
};

/** Days as ranges of names: `[['Mon', 'Fri'], ['Sun']]`. */
export const dayRanges = (days: readonly number[], nameOf: (day: number) => string): string[][] =>
  WEEK.flatMap((day, i) => {
    if (!days.includes(day) || days.includes(WEEK[i - 1] ?? -1)) return [];
    const end = WEEK.findIndex((_, j) => j >= i && !days.includes(WEEK[j + 1] ?? -1));
    return [[...new Set([day, WEEK[end] ?? day])].map(nameOf)];
  });

/** The text that `parseHours` reads. */
export const formatHours = ({ days, from, to, timeZone }: Hours): string =>
  `${dayRanges(days, (day) => DAYS[day] ?? '')
    .map((range) => range.join('-'))
    .join(',')} ${from}-${to} ${timeZone.trim()}`;
