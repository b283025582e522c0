import { durationText } from './duration-format.ts';
import { formatTime } from './time-format.ts';
import { durationValue, valueText } from './value.ts';
import type { DurationValue, Methods, TimeValue, Value } from './value.ts';

/** Go's zero time, which is the end of an alert that still fires. */
export const ZERO_TIME_MS = Date.parse('0001-01-01T00:00:00Z');
/** Go's durations are nanoseconds in 64 bits. */
const MAX_DURATION_MS = 9_223_372_036_854;

/** @throws Error if the argument is no time */
export const timeOf = (value: Value | undefined): TimeValue => {
  if (typeof value === 'object' && value?.kind === 'time') return value;
  throw new Error('wrong type for value; expected time.Time');
};

/** An argument that is a duration. A number counts nanoseconds. */
const msOf = (value: Value | undefined): number => {
  if (typeof value === 'bigint' || typeof value === 'number') return Number(value) / 1e6;
  if (typeof value === 'object' && value?.kind === 'duration') return value.ms;
  throw new Error('wrong type for value; expected time.Duration');
};

/** The methods of Go's `time.Duration` that templates use, as in `(since .StartsAt).Round 1e9`. */
const durationMethods = ({ ms }: DurationValue): Methods => {
  const inSteps =
    (round: (steps: number) => number): Methods[string] =>
    ([step]) =>
      durationValue(msOf(step) > 0 ? Math.sign(ms) * round(Math.abs(ms) / msOf(step)) * msOf(step) : ms);
  return {
    Hours: () => ms / 3_600_000,
    Minutes: () => ms / 60_000,
    Seconds: () => ms / 1000,
    Milliseconds: () => BigInt(Math.trunc(ms)),
    Microseconds: () => BigInt(Math.trunc(ms * 1e3)),
    Nanoseconds: () => BigInt(Math.trunc(ms * 1e6)),
    Abs: () => durationValue(Math.abs(ms)),
    Round: inSteps(Math.round),
    Truncate: inSteps(Math.floor),
    String: () => durationText(ms),
  };
};

/** The methods of Go's `time.Time` that templates use, as in `.StartsAt.Local.Format "15:04"`. */
const timeMethods = (time: TimeValue): Methods => {
  const { unixMs, offsetMinutes = 0 } = time;
  const part = (layout: string): string => formatTime(unixMs, offsetMinutes, layout);
  const since = (other: Value | undefined): number => unixMs - timeOf(other).unixMs;
  const inSteps =
    (round: (steps: number) => number): Methods[string] =>
    ([step]) =>
      msOf(step) > 0
        ? { ...time, unixMs: ZERO_TIME_MS + round((unixMs - ZERO_TIME_MS) / msOf(step)) * msOf(step) }
        : time;
  return {
    Format: ([layout]) => {
      if (typeof layout === 'string') return part(layout);
      throw new Error('wrong number of args for Format: want 1');
    },
    Add: ([duration]) => ({ ...time, unixMs: unixMs + msOf(duration) }),
    Local: () => ({ kind: 'time', unixMs, offsetMinutes: -new Date(unixMs).getTimezoneOffset() }),
    UTC: () => ({ kind: 'time', unixMs }),
    Unix: () => BigInt(Math.floor(unixMs / 1000)),
    UnixMilli: () => BigInt(Math.floor(unixMs)),
    UnixMicro: () => BigInt(Math.floor(unixMs)) * 1000n,
    UnixNano: () => BigInt(Math.floor(unixMs)) * 1_000_000n,
    Sub: ([other]) => durationValue(Math.max(-MAX_DURATION_MS, Math.min(MAX_DURATION_MS, since(other)))),
    After: ([other]) => since(other) > 0,
    Before: ([other]) => since(other) < 0,
    Equal: ([other]) => since(other) === 0,
    Compare: ([other]) => BigInt(Math.sign(since(other))),
    IsZero: () => unixMs === ZERO_TIME_MS,
    Round: inSteps(Math.round),
    Truncate: inSteps(Math.floor),
    Year: () => BigInt(part('2006')),
    Month: () => part('January'),
    Day: () => BigInt(part('2')),
    YearDay: () => BigInt(part('002')),
    Weekday: () => part('Monday'),
    Hour: () => BigInt(part('15')),
    Minute: () => BigInt(part('4')),
    Second: () => BigInt(part('5')),
    String: () => valueText(time),
  };
};

const methodsOf = (value: Extract<Value, object>): Methods | undefined => {
  if (value.kind === 'time') return timeMethods(value);
  if (value.kind === 'duration') return durationMethods(value);
  return value.kind === 'struct' ? undefined : value.methods;
};

/** The method with this name; undefined: none. */
export const methodOf = (value: Value, name: string): Methods[string] | undefined => {
  if (value === null || typeof value !== 'object') return undefined;
  const methods = methodsOf(value);
  return methods !== undefined && Object.hasOwn(methods, name) ? methods[name] : undefined;
};
