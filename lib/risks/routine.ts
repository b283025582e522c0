import type { Ms } from '#lib/model/time.ts';

import type { Bucket, History } from './history.ts';
import { PAST_MS, PAST_STEP_MS } from './past.ts';

/** A growth that ended well: there was room at its peak, and at least half of it was given back. */
interface Rise {
  /** When it began, and when half of it had been given back. */
  readonly from: Ms;
  readonly to: Ms;
  readonly peak: number;
  readonly height: number;
  /** Its fastest growth, per millisecond. */
  readonly pace: number;
  /** No other one of its size came shortly before or after it. */
  readonly isAlone: boolean;
}

/** What a limit has done on earlier days. */
export interface Routine {
  readonly rises: readonly Rise[];
  /** The height of its largest rises, if they keep to one time of day; null: they don't. */
  readonly scheduledHeight: number | null;
}

/**
 * How the present growth compares with a routine. It is `usual` if it has ended well on several days, and `repeated` if only once,
 * a day or some weeks ago. It is `unusual` if it is as large as a scheduled rise, but isn't that one.
 */
export type Course =
  | {
      readonly kind: 'usual' | 'repeated';
      /** Growth that is older isn't explained by it. */
      readonly since: Ms;
      /** The level that it started from. */
      readonly base: number;
    }
  | { readonly kind: 'unusual' };

const DAY_MS: Ms = 86_400_000;
/** An hour for summer time, and one for a start that varies. */
const SLACK_MS: Ms = 7_200_000;
/** A smaller share of the limit is no rise. */
export const LEAST_RISE = 0.03;
/** Rises are looked for at these shares of the whole range, so that a weekly backup doesn't hide the nightly ones. */
const SCALES = [1 / 2, 1 / 4, 1 / 8];
/** Of each scale. That is a week of hourly rises. */
const MAX_RISES = 200;
/** A rise that left less than this share free has only just ended well. */
const LEAST_ROOM = 0.02;
/** One precedent may have been a runaway that somebody stopped, so it must have left more. */
const LEAST_ROOM_ONCE = 0.05;
/** Heights and paces within this factor are alike. */
const ALIKE = 1.5;
/** Less than this share of the limit is noise. */
const NOISE = 0.01;
/** A pace that was too fast counts for this many steps, even if the growth has slowed since. */
const PACE_STEPS = 8;
/** Beyond its usual peak, a rise gets no more tolerance than leaves this time for a page. */
const LAST_MS: Ms = 180_000;
/** But it gets what it gains in this time, since its true peaks lay between two samples. */
const UNSEEN_MS: Ms = 30_000;

/** The positions of each trough, the peak after it, and the next trough. The level moves by more than `least` between them. */
const swingsIn = (buckets: readonly Bucket[], least: number): [number, number, number][] => {
  const swings: [number, number, number][] = [];
  const levelOf = (i: number): number => buckets[i]?.high ?? 0;
  let [trough, peak]: [number, number | null] = [0, null];
  for (const [i, { high }] of buckets.entries()) {
    if (peak !== null) {
      if (high > levelOf(peak)) peak = i;
      else if (high < levelOf(peak) - least) {
        swings.push([trough, peak, i]);
        [trough, peak] = [i, null];
      }
    } else if (high > levelOf(trough) + least) peak = i;
    else if (high <= levelOf(trough)) {
      trough = i;
      swings.at(-1)?.splice(2, 1, i);
    }
  }
  return swings;
};

/** Over two steps, which evens out files that are written one by one. */
const paceAt = (buckets: readonly Bucket[], i: number): number => {
  const [before, after] = [buckets[Math.max(0, i - 2)], buckets[i]];
  return before === undefined || after === undefined || i === 0
    ? 0
    : (after.high - before.high) / (after.at - before.at);
};

const lowestOf = (buckets: readonly Bucket[]): number =>
  buckets.reduce((lowest, { low }) => Math.min(lowest, low), Infinity);

const risesIn = (buckets: readonly Bucket[], least: number, allowed: number): Rise[] => {
  const rises = swingsIn(buckets, least)
    .slice(-MAX_RISES)
    .flatMap(([trough, top, next]) => {
      const up = buckets.slice(trough, top + 1);
      const [bottom = 0, peak = 0] = [up[0]?.high, up.at(-1)?.high];
      const from = up.findLast(({ high }) => high <= bottom + (peak - bottom) / 10)?.at;
      if (from === undefined || peak > -LEAST_ROOM * allowed) return [];
      const height = peak - lowestOf(up.filter(({ at }) => at > from - SLACK_MS));
      const to = buckets.slice(top, next + 1).find(({ low }) => low <= peak - height / 2)?.at;
      const pace = up.reduce((fastest, _bucket, i) => Math.max(fastest, paceAt(up, i)), 0);
      return to === undefined ? [] : { from, to, peak, height, pace };
    });
  return rises.map((rise, i) => ({
    ...rise,
    isAlone:
      rise.from - (rises[i - 1]?.to ?? -Infinity) > 2 * SLACK_MS &&
      (rises[i + 1]?.from ?? Infinity) - rise.to > 2 * SLACK_MS,
  }));
};

