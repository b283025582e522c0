import type { Ms } from '#lib/model/time.ts';

import { FINEST_MS } from './history.ts';
import type { Bucket, History } from './history.ts';

/** A straight line through the highs of the latest buckets. */
export interface Trend {
  readonly from: Ms;
  readonly to: Ms;
  /** The line's level at `to`. */
  readonly level: number;
  /** Per millisecond, with its standard error. */
  readonly slope: number;
  readonly slopeError: number;
  /** How far below the line noise and short cycles take the level. */
  readonly spread: number;
}

/** Two lines would fit fewer points exactly. */
const MIN_POINTS = 5;
/** At the coarsest resolution, they cover a day with its backup. */
const MIN_COARSE_POINTS = 8;
/** A slope counts if it is this many standard errors. */
const MIN_SIGNIFICANCE = 6;
/** Two lines replace one if they remove this many variances from the squared error. */
const MIN_GAIN = 16;
/** Real growth is never quite steady. Deviations below this share of it begin no new trend. */
const MIN_NOISE = 0.03;

/** Returns a least-squares fit for any range of points, in constant time. */
const createFit = (xs: readonly number[], ys: readonly number[]) => {
  const totals = (term: (x: number, y: number) => number): ((from: number, to: number) => number) => {
    const sums = [0];
    for (const [i, x] of xs.entries()) sums.push((sums[i] ?? 0) + term(x, ys[i] ?? 0));
    return (from, to) => (sums[to] ?? 0) - (sums[from] ?? 0);
  };
  const [sumX, sumY] = [totals((x) => x), totals((_x, y) => y)];
  const [sumXX, sumXY, sumYY] = [totals((x) => x * x), totals((x, y) => x * y), totals((_x, y) => y * y)];
  return (from: number, to: number) => {
    const [count, x, y] = [to - from, sumX(from, to), sumY(from, to)];
    const xx = sumXX(from, to) - (x * x) / count;
    const xy = sumXY(from, to) - (x * y) / count;
    const slope = count > 1 ? xy / xx : 0;
    const squaredError = Math.max(0, sumYY(from, to) - (y * y) / count - slope * xy);
    return { slope, intercept: (y - slope * x) / count, squaredError, xx };
  };
};

/** The first point after the last change of direction or pace, by binary segmentation. */
const lastChange = (fit: ReturnType<typeof createFit>, ys: readonly number[], from: number): number => {
  const end = ys.length;
  if (end - from < MIN_POINTS) return from;
  let best = { at: from, squaredError: Infinity };
  for (let at = from + 1; at <= end - 2; at += 1) {
    const squaredError = fit(from, at).squaredError + fit(at, end).squaredError;
    if (squaredError < best.squaredError) best = { at, squaredError };
  }
  const part = ys.slice(from);
  const least = MIN_NOISE * (Math.max(...part) - Math.min(...part));
  const variance = Math.max(best.squaredError / (end - from - 4), least ** 2);
  const gain = fit(from, end).squaredError - best.squaredError;
  return least > 0 && gain > MIN_GAIN * variance ? lastChange(fit, ys, best.at) : from;
};

const median = (values: readonly number[]): number =>
  values.toSorted((a, b) => a - b)[values.length >> 1] ?? 0;

const stepsOf = (run: readonly Bucket[]): number[] =>
  run.slice(1).map(({ high }, i) => high - (run[i]?.high ?? high));

/** Whether steps that stand out from the others make up most of a rise, as an import and a backup would. */
const isInJumps = (run: readonly Bucket[], rise: number): boolean => {
  const steps = stepsOf(run);
  const usual = median(steps);
  const noise = 5 * median(steps.map((step) => Math.abs(step - usual)));
  const [largest = 0, second = 0] = steps
    .map((step) => Math.max(0, step - usual - noise))
    .sort((a, b) => b - a);
  return largest + second > rise / 2;
};

/**
 * The growth that goes on until the last bucket; null: there is none, or noise could explain it.
 * @param isCoarse each bucket has many samples. They hide much, so it takes more of them.
 */
export const trendOf = (buckets: readonly Bucket[], isCoarse: boolean): Trend | null => {
  const minBuckets = isCoarse ? MIN_COARSE_POINTS : MIN_POINTS;
  const last = buckets.at(-1);
  if (last === undefined || buckets.length < minBuckets) return null;
  const ys = buckets.map(({ high }) => high - last.high);
  const fit = createFit(
    buckets.map(({ at }) => at - last.at),
    ys,
  );
  const first = lastChange(fit, ys, 0);
  const run = buckets.slice(first);
  if (run.length < minBuckets) return null;
  const { slope, intercept, squaredError, xx } = fit(first, buckets.length);
  const deviation = Math.sqrt(squaredError / (run.length - 2));
  const slopeError = deviation / Math.sqrt(xx);
  if (!(slope > MIN_SIGNIFICANCE * slopeError)) return null;
  const from = run[0]?.at ?? last.at;
  if (isCoarse && isInJumps(run, slope * (last.at - from))) return null;
  const stepMs = (last.at - from) / (run.length - 1);
  const swing = Math.max(0, median(run.map(({ low, high }) => high - low)) - slope * stepMs);
  return {
    from,
    to: last.at,
    level: last.high + intercept,
    slope,
    slopeError,
    spread: swing + 4 * deviation,
  };
};

/** Uneven growth counts as going on if it has had a new high within this many buckets. */
const RECENT_POINTS = 3;

/**
 * The average growth since the lowest level, for growth that changes its pace too often to have a trend. Null: it has ended,
 * or is one or two jumps.
 */
export const averageOf = (buckets: readonly Bucket[]): Trend | null => {
  const highs = buckets.map(({ high }) => high);
  const [lowest, highest] = [Math.min(...highs), Math.max(...highs)];
  const run = buckets.slice(highs.findLastIndex((high) => high <= lowest + MIN_NOISE * (highest - lowest)));
  const [first, last] = [run[0], run.at(-1)];
  if (first === undefined || last === undefined || run.length < MIN_POINTS) return null;
  const rise = last.high - first.high;
  const earlier = Math.max(...highs.slice(0, -RECENT_POINTS));
  const [largest = 0, second = 0] = stepsOf(run).sort((a, b) => b - a);
  if (last.high - earlier <= MIN_NOISE * rise || largest + second > 0.75 * rise) return null;
  return {
    from: first.at,
    to: last.at,
    level: last.high,
    slope: rise / (last.at - first.at),
    slopeError: 0,
    spread: 0,
  };
};

/**
 * Whether a growth has paused for much longer than it ever did. A line still fits for a while after its end, above all at a
 * coarse resolution.
 * @param leastMs a shorter pause doesn't count
 */
export const hasStopped = (
  history: History,
  { from, slope, spread }: Trend,
  leastMs: Ms,
  now: Ms,
): boolean => {
  // The spread also grows when the line no longer fits. Only noise takes the level down.
  let [highest, noise] = [-Infinity, 0];
  for (const { low, high } of history.buckets(FINEST_MS)) {
    noise = Math.max(noise, highest - low);
    highest = Math.max(highest, high);
  }
  const advance = Math.max(slope * FINEST_MS, Math.min(spread, noise) / 2);
  const [first, ...later] = history.merged().filter(({ at }) => at >= from);
  if (first === undefined) return false;
  let [last, longestMs] = [first, advance / slope];
  for (const bucket of later) {
    if (bucket.high < last.high + advance) continue;
    longestMs = Math.max(longestMs, bucket.at - bucket.stepMs - last.at);
    last = bucket;
  }
  return now - last.at > Math.max(leastMs, 3 * longestMs);
};
