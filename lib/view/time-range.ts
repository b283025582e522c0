import { DAY_MS, formatDuration, parseDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

export const MIN_RANGE_MS: Ms = 10_000;
export const MAX_RANGE_MS: Ms = 3650 * DAY_MS;

const PRESETS_MS: readonly Ms[] = [
  ...[5, 15, 60, 360].map((minutes) => minutes * 60_000),
  ...[1, 7, 30, 90, 365, 730].map((days) => days * DAY_MS),
];

const supported = (spanMs: Ms): Ms => Math.min(MAX_RANGE_MS, Math.max(MIN_RANGE_MS, spanMs));

/** The length of a range in a URL, or the nearest one that can be shown; null if it is no duration. */
export const parseRange = (text: string | null): Ms | null => {
  const spanMs = parseDuration(text ?? '');
  return spanMs === null ? null : supported(spanMs);
};

/** The length of a range, as it is written in a URL. */
export const formatRange = (spanMs: Ms): string => (spanMs === DAY_MS ? '24h' : formatDuration(spanMs));

/**
 * The ranges to choose from. The last one shows everything that is kept.
 * @param retentionMs null if only the size is limited
 */
export const rangePresets = (retentionMs: Ms | null): readonly Ms[] =>
  retentionMs === null
    ? PRESETS_MS
    : [...PRESETS_MS.filter((spanMs) => spanMs < retentionMs), supported(retentionMs)];

/** The range between two times in any order, widened to whole seconds. It never ends after `now`. */
export const rangeBetween = (a: Ms, b: Ms, now: Ms): { readonly to: Ms; readonly spanMs: Ms } => {
  const to = Math.min(Math.ceil(Math.max(a, b) / 1000), Math.floor(now / 1000)) * 1000;
  return { to, spanMs: supported(to - Math.floor(Math.min(a, b) / 1000) * 1000) };
};
