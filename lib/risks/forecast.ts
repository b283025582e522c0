import type { Resource } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

import { FINEST_MS, STEPS_MS } from './history.ts';
import type { Bucket, History } from './history.ts';
import type { Course } from './routine.ts';
import { averageOf, hasStopped, trendOf } from './trend.ts';
import type { Trend } from './trend.ts';

export interface Forecast {
  /** Wall clock. */
  readonly fullAt: Ms;
  /** False: the growth may still be a burst, or one that will be reclaimed. */
  readonly isConfirmed: boolean;
  /** When the growth began. */
  readonly since: Ms;
}

/** What is left of a limit now. Its history has `-free` as the level, which rises to 0 whatever is allowed. */
export interface Usage {
  readonly free: number;
  readonly allowed: number;
}

export const NEAR_SHARE = 0.9;
export const BURST_SHARE = 0.8;
const HOUR_MS: Ms = 3_600_000;
/** No trend is extended by more than this many times its own length. */
const MAX_REACH = 20;
/** A trend has ended if the level lags behind it by this share of what is free. */
const MAX_LAG = 0.25;
/** Below this share, no growth is confirmed. */
export const LASTING_SHARE = 0.6;
/**
 * Growth is confirmed when it has lasted that long and an eighth of the time left, or has taken half of the room and reached
 * that share.
 */
const STORED = { lastingMs: 2 * HOUR_MS, burstShare: BURST_SHARE };
const FOLLOWING_LOAD = { lastingMs: 24 * HOUR_MS, burstShare: NEAR_SHARE };
/** Growth has stopped after this pause. One that pages must rest for longer, so that it doesn't page twice. */
const [PAUSE_MS, PAGING_PAUSE_MS] = [45_000, 300_000];
/** Growth that is older may rest for a night or a weekend. */
const RESTLESS_MS: Ms = 16 * HOUR_MS;
/** Slopes within this factor are the same growth. */
const SAME_PACE = 1.25;

const levelAt = ({ level, slope, to }: Trend, at: Ms): number => level + slope * Math.max(0, at - to);

/** Joins the trends that several resolutions show of the same growth. The longest comes first. */
const joined = (trends: readonly Trend[]): Trend[] =>
  trends.reduce<Trend[]>((kept, trend) => {
    const longer = kept.at(-1);
    const error = 3 * trend.slopeError;
    if (longer === undefined || trend.slope - error > SAME_PACE * longer.slope) return [...kept, trend];
    // The finer one has more points, if it covers about the same time.
    const best = trend.to - trend.from >= 0.75 * (longer.to - longer.from) ? trend : longer;
    if (best === longer && SAME_PACE * (trend.slope + error) < longer.slope) return kept;
    const whole = { from: Math.min(longer.from, trend.from), to: trend.to, level: levelAt(best, trend.to) };
    return [...kept.slice(0, -1), { ...best, ...whole }];
  }, []);

/** Each fall by at least `least` that comes after a rise by as much, or at the beginning. */
export const fallsIn = (buckets: readonly Bucket[], least: number): { peak: number; trough: number }[] => {
  const falls: { peak: number; trough: number }[] = [];
  let [peak, fall]: [number, (typeof falls)[number] | null] = [-Infinity, null];
  for (const { low, high } of buckets) {
    if (fall === null && low < peak - least) falls.push((fall = { peak, trough: low }));
    if (fall === null) peak = Math.max(peak, high);
    else if (high > fall.trough + least) [peak, fall] = [high, null];
    else fall.trough = Math.min(fall.trough, low);
  }
  return falls;
};

