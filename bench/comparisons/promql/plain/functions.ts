import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { CALENDAR_FUNCTIONS } from '#lib/query/promql/calendar.ts';
import { histogramVariance } from '#lib/query/promql/histogram-estimates.ts';
import { larger, NUMBER_FUNCTIONS, roundTo, smaller } from '#lib/query/promql/math.ts';

import { sortedByValue } from './aggregate.ts';
import { fractions, quantiles } from './buckets.ts';
import { computed, isHistogram, isNumber, withLabel } from './vector.ts';
import type { Vector } from './vector.ts';

/** @param scalars with `strings`, the other arguments of the call */
type VectorFunction = (vector: Vector, scalars: readonly number[], strings: readonly string[]) => Vector;

const ofNumbers =
  (calculate: (value: number, ...scalars: number[]) => number | null): VectorFunction =>
  (vector, scalars) =>
    computed(vector, ({ value }) => (isNumber(value) ? calculate(value, ...scalars) : null));

const ofHistograms =
  (calculate: (histogram: Histogram) => number): VectorFunction =>
  (vector) =>
    computed(vector, ({ value }) => (isHistogram(value) ? calculate(value) : null));

const ofLabels =
  (change: (labels: Labels, strings: readonly string[]) => Labels): VectorFunction =>
  (vector, _scalars, strings) =>
    vector.map(({ labels, value }) => ({ labels: change(labels, strings), value }));

/** The functions of an instant vector. */
export const VECTOR_FUNCTIONS: Readonly<Record<string, VectorFunction>> = {
  ...Object.fromEntries(
    Object.entries({ ...NUMBER_FUNCTIONS, ...CALENDAR_FUNCTIONS }).map(([name, of]) => [name, ofNumbers(of)]),
  ),
  round: ofNumbers((value, multiple = 1) => roundTo(value, multiple)),
  clamp: ofNumbers((value, min, max) => (min > max ? null : larger(min, smaller(max, value)))),
  clamp_min: ofNumbers(larger),
  clamp_max: ofNumbers(smaller),
  histogram_count: ofHistograms(({ count }) => count),
  histogram_sum: ofHistograms(({ sum }) => sum),
  histogram_avg: ofHistograms(({ sum, count }) => sum / count),
  histogram_stdvar: ofHistograms(histogramVariance),
  histogram_stddev: ofHistograms((histogram) => Math.sqrt(histogramVariance(histogram))),
  histogram_quantile: (vector, [share = 0]) => quantiles(vector, share),
  histogram_quantiles: (vector, shares, [label = '']) =>
    shares.flatMap((share) =>
      quantiles(vector, share).map(({ labels, value }) => ({
        labels: withLabel(labels, label, Number.isInteger(share) ? share.toFixed(1) : String(share)),
        value,
      })),
    ),
  histogram_fraction: (vector, [lower = 0, upper = 0]) => fractions(vector, lower, upper),
  label_replace: ofLabels((labels, [target = '', template = '', source = '', pattern = '']) => {
    const groups = new RegExp(`^(?:${pattern})$`, 's').exec(labels[source] ?? '');
    if (groups === null) return labels;
    const value = template.replaceAll(/\$\{?(\d+)\}?/g, (_all, index: string) => groups[Number(index)] ?? '');
    return withLabel(labels, target, value);
  }),
  label_join: ofLabels((labels, [target = '', separator = '', ...sources]) =>
    withLabel(labels, target, sources.map((name) => labels[name] ?? '').join(separator)),
  ),
  sort: (vector) => sortedByValue(vector, 1),
  sort_desc: (vector) => sortedByValue(vector, -1),
  // The order of results isn't compared.
  sort_by_label: (vector) => vector,
  sort_by_label_desc: (vector) => vector,
};
