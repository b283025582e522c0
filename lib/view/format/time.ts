import { writeSpan } from '#lib/messages/duration.ts';
import { writeInstant } from '#lib/messages/instant.ts';
import { localeOf } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Ms } from '#lib/model/time.ts';

/** `14:32:07` in the user's time zone, with the day if it isn't the day of `now`. */
export const clockTime = (at: string | Ms, lang: Lang, now: Ms): string =>
  writeInstant(new Date(at), lang, new Date(now));

/** A time in the format of `<input type="datetime-local">`: to the second, in the user's time zone. */
export const localInput = (at: Date): string => {
  const two = (part: number): string => String(part).padStart(2, '0');
  return `${at.getFullYear()}-${two(at.getMonth() + 1)}-${two(at.getDate())}T${two(at.getHours())}:${two(at.getMinutes())}:${two(at.getSeconds())}`;
};

/** A duration without fractions of a second, so that it doesn't change more often than it is read. */
export const wholeSeconds = (ms: Ms): Ms => Math.max(0, Math.floor(ms / 1000) * 1000);

/** The time since a timestamp, in at most two units. */
export const sinceSpan = (iso: string, lang: Lang, now: Ms): string =>
  writeSpan(wholeSeconds(now - Date.parse(iso)), lang);

/** A duration, or `?` if it is unknown. */
export const spanOrUnknown = (ms: number | null, lang: Lang): string =>
  ms === null ? '?' : writeSpan(ms, lang);

const dayFormat = (daysApart: number): Intl.DateTimeFormatOptions => {
  if (daysApart < 2) return { weekday: 'short', day: 'numeric' };
  return daysApart < 60 ? { month: 'short', day: 'numeric' } : { year: 'numeric', month: 'short' };
};

/** A time axis label: with seconds if ticks are less than a minute apart, as a day if at least a day apart. */
export const axisTime = (at: number, stepMs: number, lang: Lang): string =>
  new Intl.DateTimeFormat(localeOf(lang), {
    ...(stepMs >= 86_400_000
      ? dayFormat(stepMs / 86_400_000)
      : { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }),
    ...(stepMs < 60_000 ? { second: '2-digit' } : {}),
  }).format(at);
