import { MONTHS, PARTS } from './time-format.ts';
import type { TimeValue } from './value.ts';

/** The parts of a layout, the field that each gives, and what it reads. */
const FIELDS = [
  [/^2006$/, 'year', /^\d{4}/],
  [/^06$/, 'shortYear', /^\d\d/],
  [/^Jan/, 'monthName', /^[a-z]{3,9}/i],
  [/^0?1$/, 'month', /^\d\d?/],
  [/^[0_]?2$/, 'day', /^ ?\d\d?/],
  [/^(?:15|0?3)$/, 'hour', /^\d\d?/],
  [/^0?4$/, 'minute', /^\d\d?/],
  // Seconds may have a fraction, whether or not the layout has one.
  [/^0?5$/, 'second', /^\d\d?(?:[.,]\d+)?/],
  [/^[.,]/, 'ignored', /^/],
  [/^pm$/i, 'half', /^[ap]m/i],
  [/^[Z-]07/, 'zone', /^(?:Z|[+-]\d\d(?::?\d\d)?)/],
  [/^M/, 'ignored', /^[a-z]{3,9}/i],
] as const;
type Fields = Partial<Record<(typeof FIELDS)[number][1], string>>;

const fieldsIn = (layout: string, text: string): Fields | null => {
  const fields: Fields = {};
  const literals = layout.split(PARTS);
  let rest = text;
  for (const [i, part] of (layout.match(PARTS) ?? []).entries()) {
    const literal = literals[i] ?? '';
    const [, name, pattern] = FIELDS.find(([parts]) => parts.test(part)) ?? [];
    const value = pattern?.exec(rest.slice(literal.length))?.[0];
    if (!rest.startsWith(literal) || name === undefined || value === undefined) return null;
    fields[name] = value;
    rest = rest.slice(literal.length + value.length);
  }
  return rest === literals.at(-1) ? fields : null;
};

const yearOf = ({ year = '0', shortYear }: Fields): number =>
  shortYear === undefined ? Number(year) : Number(shortYear) + (Number(shortYear) < 69 ? 2000 : 1900);

const monthOf = ({ month = '1', monthName }: Fields): number =>
  monthName === undefined
    ? Number(month) - 1
    : MONTHS.findIndex((name) => name.toLowerCase().startsWith(monthName.toLowerCase()));

const hourOf = ({ hour = '0', half }: Fields): number =>
  half === undefined ? Number(hour) : (Number(hour) % 12) + (half.toLowerCase() === 'pm' ? 12 : 0);

const offsetOf = ({ zone = 'Z' }: Fields): number =>
  (zone.startsWith('-') ? -1 : 1) * (Number(zone.slice(1, 3)) * 60 + Number(zone.slice(3).replace(':', '')));

/** Reads a time like Go's `time.Parse`, in UTC unless it has an offset. Null: it doesn't fit the layout. */
export const parseTime = (layout: string, text: string): TimeValue | null => {
  const fields = fieldsIn(layout, text);
  if (fields === null) return null;
  const date = new Date(0);
  date.setUTCFullYear(yearOf(fields), monthOf(fields), Number(fields.day ?? 1));
  const [hour, minute] = [hourOf(fields), Number(fields.minute ?? 0)];
  const second = Number(fields.second?.replace(',', '.') ?? 0);
  if (date.getUTCMonth() !== monthOf(fields) || hour >= 24 || minute >= 60 || second >= 60) return null;
  const offsetMinutes = offsetOf(fields);
  const unixMs = date.getTime() + (hour * 60 + minute - offsetMinutes) * 60_000 + Math.round(second * 1000);
  return { kind: 'time', unixMs, offsetMinutes };
};
