import type { PointColumns } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import { meanOf, sumOf } from './kahan.ts';
import { isChange } from './over-time.ts';
import { DELTA, extrapolation, INCREASE, RATE, type RateKind } from './rate.ts';
import type { RowWriter } from './row.ts';
import type { Span } from './window.ts';

/**
 * The windows of a series of plain numbers at all steps. The most common functions read them in one loop each, which
 * takes half the time of moving a `Window` and calling a function at each step.
 */
export class AllWindows {
  readonly froms: Float64Array;
  readonly tos: Float64Array;
  /** At each step, the index of the first sample, and the index after the last one. */
  readonly firsts: Int32Array;
  readonly ends: Int32Array;

  /** @param spans ascending; each excludes its start */
  constructor(spans: readonly Span[]) {
    this.froms = Float64Array.from(spans, ({ from }) => from);
    this.tos = Float64Array.from(spans, ({ to }) => to);
    this.firsts = new Int32Array(spans.length);
    this.ends = new Int32Array(spans.length);
  }

  /** Finds the windows of the next series. @returns the number of samples in all of them */
  locate(instants: readonly Ms[]): number {
    const { froms, tos, firsts, ends } = this;
    const { length } = instants;
    let [first, end, samples] = [0, 0, 0];
    if (length > 0 && (instants[length - 1] ?? 0) <= (tos[0] ?? 0)) end = length; // as in every instant query
    for (let step = 0; step < tos.length; step += 1) {
      while (end < length && (instants[end] ?? 0) <= (tos[step] ?? 0)) end += 1;
      while (first < end && (instants[first] ?? 0) <= (froms[step] ?? 0)) first += 1;
      firsts[step] = first;
      ends[step] = end;
      samples += end - first;
    }
    return samples;
  }

  /**
   * Adds the samples of each window to the statistics of its step.
   * @param entered only counts those that the window before didn't have
   */
  count(read: Float64Array, entered: Float64Array): void {
    const { firsts, ends } = this;
    for (let step = 0, before = 0; step < ends.length; step += 1) {
      const first = firsts[step] ?? 0;
      const end = ends[step] ?? 0;
      read[step] = (read[step] ?? 0) + end - first;
      entered[step] = (entered[step] ?? 0) + end - Math.max(first, before);
      before = end;
    }
  }
}

/** Writes the values of a series at all steps. @returns false if it leaves the series to the function of one window */
export type AllStepsFunction = (points: PointColumns, windows: AllWindows, writer: RowWriter) => boolean;

const hasReset = (values: readonly number[]): boolean => {
  for (let i = 1; i < values.length; i += 1) if ((values[i] ?? 0) < (values[i - 1] ?? 0)) return true;
  return false;
};

const extrapolated =
  (kind: RateKind): AllStepsFunction =>
  ({ instants, values }, { froms, tos, firsts, ends }, writer) => {
    if (kind.counter && hasReset(values)) return false;
    for (let step = 0; step < ends.length; step += 1) {
      const first = firsts[step] ?? 0;
      const last = (ends[step] ?? 0) - 1;
      if (last <= first) continue;
      const start = values[first] ?? 0;
      const change = (values[last] ?? 0) - start;
      const sampled = {
        firstAt: instants[first] ?? 0,
        lastAt: instants[last] ?? 0,
        count: last - first + 1,
        from: froms[step] ?? 0,
        to: tos[step] ?? 0,
      };
      writer.set(step, change * extrapolation(sampled, kind, start, change));
    }
    return true;
  };

const totals =
  (isMean: boolean): AllStepsFunction =>
  ({ values }, { firsts, ends }, writer) => {
    for (let step = 0; step < ends.length; step += 1) {
      const first = firsts[step] ?? 0;
      const end = ends[step] ?? 0;
      if (end > first) writer.set(step, isMean ? meanOf(values, first, end) : sumOf(values, first, end));
    }
    return true;
  };

/** Counts the changes up to the first and up to the last sample of each window. */
const changes: AllStepsFunction = ({ values }, { firsts, ends }, writer) => {
  let [first, last, count] = [0, 0, 0];
  for (let step = 0; step < ends.length; step += 1) {
    const end = ends[step] ?? 0;
    if (end === firsts[step]) continue;
    for (; last + 1 < end; last += 1) if (isChange(values[last] ?? 0, values[last + 1] ?? 0)) count += 1;
    for (; first < (firsts[step] ?? 0); first += 1)
      if (isChange(values[first] ?? 0, values[first + 1] ?? 0)) count -= 1;
    writer.set(step, count);
  }
  return true;
};

/** The same results as `WINDOW_FUNCTIONS`, to the bit. */
export const ALL_STEPS_FUNCTIONS: Readonly<Record<string, AllStepsFunction>> = {
  rate: extrapolated(RATE),
  increase: extrapolated(INCREASE),
  delta: extrapolated(DELTA),
  avg_over_time: totals(true),
  sum_over_time: totals(false),
  changes,
};
