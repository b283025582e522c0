import type { Ms } from '#lib/model/time.ts';

interface Point {
  readonly at: Ms;
  /** The next record to be written. */
  readonly end: number;
}

/** Between readings that are this close, or close compared with their age, a log is taken to grow evenly. */
const CLOSE_MS: Ms = 90_000;
const CLOSE_SHARE = 1 / 8;

/** Remembers how long a log was, so that the age of a record is known without reading the record. */
export interface LogGrowth {
  /** @param needed the first record whose age may still be asked for */
  add(at: Ms, end: number, needed: number): void;
  /** The next record to be written, as last reported. */
  end(): number | null;
  /**
   * For how long a record has existed at least; null if it was there when the log was first read, and that was only
   * once.
   */
  ageMs(record: number): Ms | null;
}

export const createLogGrowth = (): LogGrowth => {
  let points: readonly Point[] = [];
  const isClose = (from: Point, to: Point): boolean =>
    to.at - from.at <= ((points.at(-1)?.at ?? to.at) - to.at) * CLOSE_SHARE;

  /** Old points may be farther apart: their distance matters less, the older they are. */
  const thinOut = (): void => {
    const kept: Point[] = [];
    for (const [i, point] of points.entries()) {
      const [last, next] = [kept.at(-1), points[i + 1]];
      if (last === undefined || next === undefined || !isClose(last, next)) kept.push(point);
    }
    points = kept;
  };

  return {
    add: (at, end, needed) => {
      const last = points.at(-1);
      // A log becomes shorter if its topic is created again, or if a leader that wasn't in sync takes over.
      const before = last === undefined || end < last.end ? [] : points;
      const first = before.findLastIndex((point) => point.end <= needed);
      points = [...before.slice(Math.max(0, first)), { at, end }];
      thinOut();
    },
    end: () => points.at(-1)?.end ?? null,
    ageMs: (record) => {
      const now = points.at(-1)?.at ?? 0;
      const i = points.findIndex(({ end }) => end > record);
      const [before, after] = [points[i - 1], points[i]];
      if (after === undefined) return null;
      if (before === undefined) return after.at === now ? null : now - after.at;
      const isEven = after.at - before.at <= CLOSE_MS || isClose(before, after);
      const share = (record + 1 - before.end) / (after.end - before.end);
      return now - (isEven ? before.at + share * (after.at - before.at) : after.at);
    },
  };
};
