import type { FoundSeries } from '#lib/model/series/found-series.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import type { LookbackSteps, PointColumns } from '#lib/model/series/points.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Expr } from './ast.ts';
import type { WorkDone } from './work.ts';

/** The source of a query's samples. */
export interface Queryable {
  /**
   * Every series that matches all matchers and has a sample in `[from, to]`, both ends included, with its oldest
   * sample first. Stale markers are samples with `stale` set, and end the series before them. Yields null in
   * between so that the caller can pause.
   * @param steps samples that no step sees may be omitted; null returns all samples
   * @param wantsStarts also reads start timestamps
   */
  select(
    matchers: readonly Matcher[],
    from: Ms,
    to: Ms,
    steps: LookbackSteps | null,
    wantsStarts?: boolean,
  ): Iterable<FoundSeries | null>;
}

/** One element of an instant vector. */
export interface VectorSample {
  readonly labels: Labels;
  readonly at: Ms;
  /** NaN if the sample is a histogram. */
  readonly value: number;
  readonly histogram?: Histogram | undefined;
}

/** One series of a range vector or of a range query's result. */
export interface MatrixSeries {
  readonly labels: Labels;
  readonly points: PointColumns;
}

export type QueryValue =
  | { readonly type: 'scalar'; readonly at: Ms; readonly value: number }
  | { readonly type: 'string'; readonly at: Ms; readonly value: string }
  | { readonly type: 'vector'; readonly samples: readonly VectorSample[] }
  | { readonly type: 'matrix'; readonly series: readonly MatrixSeries[] };

/** The result of a query: its value, and Prometheus's annotations without duplicates. */
export interface QueryResult {
  readonly value: QueryValue;
  /** The values of the expression in `EvalOptions.alongside`. */
  readonly alongside: readonly MatrixSeries[];
  readonly warnings: readonly string[];
  readonly infos: readonly string[];
  readonly work: WorkDone;
}

export interface EvalOptions {
  /**
   * How far back an instant selector searches for the newest sample: `(t − lookback, t]`. As in Prometheus, the
   * default is 5 min.
   */
  readonly lookbackMs: Ms;
  /** How many samples a query may hold at once. If it needs more, it fails with Prometheus's `execution` error. */
  readonly maxSamples: number;
  /** Called with the change in the number of samples held. If it throws, the query ends. */
  readonly onHeld: (samples: number) => void;
  /** Called when the evaluation starts, and when the result is complete and is sorted. */
  readonly onPhase: (begun: 'evaluate' | 'sort') => void;
  /** A part of a range query's expression, from the same tree, whose values are returned, too. */
  readonly alongside: Expr | null;
  /** The step of subqueries that don't set one: the evaluation interval of the configuration. */
  readonly subqueryStepMs: Ms;
  /** Includes both ends of ranges and lookback, like Prometheus 2. Only for comparisons with such a server. */
  readonly closedWindows: boolean;
  /** Leaves out parts that can’t change the value, and so their annotations and their work. */
  readonly isValueOnly: boolean;
}
