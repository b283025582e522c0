import type { LocalTime } from '#lib/model/local-time.ts';
import { localTime } from '#lib/model/local-time.ts';
import { DAY_MS } from '#lib/model/time.ts';

import { localeOf } from './lang.ts';
import type { Lang } from './lang.ts';

const DATES = {
  none: {},
  weekday: { weekday: 'short', day: 'numeric' },
  month: { month: 'short', day: 'numeric' },
  year: { year: 'numeric', month: 'short', day: 'numeric' },
} as const;

/** Creating a format takes a hundred times longer than using it. */
const formats = new Map<string, Intl.DateTimeFormat>();

const formatOf = (
  lang: Lang,
  date: keyof typeof DATES,
  timeZone: string | undefined,
  namesZone: boolean,
): Intl.DateTimeFormat => {
  const key = `${lang} ${date} ${timeZone} ${namesZone}`;
  const known = formats.get(key);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat(localeOf(lang), {
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    timeZone,
    ...DATES[date],
    ...(namesZone && { timeZoneName: 'short' }),
  });
  formats.set(key, format);
  return format;
};

const dayOf = (at: Date, timeZone: string | undefined): Pick<LocalTime, 'year' | 'month' | 'day'> =>
  timeZone === undefined
    ? { year: at.getFullYear(), month: at.getMonth() + 1, day: at.getDate() }
    : localTime(at.getTime(), timeZone);

const dateFor = (at: Date, today: Date, timeZone: string | undefined): keyof typeof DATES => {
  if (at === today) return 'none';
  const [a, b] = [dayOf(at, timeZone), dayOf(today, timeZone)];
  if (a.year === b.year && a.month === b.month && a.day === b.day) return 'none';
  if (Math.abs(at.getTime() - today.getTime()) < 6 * DAY_MS) return 'weekday';
  return a.year === b.year ? 'month' : 'year';
};

/**
 * `14:32:07`, with as much of the date as isn't obvious `today`.
 * @param today absent: no day is shown
 * @param timeZone absent: that of the process or browser
 * @param namesZone whether the name of the zone follows
 */
export const writeInstant = (
  at: Date,
  lang: Lang,
  today = at,
  timeZone?: string,
  namesZone = false,
): string => formatOf(lang, dateFor(at, today, timeZone), timeZone, namesZone).format(at);
