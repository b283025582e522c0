import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { PointColumns } from '#lib/model/series/points.ts';
import { PromqlEvalError } from '#lib/model/series/query-error.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { computedLabels, keyOf } from './label-set.ts';
import type { VectorSample } from './value.ts';
import type { HeldSeries } from './window.ts';
import { Holding, samplesOf, samplesOfHistogram, type Work } from './work.ts';

/** One value for each step. */
export interface StepValues {
  /** NaN where the value is a histogram, and anything where there is none. */
  readonly values: ArrayLike<number>;
  readonly histograms: ReadonlyMap<number, Histogram>;
}

/** The values of one series at all steps. Never changed after it was created. */
export interface Row extends StepValues {
  readonly labels: Labels;
  /** 1 at the steps where the series has a value, otherwise 0. */
  readonly has: Uint8Array;
  /** The labels before the metric name was removed from them, if they are known. */
  readonly original?: Labels;
  /** The timestamps of the samples, if they are needed. Otherwise, a value has the time of its step. */
  readonly instants?: Float64Array;
}

export const NO_HISTOGRAMS: ReadonlyMap<number, Histogram> = new Map();

/** The labels lose their metric name only when they are needed, because an aggregation by others never needs them. */
class ComputedRow implements Row {
  readonly original: Labels;
  readonly has: Uint8Array;
  readonly values: ArrayLike<number>;
  readonly histograms: ReadonlyMap<number, Histogram>;
  #labels: Labels | null = null;

  constructor({ labels, has, values, histograms }: Row) {
    this.original = labels;
    this.has = has;
    this.values = values;
    this.histograms = histograms;
  }

  get labels(): Labels {
    return (this.#labels ??= computedLabels(this.original));
  }
}

/** A plain array is much faster to create than a typed one, but the garbage collector has to copy it. */
const MAX_PLAIN_STEPS = 64;

/** Collects the values of one series after another. */
export class RowWriter {
  readonly #length: number;
  /** Shared by all series that have a value at every step. */
  readonly #everywhere: Uint8Array;
  readonly #has: Uint8Array;
  readonly #values: number[] | Float64Array;
  #histograms: Map<number, Histogram> | null = null;
  #count = 0;

