import { hasFeature } from '#lib/model/series/features.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';

import { boundsReconciled, histogramIgnored, MIXED_AGGREGATION, mixedBuckets } from './annotations.ts';
import type { Annotations } from './annotations.ts';
import type { Aggregate } from './ast.ts';
import { groupKey, sharedLabels, type GroupedBy } from './grouping.ts';
import { combined, hasDifferentBounds } from './histogram-math.ts';
import { meanOf, sumOf } from './kahan.ts';
import { computedLabels, isDescribing, isNameDropped, METRIC_NAME } from './label-set.ts';
import { RowWriter, type Row } from './row.ts';
import { TOTALS, type Totals } from './totals.ts';
import { Holding, samplesOf, type Work } from './work.ts';

export const groupedBy = ({ without, grouping }: Aggregate): GroupedBy => ({
  names: grouping,
  isWithout: without,
});

/** Aggregations that count histograms like numbers. */
const OF_ANY: ReadonlySet<string> = new Set(['count', 'group']);
/** Aggregations of either numbers or histograms. */
const OF_HISTOGRAMS: Readonly<Record<string, (values: readonly number[]) => number>> = {
  sum: sumOf,
  avg: meanOf,
};

/** Returns a key that two series have in common exactly when they are in the same group. */
export const groupOfRow = (node: Aggregate): ((row: Row) => string) => {
  const keyOf = groupKey(groupedBy(node));
  const ignoresName = !hasFeature('promql-delayed-name-removal') && !node.grouping.some(isDescribing);
  return (row) => keyOf(ignoresName ? (row.original ?? row.labels) : row.labels);
};

interface Group {
  readonly labels: Labels;
  readonly totals: Totals;
  /** 1 at the steps where it has a number. */
  readonly has: Uint8Array;
  /** The series with histograms. */
  readonly others: Row[];
  /** It loses its metric name at the end of the query if any series does. */
  isNameDropped: boolean;
}

/** Aggregates series by group in one pass. Nothing of a series is kept unless it has histograms. */
export class Groups {
  readonly #node: Aggregate;
  readonly #length: number;
  readonly #notes: Annotations;
  readonly #work: Work;
  readonly #holding: Holding;
  readonly #totalsOf: (length: number) => Totals;
  readonly #keyOf: (row: Row) => string;
  /** Names are removed at the end of the query. */
  readonly #keepsNames = hasFeature('promql-delayed-name-removal');
  readonly #groups = new Map<string, Group>();

  /** @param length the number of steps */
  constructor(
    node: Aggregate,
    totalsOf: (length: number) => Totals,
    length: number,
    notes: Annotations,
    work: Work,
  ) {
    this.#node = node;
    this.#totalsOf = totalsOf;
    this.#length = length;
    this.#notes = notes;
    this.#work = work;
    this.#holding = new Holding(work);
    this.#keyOf = groupOfRow(node);
  }

  add(row: Row): void {
    const { has, values, histograms } = row;
    const key = this.#keyOf(row);
    const group = this.#groups.get(key) ?? this.#begin(key, row.labels);
    if (this.#keepsNames) group.isNameDropped ||= isNameDropped(row.labels);
    const isPlain = histograms.size === 0 || OF_ANY.has(this.#node.op);
    if (!isPlain) group.others.push(row);
    const { totals } = group;
    for (let step = 0; step < has.length; step += 1)
      if (has[step] === 1 && (isPlain || !histograms.has(step))) {
        totals.add(step, values[step] ?? Number.NaN);
        group.has[step] = 1;
      }
  }

  #begin(key: string, labels: Labels): Group {
    const shared = sharedLabels(groupedBy(this.#node), labels);
    const group = {
      labels: shared,
      totals: this.#totalsOf(this.#length),
      has: new Uint8Array(this.#length),
      others: [],
      isNameDropped: false,
    };
    this.#holding.add(this.#length + samplesOf(shared));
    this.#groups.set(key, group);
    return group;
  }

  /** The result of each group. */
  *results(emit: (row: Row) => void): Task<void> {
    const writer = new RowWriter(this.#length);
    for (const group of this.#groups.values()) {
      const { labels, totals, has, others } = group;
      for (let step = 0; step < has.length; step += 1) {
        const found =
          others.length === 0
            ? others
            : others.filter((row) => row.has[step] === 1 && row.histograms.has(step));
        if (found.length > 0) {
          const histogram = this.#histogramOf(found, step, has[step] === 1);
          if (histogram !== null) writer.setHistogram(step, histogram);
          if (this.#work.touch(found.length)) yield;
        }
        if (has[step] === 1 && (found.length === 0 || OF_HISTOGRAMS[this.#node.op] === undefined))
          writer.set(step, totals.at(step));
      }
      const row = writer.end(group.isNameDropped ? computedLabels(labels) : labels);
      if (row !== null) emit(row);
      if (this.#work.touch(this.#length)) yield;
    }
    this.#holding.release();
  }

  /** The sum or average of the histograms in a group. Null if there is none. */
  #histogramOf(rows: readonly Row[], step: number, hasNumbers: boolean): Histogram | null {
    const total = OF_HISTOGRAMS[this.#node.op];
    const { place } = this.#node.expr;
    if (total === undefined) {
      this.#notes.inform(histogramIgnored(this.#node.op), place);
      return null;
    }
    if (hasNumbers) {
      this.#notes.warn(MIXED_AGGREGATION, place);
      return null;
    }
    const all = rows.flatMap(({ histograms }) => histograms.get(step) ?? []);
    const other = rows.find(
      ({ histograms }) => (histograms.get(step)?.bounds === null) !== (all[0]?.bounds === null),
    );
    if (other !== undefined) {
      this.#notes.warn(mixedBuckets(other.labels[METRIC_NAME] ?? ''), place);
      return null;
    }
    if (hasDifferentBounds(all)) this.#notes.inform(boundsReconciled('aggregation'), place);
    return combined(
      all.map((histogram) => ({ histogram, sign: 1 })),
      total,
    );
  }
}

export const totalsOf = ({ op }: Aggregate): ((length: number) => Totals) | null => TOTALS[op] ?? null;
