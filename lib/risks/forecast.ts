import type { Resource } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

import { STEPS_MS } from './history.ts';
import type { History } from './history.ts';
import { trendOf } from './trend.ts';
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
const HOUR_MS: Ms = 3_600_000;
/** No trend is extended by more than this many times its own length. */
const MAX_REACH = 20;
/** A trend has ended if the level lags behind it by this share of what is free. */
const MAX_LAG = 0.25;
/** Below this share, no growth is confirmed. */
const LASTING_SHARE = 0.6;
/**
 * Growth is confirmed when it has lasted that long and an eighth of the time left, or has taken half of the room and reached
 * that share.
 */
const STORED = { lastingMs: 2 * HOUR_MS, burstShare: 0.8 };
const FOLLOWING_LOAD = { lastingMs: 24 * HOUR_MS, burstShare: NEAR_SHARE };
const FINEST_MS = Math.min(...STEPS_MS);

/** The trends at each resolution, the longest first. Those that say the same as a longer one are left out. */
const distinct = (trends: readonly Trend[]): Trend[] =>
  trends.reduce<Trend[]>((kept, trend) => {
    const longer = kept.at(-1);
    if (longer === undefined) return [trend];
    // It has more points for about the same time.
    if (trend.to - trend.from >= 0.75 * (longer.to - longer.from)) return [...kept.slice(0, -1), trend];
    return trend.slope - 3 * trend.slopeError > 1.25 * longer.slope ? [...kept, trend] : kept;
  }, []);

/** How often the level was about as high before a trend began, and then fell again. A peak near the limit was no routine. */
const timesReclaimed = (
  history: History,
  { from, to, slope }: Trend,
  level: number,
  allowed: number,
): number => {
  const rise = slope * (to - from);
  const counts = STEPS_MS.map((stepMs) => {
    let [count, peak] = [0, -Infinity];
    for (const { at, low, high } of history.buckets(stepMs)) {
      if (at > from + stepMs) break;
      if (low < peak - rise / 2) {
        if (1 + peak / allowed < NEAR_SHARE) count += 1;
        peak = -Infinity;
        if (at > from) break;
      } else if (high >= level - rise / 4) peak = Math.max(peak, high);
    }
    return count;
  });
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
    // The high of a step that hasn't ended may be yet to come.
    const trend = trendOf(history.buckets(stepMs).filter(({ at }) => stepMs === FINEST_MS || at <= now));
    fitted.set(stepMs, { step, trend });
    return trend;
  };

  /** @returns null if it doesn't grow, or only as it has done before each time that it was reclaimed */
  return ({ free, allowed }: Usage, now: Ms): Forecast | null => {
    const onLine = ({ level, slope, to }: Trend): number => level + slope * Math.max(0, now - to);
    const holds = (trend: Trend): boolean =>
      onLine(trend) + free <= trend.spread + MAX_LAG * free &&
      free <= MAX_REACH * trend.slope * (trend.to - trend.from);
    const trends = STEPS_MS.flatMap((stepMs) => trendAt(stepMs, free, now) ?? []).filter(holds);
    const forecasts = distinct(trends).flatMap((trend): Forecast[] => {
      const room = Math.max(0, Math.min(free, -onLine(trend)));
      const reclaimed = timesReclaimed(history, trend, -room, allowed);
      if (reclaimed > 1) return [];
      const [lastedMs, leftMs, share] = [trend.to - trend.from, room / trend.slope, 1 - room / allowed];
      const isLasting = share >= LASTING_SHARE && lastedMs >= lastingMs + leftMs / 8;
      const isConfirmed = reclaimed === 0 && (isLasting || (share >= burstShare && lastedMs >= leftMs));
      return [{ fullAt: now + leftMs, isConfirmed, since: trend.from }];
    });
    return forecasts.findLast(({ isConfirmed }) => isConfirmed) ?? forecasts.at(-1) ?? null;
  };
};
