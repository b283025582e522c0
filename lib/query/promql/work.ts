import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { tooManySamples } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';

/** Processing this many samples takes well under a millisecond. */
const PIECE = 500;
/** So many numbers in columns take about as long as other work takes for one sample. */
export const NUMBERS_PER_SAMPLE = 8;

/** A sample in columns takes about as much memory as this many characters of a label set and its key. */
const CHARACTERS_PER_SAMPLE = 16;

/** The memory of a label set, counted in samples. */
export const samplesOf = (labels: Labels): number => {
  let characters = 0;
  for (const name in labels) characters += name.length + (labels[name]?.length ?? 0);
  return Math.floor(characters / CHARACTERS_PER_SAMPLE);
};

const runsOf = (indexes: readonly number[]): number =>
  indexes.filter((index, i) => i === 0 || index !== (indexes[i - 1] ?? 0) + 1).length;

/**
 * A histogram counted in samples, as Prometheus does: its size in memory there, 16 bytes for each sample. Every run of
 * neighboring buckets takes 8 bytes more.
 */
export const samplesOfHistogram = ({ positive, negative, bounds }: Histogram): number => {
  const buckets = positive.counts.length + negative.counts.length;
  const runs = runsOf(positive.indexes) + runsOf(negative.indexes);
  return Math.floor((176 + 8 * (buckets + runs + (bounds?.length ?? 0))) / 16);
};

/** Statistics about the samples of a query. */
export interface WorkDone {
  /** Samples returned by selectors, over all steps. */
  readonly queryable: number;
  /** The most samples held at once. */
  readonly peak: number;
  /** `queryable` for each step. */
  readonly perStep: ReadonlyMap<number, number>;
  /** The samples that each step read. Those that an earlier window had aren't read again. */
  readonly readPerStep: ReadonlyMap<number, number>;
  /** The series that selectors found. */
  readonly series: number;
}

/**
 * Counts the samples that a query processes and holds. It has no clock: it signals when to yield, and the caller
 * checks the time.
 */
export class Work implements WorkDone {
  queryable = 0;
  peak = 0;
  readonly perStep = new Map<number, number>();
  readonly readPerStep = new Map<number, number>();
  series = 0;
  private held = 0;
  private sinceRest = 0;
  private readonly mostHeld: number;
  private readonly onHeld: (samples: number) => void;

  /** @param onHeld called with the change in the number of samples held; if it throws, the query ends */
  constructor(mostHeld: number, onHeld: (samples: number) => void) {
    this.mostHeld = mostHeld;
    this.onHeld = onHeld;
  }

  /** @returns whether the caller should yield */
  touch(samples = 1): boolean {
    this.sinceRest += samples;
    if (this.sinceRest < PIECE) return false;
    this.sinceRest = 0;
    return true;
  }

  /** Notes work in a place where the caller can't yield. The next `touch` includes it. */
  spend(samples: number): void {
    this.sinceRest += samples;
  }

  /** Counts samples as held. A negative number releases them. @throws PromqlEvalError if there are too many */
  hold(samples: number): void {
    this.held += samples;
    this.peak = Math.max(this.peak, this.held);
    if (this.held > this.mostHeld) throw tooManySamples();
    this.onHeld(samples);
  }

  /** Counts samples that a selector returned at a step of the query. */
  count(step: number, samples: number): void {
    this.queryable += samples;
    this.perStep.set(step, (this.perStep.get(step) ?? 0) + samples);
  }

  /** Counts samples that were read for a step of the query. */
  countRead(step: number, samples: number): void {
    this.readPerStep.set(step, (this.readPerStep.get(step) ?? 0) + samples);
  }
}

/** What a part of a query holds until it is done. */
export class Holding {
  readonly #work: Work;
  #size = 0;

  constructor(work: Work) {
    this.#work = work;
  }

  /** @throws PromqlEvalError if the query holds too much */
  add(samples: number): void {
    this.#size += samples;
    this.#work.hold(samples);
  }

  release(): void {
    this.#work.hold(-this.#size);
    this.#size = 0;
  }
}

/** A stable sort that yields regularly. */
export function* sortTask<T>(items: readonly T[], compare: (a: T, b: T) => number, work: Work): Task<T[]> {
  let runs: T[][] = [];
  for (let i = 0; i < items.length; i += PIECE) {
    runs.push(items.slice(i, i + PIECE).sort(compare));
    if (work.touch(PIECE)) yield;
  }
  while (runs.length > 1) {
    const merged: T[][] = [];
    for (let i = 0; i < runs.length; i += 2)
      merged.push(yield* merge(runs[i] ?? [], runs[i + 1] ?? [], compare, work));
    runs = merged;
  }
  return runs[0] ?? [];
}

function* merge<T>(
  left: readonly T[],
  right: readonly T[],
  compare: (a: T, b: T) => number,
  work: Work,
): Task<T[]> {
  const merged: T[] = [];
  let [i, j] = [0, 0];
  while (i < left.length || j < right.length) {
    if (work.touch()) yield;
    const [a, b] = [left[i], right[j]];
    if (a !== undefined && (b === undefined || compare(a, b) <= 0)) {
      merged.push(a);
      i += 1;
    } else if (b !== undefined) {
      merged.push(b);
      j += 1;
    }
  }
  return merged;
}
