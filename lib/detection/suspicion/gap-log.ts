import { z } from 'zod';

import type { Ms } from '#lib/model/time.ts';

const WEEK_MS = 7 * 86_400_000;
/** Gaps are counted, and forgotten, in periods of this length. */
const PERIOD_MS = 6 * 3_600_000;

const savedPeriods = z.array(
  z.object({
    from: z.number(),
    recordedMs: z.number(),
    /** How many gaps had each length in milliseconds. */
    counts: z.record(z.string(), z.number()),
  }),
);
type Period = z.infer<typeof savedPeriods>[number];

const periodsIn = (saved: string): Period[] => {
  try {
    return savedPeriods.parse(JSON.parse(saved));
  } catch {
    return []; // the chart then says that nothing is recorded yet
  }
};

/** Keeps two digits, so that a period has few different lengths. */
const roundedDown = (ms: Ms): Ms => {
  const unit = 10 ** Math.max(0, Math.floor(Math.log10(ms)) - 1);
  return Math.floor(ms / unit) * unit;
};

/** The silences of a job's nodes that ended without a restart, over the last week. */
export class GapLog {
  #periods: Period[];

  /** @param saved the result of `save` */
  constructor(wall: Ms, saved = '[]') {
    this.#periods = periodsIn(saved);
    this.advance(wall, 0);
  }

  /** Notes that the job was monitored for another `spanMs`, and forgets what is older than a week. */
  advance(wall: Ms, spanMs: Ms): void {
    const last = this.#periods.at(-1);
    if (last !== undefined && wall - last.from < PERIOD_MS) last.recordedMs += spanMs;
    else this.#periods.push({ from: wall, recordedMs: spanMs, counts: {} });
    this.#periods = this.#periods.filter(({ from }) => from + PERIOD_MS > wall - WEEK_MS);
  }

  add(gapMs: Ms): void {
    const { counts = {} } = this.#periods.at(-1) ?? {};
    const length = roundedDown(gapMs);
    counts[length] = (counts[length] ?? 0) + 1;
  }

  /** How many gaps were at least `fromMs`, and shorter than `toMs`. */
  count(fromMs: Ms, toMs: Ms): number {
    return this.#periods
      .flatMap(({ counts }) => Object.entries(counts))
      .filter(([length]) => Number(length) >= fromMs && Number(length) < toMs)
      .reduce((sum, [, count]) => sum + count, 0);
  }

  /** For how much of the week the job was monitored. */
  recordedMs(): Ms {
    return Math.min(
      WEEK_MS,
      this.#periods.reduce((sum, { recordedMs }) => sum + recordedMs, 0),
    );
  }

  save(): string {
    return JSON.stringify(this.#periods);
  }
}
