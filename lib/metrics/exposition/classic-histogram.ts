import { CUSTOM_SCHEMA, NO_BUCKETS } from '#lib/model/series/histogram.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { labelsKey } from '#lib/model/series/labels.ts';

import type { ExposedSample } from './draft.ts';
import { parseNumber } from './number.ts';

/** A classic histogram. Its buckets count all observations up to their bound. */
export interface ClassicHistogram {
  readonly buckets: readonly { readonly bound: number; readonly count: number }[];
  /** Null if it isn't exposed. */
  readonly count: number | null;
  readonly sum: number;
}

/** Converts a classic histogram to one with custom buckets. Null if its counts contradict each other. */
export const toCustomBuckets = (classic: ClassicHistogram, isGauge: boolean): Histogram | null => {
  const sorted = classic.buckets
    .toSorted((a, b) => a.bound - b.bound)
    .filter(({ bound }, i, all) => i === 0 || bound !== all[i - 1]?.bound);
  const count = classic.count ?? sorted.at(-1)?.count ?? 0;
  if (sorted.at(-1)?.bound !== Number.POSITIVE_INFINITY)
    sorted.push({ bound: Number.POSITIVE_INFINITY, count });
  if (sorted.at(-1)?.count !== count) return null;
  const indexes: number[] = [];
  const counts: number[] = [];
  let before = 0;
  for (const [index, bucket] of sorted.entries()) {
    if (!(bucket.count >= before)) return null;
    if (bucket.count > before) {
      indexes.push(index);
      counts.push(bucket.count - before);
    }
    before = bucket.count;
  }
  return {
    schema: CUSTOM_SCHEMA,
    count,
    sum: classic.sum,
    zeroThreshold: 0,
    zeroCount: 0,
    positive: { indexes, counts },
    negative: NO_BUCKETS,
    bounds: sorted.slice(0, -1).map(({ bound }) => bound),
    isGauge,
  };
};

const SERIES = /^(.*)_(bucket|count|sum)$/s;

/** The series of one classic histogram that follow each other in a text. */
interface Joining {
  readonly key: string;
  readonly labels: Labels;
  readonly series: ExposedSample[];
  readonly buckets: { bound: number; count: number }[];
  count: number | null;
  sum: number;
}

/** Joins the series of classic histograms in a text to histograms with custom buckets. */
export class HistogramJoiner {
  readonly #keepsClassic: boolean;
  readonly #emit: (sample: ExposedSample) => void;
  #joining: Joining | null = null;

  /** @param keepsClassic whether to emit the classic series, too */
  constructor(keepsClassic: boolean, emit: (sample: ExposedSample) => void) {
    this.#keepsClassic = keepsClassic;
    this.#emit = emit;
  }

  /** @param family the last `# TYPE` */
  add(sample: ExposedSample, family: { readonly metric: string; readonly type: string }): void {
    if (family.type !== 'histogram' || typeof sample.value !== 'number') {
      this.end();
      this.#emit(sample);
      return;
    }
    const { __name__: name = '', le, ...others } = sample.labels();
    const [, metric = '', part = ''] = SERIES.exec(name) ?? [];
    const bound = le === undefined ? null : parseNumber(Buffer.from(le), 0, le.length);
    if (metric !== family.metric || (part === 'bucket' && (bound === null || Number.isNaN(bound)))) {
      this.end();
      this.#emit(sample);
      return;
    }
    const labels = { ...others, __name__: metric };
    const key = `\u0000${labelsKey(labels)}`;
    if (this.#joining?.key !== key) this.end();
    const joining: Joining = (this.#joining ??= {
      key,
      labels,
      series: [],
      buckets: [],
      count: null,
      sum: 0,
    });
    const { key: own, at, value, stampMs, exemplars } = sample;
    const all = sample.labels();
    joining.series.push({ key: own, at, value, stampMs, exemplars, labels: () => all });
    if (part === 'bucket') joining.buckets.push({ bound: bound ?? 0, count: value });
    else if (part === 'count') joining.count = value;
    else joining.sum = value;
  }

  /** Emits what was joined last. A histogram that can't be converted keeps its classic series. */
  end(): void {
    const joining = this.#joining;
    if (joining === null) return;
    this.#joining = null;
    const { key, labels, series } = joining;
    const histogram = toCustomBuckets(joining, false);
    if (histogram === null || this.#keepsClassic) for (const sample of series) this.#emit(sample);
    if (histogram === null) return;
    this.#emit({
      key,
      at: series[0]?.at ?? 0,
      value: histogram,
      stampMs: series.at(-1)?.stampMs ?? null,
      // Without a time of their own, exemplars of histograms couldn't be distinguished.
      exemplars: series.flatMap(({ exemplars }) => exemplars.filter(({ at }) => at !== null)),
      labels: () => labels,
    });
  }
}
