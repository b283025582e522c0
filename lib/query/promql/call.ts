import type { Histogram, SampleValue } from '#lib/model/series/histogram.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Annotations } from './annotations.ts';
import type { Call } from './ast.ts';
import type { QuerySteps } from './selection.ts';
import type { VectorSample } from './value.ts';
import type { Window } from './window.ts';
import type { Work } from './work.ts';

/** A call with its numbers and strings at one time, in the order in which they were written. */
export interface CallInput {
  readonly call: Call;
  readonly at: Ms;
  readonly steps: QuerySteps;
  readonly scalars: readonly number[];
  readonly strings: readonly string[];
  readonly notes: Annotations;
}

/** Calculates a value from that of one series. Null: it has none. */
export type NumberFunction = (value: number, input: CallInput) => number | null;

/** Calculates a value from that of one series, if it is a histogram. */
export type HistogramFunction = (histogram: Histogram) => SampleValue;

/** Calculates a value from the samples of one series in a range. Null: it has none. */
export type RangeFunction = (window: Window, input: CallInput) => SampleValue | null;

/** The input of a function that needs all series at once. */
export interface VectorInput extends CallInput {
  readonly vector: readonly VectorSample[];
}

export type VectorFunction = (input: VectorInput, work: Work) => Task<readonly VectorSample[]>;
