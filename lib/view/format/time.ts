import { writeSpan } from '#lib/messages/duration.ts';
import { writeInstant } from '#lib/messages/instant.ts';
import { localeOf } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { utcOffsetMinutes } from '#lib/model/local-time.ts';
import type { Ms } from '#lib/model/time.ts';

/** `14:32:07` with the day if it isn't the day of `now`. @param timeZone absent: the user's */
export const clockTime = (at: string | Ms, lang: Lang, now: Ms, timeZone?: string): string =>
  writeInstant(new Date(at), lang, new Date(now), timeZone);

/** How far a time zone is ahead of UTC at a time. @param timeZone absent: the user's */
export const zoneOffsetMs = (at: Ms, timeZone?: string): Ms =>
  60_000 * (timeZone === undefined ? -new Date(at).getTimezoneOffset() : utcOffsetMinutes(at, timeZone));

/** A time in the format of `<input type="datetime-local">`, to the second. @param timeZone absent: the user's */
export const localInput = (at: Date, timeZone?: string): string => {
  const ms = at.getTime();
  return Number.isNaN(ms) ? '' : new Date(ms + zoneOffsetMs(ms, timeZone)).toISOString().slice(0, -5);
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
export const axisTime = (at: number, stepMs: number, lang: Lang, timeZone?: string): string =>
  new Intl.DateTimeFormat(localeOf(lang), {
    timeZone,
    ...(stepMs >= 86_400_000
      ? dayFormat(stepMs / 86_400_000)
      : { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' }),
    ...(stepMs < 60_000 ? { second: '2-digit' } : {}),
  }).format(at);
