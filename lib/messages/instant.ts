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

const formatOf = (lang: Lang, date: keyof typeof DATES): Intl.DateTimeFormat => {
  const key = `${lang} ${date}`;
  const known = formats.get(key);
  if (known !== undefined) return known;
  const format = new Intl.DateTimeFormat(localeOf(lang), {
    hour: '2-digit',
    minute: '2-digit',
    second: '2-digit',
    hourCycle: 'h23',
    ...DATES[date],
  });
  formats.set(key, format);
  return format;
};

const dateFor = (at: Date, today: Date): keyof typeof DATES => {
  if (at.toDateString() === today.toDateString()) return 'none';
  if (Math.abs(at.getTime() - today.getTime()) < 6 * DAY_MS) return 'weekday';
  return at.getFullYear() === today.getFullYear() ? 'month' : 'year';
};

/**
 * `14:32:07` in the time zone of the process or browser, with as much of the date as isn't obvious `today`.
 * @param today absent: no day is shown
 */
export const writeInstant = (at: Date, lang: Lang, today = at): string =>
  formatOf(lang, dateFor(at, today)).format(at);
