import { RESOURCES } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';

import { BURST_SHARE, createForecaster, fallsIn, LASTING_SHARE, NEAR_SHARE } from './forecast.ts';
import type { Forecast } from './forecast.ts';
import { COARSEST_MS, History } from './history.ts';
import type { Past } from './past.ts';
import type { LimitReading } from './readings.ts';
import { courseOf, LEAST_RISE, routineOf } from './routine.ts';
import type { Routine } from './routine.ts';

/** A limit with what its history says. */
export interface Outlook {
  readonly allowed: number;
  readonly usedShare: number;
  /** The share that warnings judge: without a routine rise, and slow to fall while one of them fires. */
  readonly settledShare: number;
  readonly isFull: boolean;
  readonly forecast: Forecast | null;
  /** Since when so little is left that a member may fail; null: there is room. */
  readonly reachedAt: Ms | null;
}

/** Which alerts of a limit fire. They outlast a restart and the history. */
export interface Firing {
  readonly isPaging: boolean;
  readonly isWarning: boolean;
}

const HOUR_MS: Ms = 3_600_000;
/** Below this share, nothing is full. */
const FULL_SHARE = 0.995;
/** Nor is it with more room than this, however large it is. */
const AMPLE_BYTES = 10 * 2 ** 30;
/** So few of anything but bytes may be gone in a moment. */
const LAST_FEW = 1000;
/** A warning ends when the use is this far below its threshold, or hasn't reached it for that long. */
const HYSTERESIS = { share: 0.05, spanMs: 24 * HOUR_MS };
/** A routine is learnt at most this often, and whether that is due is checked that often. */
const [RELEARN_MS, RECHECK_MS] = [6 * HOUR_MS, HOUR_MS / 4];
/** A page that began above this share ends only when much has been freed, or the use is below it. */
const BRIM_SHARE = 0.99;
/** Less room than this share is noise of a file system that is simply full. */
const LEAST_ROOM = 0.001;
/** A trend is found again within this time after a gap in the readings. */
const LEARNING_MS: Ms = 300_000;
/** Some systems allocate their logs in files of this size, and fail when the next one doesn't fit. */
const SEGMENT_BYTES = 64 * 2 ** 20;
/** A member may fail between two readings. */
const READ_MS: Ms = 60_000;
/** For how long a limit still counts as reached. */
const AFTERMATH_MS: Ms = 300_000;
/** Programs renew certificates and tokens by four fifths of their lifetime. */
const RENEWED_SHARE = 0.85;
/** A forecast stays unless the new one differs by this share of the time left, so that an alert doesn't flap. */
const STEADY_SHARE = 0.1;

const steadied = (next: Forecast | null, before: Forecast | null, now: Ms): Forecast | null =>
  next !== null &&
  before !== null &&
  Math.abs(next.fullAt - before.fullAt) < STEADY_SHARE * (next.fullAt - now)
    ? { ...next, fullAt: before.fullAt }
    : next;

/** Follows one limit from reading to reading. */
export class TrackedLimit {
  readonly history = new History();
  reading: LimitReading;
  /** When it was last read. */
  seenAt: Ms;
  /** Since when it has been read without a gap. */
  #readSince: Ms;
  outlook: Outlook = {
    allowed: 0,
    usedShare: 0,
    settledShare: 0,
    isFull: false,
    forecast: null,
    reachedAt: null,
  };
  /** Whether the history has the stored samples. */
  isLoaded = false;
  /** The last reading at which it was about to run out. */
  #tight = { at: -Infinity, free: 0 };
  #forecast: ReturnType<typeof createForecaster>;
  #routine: Routine | null = null;
  #learntAt = -Infinity;
  #checkedAt = -Infinity;

  constructor(reading: LimitReading, at: Ms) {
    this.reading = reading;
    this.seenAt = this.#readSince = at;
    this.#forecast = createForecaster(this.history, RESOURCES[reading.labels.resource]);
  }

  /** Call it when the stored samples have been added to the history. */
  noteLoaded(): void {
    this.isLoaded = true;
    this.#forecast = createForecaster(this.history, RESOURCES[this.reading.labels.resource]);
  }

  /** Whether it may still be growing as it did before a gap, such as a stop of Quorate or a step of the clock. */
  isLearning(now: Ms): boolean {
    const { forecast, usedShare } = this.outlook;
    return now - this.#readSince < LEARNING_MS && usedShare >= BURST_SHARE && forecast?.isConfirmed !== true;
  }

