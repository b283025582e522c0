import type { Ms } from '#lib/model/time.ts';

import { fieldOf } from '../json-fields.ts';
import type { JsonFields } from '../json-fields.ts';
import { timeProblem } from '../limits.ts';
import type { LogEntry } from '../log-stream.ts';

import { instantOf } from './instant.ts';

type Instant = Pick<LogEntry, 'us' | 'ns'>;

const COMMON = ['ts', 'time', '@timestamp', 'timestamp', 't'];
const NAMES = [
  COMMON,
  '__REALTIME_TIMESTAMP', // journald
  ['@t', 'Timestamp'], // Serilog, .NET
  't.$date', // MongoDB
  ['msec', 'time_iso8601', 'time_local'], // nginx
  ['asctime', 'record.time.timestamp'], // Python
  ['instant', 'timeMillis'], // Log4j
  ['datetime', 'date'], // Monolog, Fluent Bit
].flat();

/** Earlier times are durations, or dates without a year, which `Date.parse` puts into 2001. */
const EARLIEST_US = Date.UTC(2002, 0) * 1000;
const ZONE = /:\d\d.*(?:Z|UTC|GMT|[+-]\d\d:?\d\d)/i;
const MAX_CHARACTERS = 100;

/** Seconds, milliseconds, microseconds or nanoseconds since 1970, by their size. */
const fromNumber = (number: number): Instant => {
  const factor = number < 1e11 ? 1e6 : number < 1e14 ? 1e3 : number < 1e17 ? 1 : 1e-3;
  return { us: Math.round(number * factor), ns: 0 };
};

const fromDate = (written: string): Instant => {
  const text = written
    .replace(/(?<=:\d\d),(?=\d)/, '.')
    .replace(/^\[?(\d\d)\/(\w{3})\/(\d{4}):([^\]]*)\]?$/, '$1 $2 $3 $4'); // as in access logs
  const fraction = (/:\d\d\.\d{3}(\d{1,6})/.exec(text)?.[1] ?? '').padEnd(6, '0');
  return { us: Date.parse(text) * 1000 + Number(fraction.slice(0, 3)), ns: Number(fraction.slice(3)) };
};

const instantFrom = (value: unknown): Instant | null => {
  if (typeof value === 'number') return fromNumber(value);
  if (typeof value === 'object') {
    const { epochSecond: seconds, nanoOfSecond: rest }: JsonFields = Object(value);
    if (typeof seconds !== 'number' || typeof rest !== 'number') return null;
    return instantOf(`${seconds}${String(rest).padStart(9, '0')}`);
  }
  if (typeof value !== 'string' || value.length > MAX_CHARACTERS) return null;
  if (/^\d{17,19}$/.test(value)) return instantOf(value);
  if (!Number.isNaN(Number(value))) return fromNumber(Number(value));
  return value.includes(':') ? fromDate(value) : null;
};

/**
 * When a line was written; null: it doesn't say. A time is a guess if it has no zone or its field may mean something
 * else, and a guess never gets a line refused as too old or in the future.
 */
export const timeOfFields = (
  fields: JsonFields,
  now: Ms,
): { readonly at: Instant; readonly isGuess: boolean } | null => {
  for (const name of NAMES) {
    const value = fieldOf(fields, name);
    const at = instantFrom(value);
    if (at === null || !(at.us >= EARLIEST_US)) continue;
    const isDate = typeof value === 'string' && value.includes(':');
    const isGuess = !COMMON.includes(name) || typeof value === 'object' || (isDate && !ZONE.test(value));
    const mayBeDuration = name === 'time' && !isDate && Number(value) < 1e12; // in nanoseconds
    if (!(isGuess || mayBeDuration) || timeProblem(at.us, now) === null) return { at, isGuess };
  }
  return null;
};
