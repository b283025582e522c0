/** Milliseconds. Timestamps are named `at` (Unix epoch unless marked as monotonic), durations end in `Ms`. */
export type Ms = number;

export const DAY_MS: Ms = 86_400_000;

/** The two clocks. Domain code receives them instead of reading the time itself. */
export interface Clock {
  /** Milliseconds since the Unix epoch. May jump. */
  wall(): Ms;
  /** Milliseconds of a monotonic clock; only differences are meaningful. */
  mono(): Ms;
}

/** The same moment on both clocks. */
export interface Instant {
  readonly wall: Ms;
  readonly mono: Ms;
}

const UNIT_MS: Readonly<Record<string, number>> = {
  ms: 1,
  s: 1000,
  m: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 604_800_000,
  y: 31_536_000_000,
};
const DURATION = /^(?:(\d+)y)?(?:(\d+)w)?(?:(\d+)d)?(?:(\d+)h)?(?:(\d+)m)?(?:(\d+)s)?(?:(\d+)ms)?$/;
const ORDER = ['y', 'w', 'd', 'h', 'm', 's', 'ms'] as const;

/**
 * Parses a Prometheus duration: `1h30m`, `15s`, `500ms`, `0`. Units are in descending order, each at most once.
 * @returns milliseconds, or null if the text isn't a duration (Prometheus documentation, "Configuration":
 * `<duration>`)
 */
export const parseDuration = (text: string): Ms | null => {
  if (text === '0') return 0;
  const parts = DURATION.exec(text);
  if (text === '' || parts === null) return null;
  return ORDER.reduce((sum, unit, i) => sum + Number(parts[i + 1] ?? 0) * (UNIT_MS[unit] ?? 0), 0);
};

/** Formats milliseconds as the shortest Prometheus duration: 90000 → `1m30s`. */
export const formatDuration = (ms: Ms): string => {
  if (ms === 0) return '0s';
  let rest = Math.round(ms);
  let text = '';
  for (const unit of ['d', 'h', 'm', 's', 'ms'] as const) {
    const size = UNIT_MS[unit] ?? 1;
    const count = Math.floor(rest / size);
    if (count > 0) text += `${count}${unit}`;
    rest -= count * size;
  }
  return text;
};

const RFC_3339 = /^(\d{4}-\d\d-(\d\d))T(?!24)\d\d:\d\d:\d\d(?:\.\d+)?(?:Z|[+-]\d\d:\d\d)$/;

/**
 * Parses an RFC 3339 timestamp, such as `2026-01-31T12:00:00.000Z`.
 * @returns null for anything else; `Date.parse` alone would read `1` as a year, February 30 as March 2, and accept 24:00
 */
export const parseInstant = (text: string): Ms | null => {
  const [, date = '', day] = RFC_3339.exec(text) ?? [];
  if (new Date(date).getUTCDate() !== Number(day)) return null;
  const at = Date.parse(text);
  return Number.isNaN(at) ? null : at;
};

const FIRST_INSTANT: Ms = Date.parse('0000-01-01T00:00:00.000Z');
/** The years of RFC 3339 have four digits. */
export const LAST_INSTANT: Ms = Date.parse('9999-12-31T23:59:59.999Z');

/** Writes a time in RFC 3339. One beyond its years becomes the nearest, so that a single stored time can't fail a whole list. */
export const formatInstant = (at: Ms): string =>
  new Date(at <= LAST_INSTANT ? Math.max(FIRST_INSTANT, at) : LAST_INSTANT).toISOString();

/** Timers count in 32 bits, and fire at once after a longer delay than about 24.8 days. */
export const MAX_TIMER_MS: Ms = 24 * 86_400_000;

/** A timeout that a user has chosen, as far as a timer can wait for it. */
export const timerMs = (ms: Ms): Ms => Math.min(ms, MAX_TIMER_MS);