/** Learns the rises of a limit from the buckets of its `Past`. */
export const routineOf = (buckets: readonly Bucket[], allowed: number): Routine => {
  const range = buckets.reduce((highest, { high }) => Math.max(highest, high), -Infinity) - lowestOf(buckets);
  const leasts = new Set(SCALES.map((scale) => Math.max(scale * range, LEAST_RISE * allowed)));
  const [largest = [], ...smaller] = [...leasts].map((least) => risesIn(buckets, least, allowed));
  const last = largest.at(-1);
  const isScheduled =
    last !== undefined &&
    largest.length >= 3 &&
    largest.every(({ from, isAlone }) => isAlone && (last.from - from + SLACK_MS) % DAY_MS < 2 * SLACK_MS);
  // Most rises are found at each scale. The largest knows best whether others of their size are near.
  const rises = new Map(
    [largest, ...smaller]
      .flat()
      .toReversed()
      .map((rise) => [`${rise.from} ${rise.to}`, rise]),
  );
  return { rises: [...rises.values()], scheduledHeight: isScheduled ? last.height : null };
};

/** A rise that was under way at this time of day, that many days ago. */
interface Precedent extends Rise {
  readonly days: number;
}

const precedentsAt = (rises: readonly Rise[], now: Ms): Precedent[] => {
  const found: Precedent[] = [];
  for (const rise of rises) {
    const period = rise.to - rise.from > DAY_MS + SLACK_MS ? 7 : 1;
    const most = period * Math.floor((now - rise.from + SLACK_MS) / (period * DAY_MS));
    for (let days = most; days > 0 && now - days * DAY_MS <= rise.to + SLACK_MS; days -= period)
      if (days <= 7 || (days % 7 === 0 && days * DAY_MS < PAST_MS)) found.push({ ...rise, days });
  }
  return found;
};

/** @returns null if the routine says nothing about the present */
export const courseOf = (
  { rises, scheduledHeight }: Routine,
  history: History,
  { free, allowed }: { readonly free: number; readonly allowed: number },
  now: Ms,
): Course | null => {
  const precedents = precedentsAt(rises, now);
  if (precedents.length === 0 && scheduledHeight === null) return null;
  const [level, noise] = [-free, NOISE * allowed];
  const fine = history.buckets(PAST_STEP_MS);
  const pace = Math.max(...fine.map((_bucket, i) => paceAt(fine, i)).slice(-PACE_STEPS), 0);
  const recent = history.merged();

  /** @returns the level that the present growth started from; null: it doesn't follow this precedent */
  const baseAlong = ({ from, days, peak, height, isAlone, ...usual }: Precedent): number | null => {
    if (pace > ALIKE * usual.pace + noise / (2 * PAST_STEP_MS)) return null;
    const run = recent.filter(({ at }) => at > from + days * DAY_MS - SLACK_MS);
    const base = Math.min(level, lowestOf(run));
    const top = Math.max(peak, base + height);
    if (top > -LEAST_ROOM * allowed) return null;
    const spare = Math.max(-top - pace * LAST_MS, pace * UNSEEN_MS + noise);
    if (level > top + Math.min(-top / 2, height / 4 + noise, spare)) return null;
    const isOver = isAlone && swingsIn(run, height / ALIKE).length > 0;
    return isOver ? null : base;
  };

  let repeated: Course | null = null;
  for (const precedent of precedents) {
    const { from, to, days, height, peak } = precedent;
    const isUsual = precedents.some(
      (other) =>
        other.days !== days && (other.to < from || other.from > to) && ALIKE * other.height >= height,
    );
    const counts = isUsual || ((days === 1 || days % 7 === 0) && peak <= -LEAST_ROOM_ONCE * allowed);
    const base = counts ? baseAlong(precedent) : null;
    if (base === null) continue;
    // A rise that starts gently has a trend long before it is noticeable.
    const since = from + days * DAY_MS - SLACK_MS - (to - from) / 2;
    if (isUsual) return { kind: 'usual', since, base };
    repeated = { kind: 'repeated', since, base };
  }
  if (repeated !== null || scheduledHeight === null) return repeated;
  const gain = level - lowestOf(recent.filter(({ at }) => at > now - DAY_MS));
  return gain >= scheduledHeight / 2 ? { kind: 'unusual' } : null;
};
