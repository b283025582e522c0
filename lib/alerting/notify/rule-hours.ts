import { HOURS } from '#lib/model/alerts/rule-annotations.ts';
import { localTime } from '#lib/model/local-time.ts';
import { parseHours } from '#lib/model/rules/hours.ts';
import type { Hours } from '#lib/model/rules/hours.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';

/** Checking a time zone is slow, and each alert of a rule asks. */
const parsed = new Map<string, Hours | null>();

const minuteOf = (clock: string): number => Number(clock.slice(0, 2)) * 60 + Number(clock.slice(3));

/** Whether a rule with these annotations notifies nobody at a time. */
export const isOutOfHours = ({ [HOURS]: text }: Labels, at: Ms): boolean => {
  if (text === undefined) return false;
  if (!parsed.has(text)) parsed.set(text, parseHours(text));
  const hours = parsed.get(text);
  if (hours == null) return false;
  const { minute, weekday } = localTime(at, hours.timeZone);
  const [from, to] = [minuteOf(hours.from), minuteOf(hours.to)];
  const beganToday = hours.days.includes(weekday) && minute >= from && (to <= from || minute < to);
  const beganYesterday = to <= from && minute < to && hours.days.includes((weekday + 6) % 7);
  return !beganToday && !beganYesterday;
};
