import type { Ms } from '../time.ts';

/** The nanoseconds of each unit. Go reads both the micro sign and the Greek letter. */
export const GO_UNITS: Readonly<Record<string, number>> = {
  ns: 1,
  us: 1e3,
  µs: 1e3,
  μs: 1e3,
  ms: 1e6,
  s: 1e9,
  m: 6e10,
  h: 3.6e12,
};
const TERM = /(\d+(?:\.\d*)?|\.\d+)([^\d.]+)/gy;

/** The nanoseconds of a duration as Go writes it, such as `-1.5h30s`; null: it is none. */
export const parseGoNanoseconds = (text: string, units = GO_UNITS): number | null => {
  const size = text.replace(/^[+-]/, '');
  if (size === '0') return 0;
  if (size === '' || size.replace(TERM, '') !== '') return null;
  let sum = 0;
  for (const [, count, unit = ''] of size.matchAll(TERM)) sum += Number(count) * (units[unit] ?? Number.NaN);
  if (Number.isNaN(sum)) return null;
  return text.startsWith('-') ? -sum : sum;
};

/** The same in milliseconds. */
export const parseGoDuration = (text: string): Ms | null => {
  const ns = parseGoNanoseconds(text);
  return ns === null ? null : ns / 1e6;
};