  #allowedOf({ allowed, free }: LimitReading): number {
    return allowed ?? Math.max(0, -this.history.range().low, free);
  }

  /** Whether to call `learn` before the next `update`: it is full enough for an alert, and has given something back lately. */
  needsPast(now: Ms): boolean {
    const { reading } = this;
    if (!this.isLoaded || reading.source.has === 'expiry') return false;
    if (now - this.#learntAt < RELEARN_MS || now - this.#checkedAt < RECHECK_MS) return false;
    const allowed = this.#allowedOf(reading);
    if (reading.free > (1 - LASTING_SHARE) * allowed) return false;
    const since = this.history.buckets(COARSEST_MS).filter(({ at }) => at > this.#learntAt - COARSEST_MS);
    if (fallsIn(since, LEAST_RISE * allowed).length > 0) return true;
    this.#checkedAt = now;
    return false;
  }

  learn(past: Past, now: Ms): void {
    this.#routine = routineOf(past.buckets(), this.#allowedOf(this.reading));
    this.#learntAt = now;
  }

  #recent(spanMs: Ms, now: Ms): ReturnType<History['merged']> {
    return this.history.merged().filter(({ at }) => at > now - spanMs);
  }

  /** The share for a warning that fires. */
  #heldShare(share: number, allowed: number, now: Ms): number {
    const highest = Math.max(...this.#recent(HYSTERESIS.spanMs, now).map(({ high }) => high));
    return Math.max(share, Math.min(share + HYSTERESIS.share, 1 + highest / allowed));
  }

  update(reading: LimitReading, now: Ms, { isPaging, isWarning }: Firing): void {
    if (now - this.seenAt > READ_MS) this.#readSince = now;
    this.reading = reading;
    this.seenAt = now;
    const { free, labels } = reading;
    this.history.add(now, -free);
    const { low, high } = this.history.range();
    const allowed = this.#allowedOf(reading);
    const usedShare = allowed > 0 ? 1 - free / allowed : Number(reading.source.has !== 'expiry');
    const { unit } = RESOURCES[labels.resource];
    const isAmple = unit === 'bytes' && free > AMPLE_BYTES;
    const isAtBrim = usedShare >= FULL_SHARE && !isAmple;
    // The last half percent may last for days, unless as much went in the last hour.
    const isFull =
      isAtBrim &&
      (isPaging ||
        free <= (unit === 'bytes' ? SEGMENT_BYTES : LAST_FEW) ||
        this.#recent(HOUR_MS, now).some((bucket) => -bucket.low >= 2 * free));
    const mostFree = -low;
    /** One that has always been this full, such as a partition for booting, is no news. */
    const hasFilled =
      allowed > 0 &&
      (1 - mostFree / allowed < Math.min(usedShare - 0.01, FULL_SHARE) ||
        (mostFree >= LEAST_ROOM * allowed && free < mostFree / 2));
    const lacksSegment = usedShare >= NEAR_SHARE && unit === 'bytes' && free <= SEGMENT_BYTES;
    // Growth also stops when the writer has failed.
    const hasNoRoom =
      isFull ||
      lacksSegment ||
      reading.isReadOnly ||
      (usedShare >= BRIM_SHARE && !isAmple && free <= -2 * high);
    // Growth that has paged has left its course, even if it comes to look like it again.
    const course =
      this.#routine === null || isPaging || usedShare < LASTING_SHARE
        ? null
        : courseOf(this.#routine, this.history, { free, allowed }, now);

    let forecast: Forecast | null = null;
    if (unit === 'expiry')
      forecast = {
        fullAt: now + 1000 * free,
        isConfirmed: usedShare >= RENEWED_SHARE || (isPaging && free <= 0),
        since: now,
      };
    else if ((isFull && hasFilled) || (isPaging && hasNoRoom))
      forecast = { fullAt: now, isConfirmed: true, since: this.outlook.forecast?.since ?? now };
    else {
      const next = steadied(
        this.#forecast({ free, allowed }, now, course, isPaging),
        this.outlook.forecast,
        now,
      );
      // Growth that has paged needs no second proof after a gap, unless room was made meanwhile.
      forecast =
        next !== null && isPaging && usedShare >= BURST_SHARE ? { ...next, isConfirmed: true } : next;
    }

    const isTight = isAtBrim || lacksSegment || (forecast !== null && forecast.fullAt - now <= READ_MS);
    if (isTight && hasFilled) this.#tight = { at: now, free };
    // The last reading of a member that has failed stays for a while, and a crash may free a little.
    const isFreed = usedShare < NEAR_SHARE && free > 2 * this.#tight.free;
    const isReached = now - this.#tight.at <= AFTERMATH_MS && !isFreed;
    const reachedAt = isReached ? (this.outlook.reachedAt ?? now) : null;
    const lastingShare = course?.kind === 'usual' ? 1 + course.base / allowed : usedShare;
    // A warning that fires doesn't end because the usual rise begins.
    const settledShare = isWarning && allowed > 0 ? this.#heldShare(usedShare, allowed, now) : lastingShare;
    this.outlook = { allowed, usedShare, settledShare, isFull, forecast, reachedAt };
  }
}