/** How often about as much as a trend has gained was reclaimed before. A cycle that comes near the limit is no routine. */
const timesReclaimed = (
  history: History,
  { from, to, level, slope, spread }: Trend,
  allowed: number,
): number => {
  const rise = slope * (to - from);
  const near = (NEAR_SHARE - 1) * allowed;
  if (level >= near) return 0;
  const counts = STEPS_MS.map(
    (stepMs) =>
      fallsIn(
        history.buckets(stepMs).filter(({ at }) => at < from + stepMs),
        0.75 * rise + spread,
      ).filter(({ peak, trough }) => peak < near && level - rise + (peak - trough) < near).length,
  );
  return Math.max(...counts);
};

/** Forecasts one limit. It fits a coarse resolution only when one of its steps has ended. */
export const createForecaster = (history: History, { followsLoad }: Pick<Resource, 'followsLoad'>) => {
  const { lastingMs, burstShare } = followsLoad === true ? FOLLOWING_LOAD : STORED;
  const fitted = new Map<Ms, { readonly step: number; readonly trend: Trend | null }>();
  const trendAt = (stepMs: Ms, free: number, now: Ms): Trend | null => {
    const step = Math.floor(now / stepMs);
    const known = fitted.get(stepMs);
    if (known?.step === step) return known.trend;
    // Most limits hardly move, and fitting them would be most of the work.
    const { low, high } = history.range(stepMs);
    if (free > MAX_REACH * (high - low)) return null;
    const isCoarse = stepMs > FINEST_MS;
    // The high of a step that hasn't ended may be yet to come.
    const trend = trendOf(
      history.buckets(stepMs).filter(({ at }) => !isCoarse || at <= now),
      isCoarse,
    );
    fitted.set(stepMs, { step, trend });
    return trend;
  };

  /** @returns null if it doesn't grow, or only as it has done before each time that it was reclaimed */
  return ({ free, allowed }: Usage, now: Ms, course: Course | null, isPaging: boolean): Forecast | null => {
    const holds = (trend: Trend): boolean =>
      levelAt(trend, now) + free <= trend.spread + MAX_LAG * free &&
      free <= MAX_REACH * trend.slope * (trend.to - trend.from);
    const trends = STEPS_MS.flatMap((stepMs) => trendAt(stepMs, free, now) ?? []).filter(holds);
    const forecastOf = (trend: Trend): Forecast[] => {
      const isExplained = course !== null && course.kind !== 'unusual' && trend.from >= course.since;
      if (isExplained && course.kind === 'usual') return [];
      // What a scheduled job gives back says nothing about other growth, and growth that pages is past that doubt.
      const reclaimed = isPaging || course?.kind === 'unusual' ? 0 : timesReclaimed(history, trend, allowed);
      if (reclaimed > 1) return [];
      // Load levels off, so a line through it overshoots.
      const line =
        followsLoad === true ? Math.min(levelAt(trend, now), history.range().high) : levelAt(trend, now);
      const room = Math.max(0, Math.min(free, -line));
      const [lastedMs, leftMs, share] = [trend.to - trend.from, room / trend.slope, 1 - room / allowed];
      const isLasting = share >= LASTING_SHARE && lastedMs >= lastingMs + leftMs / 8;
      // The line goes on after a burst has ended, so it alone begins no page.
      const isBurst = (isPaging ? share : 1 - free / allowed) >= burstShare && lastedMs >= leftMs;
      const isConfirmed = reclaimed === 0 && !isExplained && (isLasting || isBurst);
      const mayRest = lastedMs > RESTLESS_MS && leftMs > HOUR_MS;
      if (isConfirmed && !mayRest && hasStopped(history, trend, isPaging ? PAGING_PAUSE_MS : PAUSE_MS, now))
        return [];
      return [{ fullAt: now + leftMs, isConfirmed, since: trend.from }];
    };
    const forecasts = joined(trends).flatMap(forecastOf);
    const average = 1 - free / allowed >= burstShare ? averageOf(history.buckets(FINEST_MS)) : null;
    const all = [...(average === null ? [] : forecastOf(average)), ...forecasts];
    return all.findLast(({ isConfirmed }) => isConfirmed) ?? forecasts.at(-1) ?? null;
  };
};
