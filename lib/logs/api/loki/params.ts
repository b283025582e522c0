import { optional } from '#lib/http/prometheus/params.ts';
import { choice, count, text } from '#lib/http/query.ts';
import type { Reject } from '#lib/http/query.ts';
import { secondsOf } from '#lib/logs/logql/units.ts';
import { parseInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

/** Nanoseconds since 1970, seconds with a fraction, or RFC 3339 (Loki documentation, "Timestamps"). */
const parseTime = (value: string, reject: Reject): Ms => {
  if (/^\d{1,10}$/.test(value)) return Number(value) * 1000;
  if (/^\d{11,19}$/.test(value)) return Number(value.slice(0, -3)) / 1000;
  const seconds = Number(value);
  if (Number.isFinite(seconds)) return seconds * 1000;
  return parseInstant(value) ?? reject(`cannot parse ${JSON.stringify(value)} to a valid timestamp`);
};

const parseSpan = (value: string, reject: Reject): Ms => {
  const seconds = Number.isFinite(Number(value)) ? Number(value) : secondsOf(value);
  return seconds === null || seconds <= 0
    ? reject(`cannot parse ${JSON.stringify(value)} to a valid duration`)
    : seconds * 1000;
};

export const time = (description: string) => optional(`${description}: nanoseconds, or RFC 3339`, parseTime);
export const span = (description: string) =>
  optional(`${description}: 15s, or seconds as a float`, parseSpan);

export const RANGE = {
  start: time('the first instant'),
  end: time('the end, which isn’t included (absent: now)'),
  since: span('how long before the end it starts'),
};

export const LINES = {
  limit: count(100, 5000, 'how many lines at most'),
  direction: choice(['forward', 'backward', 'FORWARD', 'BACKWARD'], 'the oldest or the newest lines first'),
};

export const SELECTOR = { query: text('a stream selector') };

const HOUR_MS = 3_600_000;

/** The range that a request names. */
export const rangeOf = (
  { start, end, since }: { readonly start: Ms | null; readonly end: Ms | null; readonly since: Ms | null },
  usualMs = HOUR_MS,
) => {
  const to = end ?? Date.now();
  return { from: start ?? to - (since ?? usualMs), to };
};

const MAX_POINTS = 250;
/** Loki's step if none was given. */
export const usualStep = (from: Ms, to: Ms): Ms =>
  Math.max(1000, Math.floor((to - from) / 1000 / MAX_POINTS) * 1000);
