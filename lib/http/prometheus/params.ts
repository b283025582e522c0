import { z } from 'zod';

import { parseDuration, parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { parameter, parseWith } from '../query.ts';
import type { Reject } from '../query.ts';
import { textOf } from '../request.ts';

const FLOAT = /^[+-]?(?:\d+\.?\d*|\.\d+)(?:[eE][+-]?\d+)?$/;
const LONGEST_SECONDS = 2 ** 63 / 1e9;
/** The minimum and maximum times that clients send for an open start or end. */
const EDGES: ReadonlyMap<string, Ms> = new Map([
  ['-292273086-05-16T16:47:06Z', Number.MIN_SAFE_INTEGER],
  ['292277025-08-18T07:12:54.999999999Z', Number.MAX_SAFE_INTEGER],
]);

/** Whether a `Content-Type` is that of a form. */
export const isForm = (type: string): boolean => /^application\/x-www-form-urlencoded\b/i.test(type);

/** The parameters in a form body come before those in the URL, as in Go's `ParseForm`. */
export const withFormFirst = (form: string, inAddress: URLSearchParams): URLSearchParams => {
  const all = new URLSearchParams(form);
  for (const [name, value] of inAddress) all.append(name, value);
  return all;
};

/** The request's parameters. */
export const parametersOf = async (request: Request): Promise<URLSearchParams> => {
  const inAddress = new URL(request.url).searchParams;
  const hasForm = request.method === 'POST' && isForm(request.headers.get('content-type') ?? '');
  return hasForm ? withFormFirst(await textOf(request), inAddress) : inAddress;
};

/** A required parameter. An absent one is parsed like an empty one. */
export const required = <T>(description: string, parse: (text: string, reject: Reject) => T) =>
  z
    .string()
    .optional()
    .transform((value) => value ?? '')
    .pipe(parseWith(parse))
    .describe(description);

/** An optional parameter. An empty one counts as absent, which is null. */
export const optional = <T>(description: string, parse: (text: string, reject: Reject) => T) =>
  parameter(description, (value, reject) => (value === '' ? null : parse(value, reject)));

const quote = (value: string): string => JSON.stringify(value);

export const parseTime = (value: string, reject: Reject): Ms => {
  const seconds = FLOAT.test(value) ? Number(value) : Number.NaN;
  if (Number.isFinite(seconds)) {
    const whole = Math.trunc(seconds);
    const at = whole * 1000 + Math.round((seconds - whole) * 1000);
    return Math.max(Number.MIN_SAFE_INTEGER, Math.min(Number.MAX_SAFE_INTEGER, at));
  }
  return (
    parseInstant(value) ?? EDGES.get(value) ?? reject(`cannot parse ${quote(value)} to a valid timestamp`)
  );
};

const TIME = 'RFC 3339, or seconds as a float';

export const time = (description: string) => required(`${description}: ${TIME}`, parseTime);

export const optionalTime = (name: string, description: string) =>
  optional(`${description}: ${TIME}`, (value, reject) =>
    parseTime(value, (message) => reject(`invalid time value for '${name}': ${message}`)),
  );

/** `5m`, or seconds as a float. */
export const parseSpan = (value: string, reject: Reject): Ms => {
  if (FLOAT.test(value)) {
    const seconds = Number(value);
    if (Math.abs(seconds) > LONGEST_SECONDS)
      return reject(`cannot parse ${quote(value)} to a valid duration. It overflows int64`);
    return Math.trunc(seconds * 1e9) / 1e6; // Go truncates to nanoseconds
  }
  return parseDuration(value) ?? reject(`cannot parse ${quote(value)} to a valid duration`);
};

/** Parses an integer up to `most`. Rejections have the format of Go's `strconv`. */
export const parseInteger = (value: string, most: number, reject: Reject): number => {
  if (!/^[+-]?\d+$/.test(value)) return reject(`parsing ${quote(value)}: invalid syntax`);
  const number = Number(value);
  return Math.abs(number) > most ? reject(`parsing ${quote(value)}: value out of range`) : number;
};

export const LIMIT = {
  limit: optional('how many at most; 0: all', (value, reject) => {
    const limit = parseInteger(value, Number.MAX_SAFE_INTEGER, (reason) => reject(`strconv.Atoi: ${reason}`));
    return limit < 0 ? reject('limit must be non-negative') : limit;
  }),
};

/** What `strconv.ParseBool` takes. */
export const GO_BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...['1', 't', 'T', 'true', 'TRUE', 'True'].map((text) => [text, true] as const),
  ...['0', 'f', 'F', 'false', 'FALSE', 'False'].map((text) => [text, false] as const),
]);

const BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ['', false],
  ['1', true],
  ['t', true],
  ['true', true],
  ['0', false],
  ['f', false],
  ['false', false],
]);

/** A boolean that defaults to false. Parsed like Go's `strconv.ParseBool`, but case-insensitive. */
export const flag = (name: string, description: string) =>
  required(description, (value, reject) => {
    const text = value.toLowerCase();
    return (
      BOOLEANS.get(text) ??
      reject(`error converting ${name}: strconv.ParseBool: parsing ${quote(text)}: invalid syntax`)
    );
  });

export const TRUNCATED = 'results truncated due to limit';

/** Returns the first `limit` items, with a warning if there were more. */
export const truncate = <T>(
  items: readonly T[],
  limit: number | null,
): { items: readonly T[]; warnings: string[] } =>
  limit !== null && limit > 0 && items.length > limit
    ? { items: items.slice(0, limit), warnings: [TRUNCATED] }
    : { items, warnings: [] };
