import { z } from 'zod';

import { timeZone } from '#lib/model/alerts/shift-schema.ts';

import type { Range, TimeInterval } from '../notify/time-interval.ts';

/** The formats of Alertmanager's documentation, "Configuration", `<time_interval>`. */

const DAYS = ['sunday', 'monday', 'tuesday', 'wednesday', 'thursday', 'friday', 'saturday'];
const MONTHS = 'january february march april may june july august september october november december'.split(
  ' ',
);

interface Unit {
  readonly from: number;
  readonly to: number;
  /** Names of the values, beginning with the first. */
  readonly names?: readonly string[];
  /** Whether negative values count from the end. */
  readonly isSigned?: true;
  readonly example: string;
}

const WEEKDAY: Unit = { from: 0, to: 6, names: DAYS, example: 'monday:friday' };
const DAY: Unit = { from: 1, to: 31, isSigned: true, example: "'1:5' or '-3:-1'" };
const MONTH: Unit = { from: 1, to: 12, names: MONTHS, example: "'1:3' or may:august" };
const YEAR: Unit = { from: 0, to: 9999, example: "'2026:2028'" };

const valueOf = (text: string, { from, to, names = [], isSigned }: Unit): number | null => {
  const named = names.indexOf(text.toLowerCase());
  if (named !== -1) return from + named;
  // Weekdays have only names.
  if (names === DAYS || !/^-?\d+$/.test(text)) return null;
  const value = Number(text);
  const size = isSigned === true ? Math.abs(value) : value;
  return size >= from && size <= to ? value : null;
};

/** One value, or the first and the last one, separated by a colon. */
const range = (unit: Unit) =>
  z.string().transform((text, context): Range => {
    const [first = '', last = first, ...others] = text.split(':').map((part) => part.trim());
    const from = valueOf(first, unit);
    const to = valueOf(last, unit);
    // A range of days may begin at the start of the month and end at its end, or the other way around.
    const isOrdered = from !== null && to !== null && (from <= to || from < 0 !== to < 0);
    if (from !== null && to !== null && isOrdered && others.length === 0) return { from, to };
    context.addIssue({ code: 'custom', message: `"${text}" isn’t a valid range. Example: ${unit.example}` });
    return z.NEVER;
  });

const clock = z.string().transform((text, context) => {
  const [, hour, minute] = /^(\d\d):(\d\d)$/.exec(text) ?? [];
  const minutes = Number(hour) * 60 + Number(minute);
  if (Number(minute) < 60 && minutes <= 24 * 60) return minutes;
  context.addIssue({ code: 'custom', message: `"${text}" isn’t a valid time. Example: 09:30` });
  return z.NEVER;
});

const timeRange = z
  .strictObject({ start_time: clock, end_time: clock })
  .refine(({ start_time: from, end_time: to }) => from < to, 'start_time must be before end_time')
  .transform(({ start_time: from, end_time: to }): Range => ({ from, to }));

const LOCAL = new Intl.DateTimeFormat().resolvedOptions().timeZone;

/** A time zone; `Local` stands for that of this machine. */
export const location = z
  .string()
  .default('UTC')
  .transform((name) => (name === 'Local' ? LOCAL : name))
  .pipe(timeZone);

export interface WrittenInterval extends TimeInterval {
  /** The keys that have an empty list; absent: none. */
  readonly emptyKeys?: readonly string[];
}

const timeInterval = z
  .strictObject({
    times: z.array(timeRange).optional(),
    weekdays: z.array(range(WEEKDAY)).optional(),
    days_of_month: z.array(range(DAY)).optional(),
    months: z.array(range(MONTH)).optional(),
    years: z.array(range(YEAR)).optional(),
    location,
  })
  .transform(({ location: zone, ...lists }): WrittenInterval => {
    const { times = [], weekdays = [], days_of_month: daysOfMonth = [], months = [], years = [] } = lists;
    const emptyKeys = Object.entries(lists).flatMap(([key, list]) => (list?.length === 0 ? key : []));
    return {
      times,
      weekdays,
      daysOfMonth,
      months,
      years,
      timeZone: zone,
      ...(emptyKeys.length > 0 && { emptyKeys }),
    };
  });

/** The named intervals that routes refer to. */
export const timeIntervals = z
  .array(z.strictObject({ name: z.string().min(1), time_intervals: z.array(timeInterval).default([]) }))
  .default([]);
