import { parseInstant } from '#lib/model/time.ts';

const ISO_8601 = /^(\d{4}-\d\d-\d\d)(?:[T ]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z|[+-]\d\d:?\d\d)?)?$/i;

/**
 * Snippets are signed for `at` as it was written. Those that releases up to 0.5.0 made may have a date, a time without
 * seconds or zone (then the server's), or an HTTP date.
 * @returns such a time in RFC 3339, and any other text as it is
 */
export const signedTime = (text: string): string => {
  const at = new Date(text);
  // `Date` alone would also make a time of `1` and of February 30.
  const isIso = parseInstant(`${ISO_8601.exec(text)?.[1]}T00:00:00Z`) !== null;
  return !Number.isNaN(at.getTime()) && (isIso || at.toUTCString() === text) ? at.toISOString() : text;
};
