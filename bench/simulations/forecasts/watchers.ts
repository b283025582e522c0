import { LIMIT_RULES } from '#lib/alerting/rules/limit-rules.ts';
import { thresholdOf } from '#lib/alerting/rules/overrides/threshold.ts';
import { LIMIT_METRICS } from '#lib/model/risks/limit.ts';
import type { ResourceId } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';
import { Past } from '#lib/risks/past.ts';
import { SOURCES } from '#lib/risks/sources.ts';
import { TrackedLimit } from '#lib/risks/tracked-limit.ts';

import { HOUR } from './disks.ts';

export const SCRAPE_MS: Ms = 15_000;
const EPOCH: Ms = Date.UTC(2026, 0, 1);
const SIZE = 500 * 2 ** 30;

/** Takes each sample of a disk, and tells what is firing and when the disk is expected to be full. */
export type Watcher = (
  at: Ms,
  usedShare: number,
) => { isFiring: boolean; isPaging: boolean; fullAt: Ms | null };

/** The state of one alert, as in Prometheus. */
const createAlert = (forMs: Ms, keepMs: Ms = 0): ((at: Ms, holds: boolean) => boolean) => {
  let [since, firedAt] = [Infinity, -Infinity];
  return (at, holds) => {
    since = holds ? Math.min(since, at) : Infinity;
    if (at - since >= forMs || (holds && at - firedAt <= keepMs)) firedAt = at;
    return at - firedAt <= keepMs;
  };
};

/** Quorate's forecast, with the thresholds and durations of its built-in rules. */
export const quorate = (resource: ResourceId = 'disk', size = SIZE): Watcher => {
  const source = SOURCES.find(({ of }) => of === 'host');
  if (source === undefined) throw new Error('no source reads hosts');
  const readingOf = (usedShare: number) =>
    ({
      key: '',
      source,
      labels: { resource },
      series: {},
      allowed: size,
      isReadOnly: false,
      free: (1 - usedShare) * size,
    }) as const;
  const limit = new TrackedLimit(readingOf(0), EPOCH);
  const rules = LIMIT_RULES.map(({ expr, forMs = 0, keepFiringForMs, severity }) => ({
    severity,
    isOfShare: expr.includes(LIMIT_METRICS.usedShare),
    threshold: thresholdOf(expr)?.value ?? Number.NaN,
    alert: createAlert(forMs, keepFiringForMs),
  }));
  limit.noteLoaded();
  /** In place of the sample store. */
  const stored: (readonly [at: Ms, level: number])[] = [];
  let [isPaging, isWarning] = [false, false];
  return (at, usedShare) => {
    const [reading, now] = [readingOf(usedShare), EPOCH + at];
    stored.push([now, -reading.free]);
    limit.reading = reading;
    if (limit.needsPast(now)) {
      const past = new Past(now);
      for (const [when, level] of stored) past.add(when, level);
      limit.learn(past, now);
    }
    limit.update(reading, now, { isPaging, isWarning });
    const { forecast, settledShare } = limit.outlook;
    const leftSeconds = forecast?.isConfirmed === true ? (forecast.fullAt - EPOCH - at) / 1000 : Infinity;
    const firing = rules.filter(({ alert, isOfShare, threshold }) =>
      alert(at, isOfShare ? settledShare > threshold : leftSeconds < threshold),
    );
    isPaging = firing.some(({ severity }) => severity === 'critical');
    isWarning = firing.some(({ isOfShare }) => isOfShare);
    return {
      isFiring: firing.length > 0,
      isPaging,
      fullAt: forecast && forecast.fullAt - EPOCH,
    };
  };
};

/**
 * `NodeFilesystemSpaceFillingUp` of the node exporter's mixin. It warns if less than 40% is free and a line through the
 * last 6 h reaches 0 within 24 h, and pages at 20% and 4 h; both for 1 h.
 */
export const mixin = (): Watcher => {
  const window: (readonly [hours: number, free: number])[] = [];
  const sums = { x: 0, y: 0, xx: 0, xy: 0 };
  const add = ([x, y]: (typeof window)[number], sign: number): void => {
    sums.x += sign * x;
    sums.y += sign * y;
    sums.xx += sign * x * x;
    sums.xy += sign * x * y;
  };
  const [warning, page] = [createAlert(HOUR), createAlert(HOUR)];
  return (at, usedShare) => {
    const [hours, free] = [at / HOUR, 1 - usedShare];
    window.push([hours, free]);
    add([hours, free], 1);
    for (const oldest of window.splice(0, window.length - (6 * HOUR) / SCRAPE_MS)) add(oldest, -1);
    const count = window.length;
    const slope = (sums.xy - (sums.x * sums.y) / count) / (sums.xx - sums.x ** 2 / count);
    const now = (sums.y - slope * sums.x) / count + slope * hours;
    const isPaging = page(at, free < 0.2 && now + 4 * slope < 0);
    const isFiring = warning(at, free < 0.4 && now + 24 * slope < 0) || isPaging;
    return { isFiring, isPaging, fullAt: slope < 0 ? at - (HOUR * now) / slope : null };
  };
};
