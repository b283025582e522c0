import type { Instant } from '../span.ts';

/** SDKs send at most 128 attributes by default. Zipkin's exporter adds those of the resource. */
export const MAX_ENTRIES = 256;
/** Levels of lists within a value. */
export const MAX_DEPTH = 32;
const MAX_LENGTH = 8192;

/** Cuts a long text, and says how much is missing. */
export const shortened = (text: string): string =>
  text.length <= MAX_LENGTH
    ? text
    : `${text.slice(0, MAX_LENGTH)}… [${text.length - MAX_LENGTH} more characters]`;

/** How much of attributes a decoder keeps. */
export interface AttributeLimits {
  readonly entries: number;
  readonly text: (text: string) => string;
}
export const SPAN_LIMITS: AttributeLimits = { entries: MAX_ENTRIES, text: shortened };

/** The two halves of a 64-bit number of nanoseconds since 1970. Exact for all years that a clock may show. */
export const instantOf = (high: number, low: number): Instant => {
  const rest = high * 296 + low; // 2^32 ns are 4,294,967 µs and 296 ns
  return { us: high * 4_294_967 + Math.floor(rest / 1000), ns: rest % 1000 };
};

/** Null for a span without an end, or one that ends before it starts: its duration isn't known. */
export const durationOf = (start: Instant, end: Instant): number | null => {
  const duration = (end.us - start.us) * 1000 + end.ns - start.ns;
  return duration < 0 ? null : duration;
};