  /** @param length the number of steps */
  constructor(length: number) {
    this.#length = length;
    this.#everywhere = new Uint8Array(length).fill(1);
    this.#has = new Uint8Array(length);
    this.#values =
      length > MAX_PLAIN_STEPS ? new Float64Array(length) : Array.from(this.#has, () => Number.NaN);
  }

  /** Sets the value at a step, once at most. */
  set(step: number, value: number): void {
    this.#values[step] = value;
    this.#has[step] = 1;
    this.#count += 1;
  }

  setHistogram(step: number, histogram: Histogram): void {
    this.set(step, Number.NaN);
    (this.#histograms ??= new Map()).set(step, histogram);
  }

  setAny(step: number, value: SampleValue): void {
    if (typeof value === 'number') this.set(step, value);
    else this.setHistogram(step, value);
  }

  /** Ends a series. @returns null if it has no values */
  end(labels: Labels): Row | null {
    if (this.#count === 0) return null;
    const has = this.#count === this.#length ? this.#everywhere : this.#has.slice();
    const row = { labels, has, values: this.#values.slice(), histograms: this.#histograms ?? NO_HISTOGRAMS };
    // `fill` calls into the runtime, which takes longer than all the rest for an instant query.
    if (this.#length === 1) this.#has[0] = 0;
    else this.#has.fill(0);
    this.#histograms = null;
    this.#count = 0;
    return row;
  }
}

/** Ends a series whose values are computed, so that it loses its metric name. @returns null if it has no values */
export const endComputed = (writer: RowWriter, labels: Labels): Row | null => {
  const row = writer.end(labels);
  return row === null ? null : new ComputedRow(row);
};

/** Series that a query holds until it releases them. */
export class HeldRows {
  readonly all: Row[] = [];
  readonly #holding: Holding;

  constructor(work: Work) {
    this.#holding = new Holding(work);
  }

  add(row: Row): void {
    // Labels that only lack a name of the original ones are created when they are needed.
    let size = row.values.length + (row.original === undefined ? samplesOf(row.labels) : 0);
    if (row.histograms.size > 0)
      for (const histogram of row.histograms.values()) size += samplesOfHistogram(histogram);
    this.#holding.add(size);
    this.all.push(row);
  }

  release(): void {
    this.#holding.release();
  }
}

/** The samples of all series at one step. */
export function* vectorAt(rows: readonly Row[], step: number, at: Ms, work: Work): Task<VectorSample[]> {
  const vector: VectorSample[] = [];
  for (const { labels, has, values, histograms, instants } of rows) {
    if (work.touch()) yield;
    if (has[step] === 0) continue;
    const sample = { labels, at: instants?.[step] ?? at, value: values[step] ?? Number.NaN };
    const histogram = histograms.get(step);
    vector.push(histogram === undefined ? sample : { ...sample, histogram });
  }
  return vector;
}

const SAME_LABELS = 'vector cannot contain metrics with the same labelset';

interface GrowingRow extends Row {
  readonly values: Float64Array;
  readonly histograms: Map<number, Histogram>;
}

/** Builds series from the vector of one step after another. */
export class RowTable {
  readonly #length: number;
  readonly #work: Work;
  readonly #holding: Holding;
  readonly #byLabels = new Map<Labels, GrowingRow>();
  readonly #byKey = new Map<string, GrowingRow>();

  /** @param length the number of steps */
  constructor(length: number, work: Work) {
    this.#length = length;
    this.#work = work;
    this.#holding = new Holding(work);
  }

  get rows(): Iterable<Row> {
    return this.#byKey.values();
  }

  release(): void {
    this.#holding.release();
  }

  /** @throws PromqlEvalError if two samples have the same labels */
  *add(step: number, vector: readonly VectorSample[]): Task<void> {
    for (const { labels, value, histogram } of vector) {
      if (this.#work.touch()) yield;
      const row = this.#byLabels.get(labels) ?? this.#rowOf(labels);
      if (row.has[step] === 1) throw new PromqlEvalError(SAME_LABELS);
      row.has[step] = 1;
      row.values[step] = value;
      if (histogram !== undefined) row.histograms.set(step, histogram);
    }
  }

  #rowOf(labels: Labels): GrowingRow {
    const key = keyOf(labels);
    let row = this.#byKey.get(key);
    if (row === undefined) {
      this.#holding.add(this.#length + samplesOf(labels));
      row = {
        labels,
        has: new Uint8Array(this.#length),
        values: new Float64Array(this.#length),
        histograms: new Map(),
      };
      this.#byKey.set(key, row);
    }
    this.#byLabels.set(labels, row);
    return row;
  }
}

const MAX_RUN = 1000;

/**
 * Rejects a result in which two series have the same labels at the same step. Operations that only remove the metric
 * name need no comparison if all series had the same one.
 */
export class Uniqueness {
  readonly #resultOf: (labels: Labels) => Labels;
  /** Series with the same steps. A long array would leave its shorter copies to a collection of the whole heap. */
  readonly #runs: { readonly has: Uint8Array; readonly series: Labels[] }[] = [];
  #lost: string | null = null;
  #isSure = true;

  /** @param resultOf returns the labels of a result from those that were added */
  constructor(resultOf: (labels: Labels) => Labels) {
    this.#resultOf = resultOf;
  }

  /** @param lost the name that the labels lose, if the series differ in everything else; null: they may not */
  add(labels: Labels, has: Uint8Array, lost: string | null): void {
    this.#lost ??= lost;
    this.#isSure &&= lost !== null && lost === this.#lost;
    const run = this.#runs.at(-1);
    if (run?.has === has && run.series.length < MAX_RUN) run.series.push(labels);
    else this.#runs.push({ has, series: [labels] });
  }

  /** @throws PromqlEvalError */
  *check(work: Work): Task<void> {
    if (this.#isSure) return;
    const byKey = new Map<string, Uint8Array[]>();
    for (const { has, series } of this.#runs)
      for (const labels of series) {
        const key = keyOf(this.#resultOf(labels));
        if (work.touch()) yield;
        const others = byKey.get(key);
        if (others === undefined) byKey.set(key, [has]);
        else {
          if (others.some((other) => other.some((one, step) => one === 1 && has[step] === 1)))
            throw new PromqlEvalError(SAME_LABELS);
          others.push(has);
        }
      }
  }
}

/** The points of a series, without the steps where it has none. @param times shared by all that have every step */
const pointsOf = ({ has, values, histograms }: Row, times: Ms[]): PointColumns => {
  if (histograms.size === 0 && !has.includes(0)) {
    const numbers = [...times]; // an array of the right size and kind, which is several times as fast as `[...values]`
    for (let step = 0; step < values.length; step += 1) numbers[step] = values[step] ?? 0;
    return new PointColumns(times, numbers);
  }
  const points = new PointColumns();
  for (let step = 0; step < has.length; step += 1)
    if (has[step] === 1)
      points.push(
        times[step] ?? 0,
        histograms.size === 0 ? (values[step] ?? 0) : (histograms.get(step) ?? values[step] ?? 0),
      );
  return points;
};

/** Joins the points of two series with the same labels. @throws PromqlEvalError if both have one at the same time */
const joined = (a: PointColumns, b: PointColumns): PointColumns => {
  if ((a.instants.at(-1) ?? 0) < (b.instants[0] ?? 0)) {
    const histograms = new Map([
      ...a.histograms,
      ...Array.from(b.histograms, ([i, one]) => [a.length + i, one] as const),
    ]);
    return new PointColumns(a.instants.concat(b.instants), a.values.concat(b.values), histograms);
  }
  const points = new PointColumns();
  let before = Number.NEGATIVE_INFINITY;
  for (const { at, value, histogram } of [...a, ...b].sort((x, y) => x.at - y.at)) {
    if (at === before) throw new PromqlEvalError(SAME_LABELS);
    before = at;
    points.push(at, histogram ?? value);
  }
  return points;
};

/** Collects series as points, which need less memory than rows with gaps. */
export class Matrix {
  readonly #holding: Holding;
  readonly #byKey = new Map<string, HeldSeries>();
  #times: { readonly given: readonly Ms[]; readonly copy: Ms[] } = { given: [], copy: [] };

  constructor(work: Work) {
    this.#holding = new Holding(work);
  }

  release(): void {
    this.#holding.release();
  }

  get series(): HeldSeries[] {
    return [...this.#byKey.values()];
  }

  /** @param labels those in the result */
  add(row: Row, times: readonly Ms[], labels = row.labels): void {
    if (this.#times.given !== times) this.#times = { given: times, copy: [...times] };
    const points = pointsOf(row, this.#times.copy);
    const key = keyOf(labels);
    const known = this.#byKey.get(key);
    let size = points.length;
    for (const histogram of row.histograms.values()) size += samplesOfHistogram(histogram);
    this.#holding.add(known === undefined ? size + samplesOf(labels) : size);
    this.#byKey.set(key, { labels, points: known === undefined ? points : joined(known.points, points) });
  }
}
