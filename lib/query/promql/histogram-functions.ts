import { hasFeature } from '#lib/model/series/features.ts';
import { formatGeneral } from '#lib/model/series/format-value.ts';
import type { Histogram } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';

import {
  badBucketLabel,
  fractionWithoutNaN,
  invalidQuantile,
  mixedClassicAndNative,
  quantileIsNaN,
  quantileIsSkewed,
} from './annotations.ts';
import type { Place } from './ast.ts';
import { bucketFraction, bucketQuantile, type Bucket, type Estimate } from './bucket.ts';
import type { HistogramFunction, VectorFunction, VectorInput } from './call.ts';
import { typeOf } from './check.ts';
import { histogramFraction, histogramQuantile, histogramVariance } from './histogram-estimates.ts';
import { setComputed } from './label-functions.ts';
import { computedLabels, keyOf, METRIC_NAME, omitLabels } from './label-set.ts';
import { isQuantile } from './quantile.ts';
import type { VectorSample } from './value.ts';
import type { Work } from './work.ts';

interface ClassicHistogram {
  readonly name: string;
  readonly labels: Labels;
  readonly buckets: Bucket[];
}

interface NativeSample {
  readonly name: string;
  readonly labels: Labels;
  readonly histogram: Histogram;
}

const BOUND = /^[+-]?(?:(?:\d+\.?\d*|\.\d+)(?:e[+-]?\d+)?|inf(?:inity)?)$/i;

const boundOf = (text: string): number | null => {
  if (!BOUND.test(text)) return null;
  const value = /inf/i.test(text) ? Number.POSITIVE_INFINITY : Math.abs(Number(text));
  return text.startsWith('-') ? -value : value;
};

const identities = new WeakMap<Labels, Labels>();

/** The labels that a histogram's buckets share. */
const identityOf = (labels: Labels): Labels => {
  let identity = identities.get(labels);
  if (identity === undefined) {
    identity = computedLabels(omitLabels(labels, ['le']));
    identities.set(labels, identity);
  }
  return identity;
};

/** Annotations only name the metric if its name is still known in the result. */
const shownName = (name: string): string => (hasFeature('promql-delayed-name-removal') ? name : '');

const placeOfVector = ({ call }: VectorInput): Place =>
  (call.args.find((argument) => typeOf(argument) === 'instant vector') ?? call).place;

interface Histograms {
  readonly classic: Iterable<ClassicHistogram>;
  readonly native: readonly NativeSample[];
}

/**
 * Groups the buckets by classic histogram, apart from native ones. Those of two metrics are separate, even if their
 * labels are equal. A histogram that has both forms is left out.
 */
function* histogramsOf(input: VectorInput, work: Work): Task<Histograms> {
  const classic = new Map<string, ClassicHistogram>();
  const native: NativeSample[] = [];
  const place = placeOfVector(input);
  const keyOfHistogram = (name: string, identity: Labels): string => `${name}\0${keyOf(identity)}`;
  for (const { labels, value, histogram } of input.vector) {
    if (work.touch()) yield;
    const name = labels[METRIC_NAME] ?? '';
    if (histogram !== undefined) {
      native.push({ name, labels, histogram });
      continue;
    }
    const bound = boundOf(labels['le'] ?? '');
    if (bound === null) {
      input.notes.warn(badBucketLabel(shownName(name), labels['le'] ?? ''), place);
      continue;
    }
    const identity = identityOf(labels);
    const key = keyOfHistogram(name, identity);
    const found = classic.get(key) ?? { name, labels: identity, buckets: [] };
    found.buckets.push({ bound, count: value });
    classic.set(key, found);
  }
  const unique = native.filter(({ name, labels }) => {
    const hasBoth = labels['le'] === undefined && classic.delete(keyOfHistogram(name, identityOf(labels)));
    if (hasBoth) input.notes.warn(mixedClassicAndNative(shownName(name)), place);
    return !hasBoth;
  });
  return { classic: classic.values(), native: unique };
}

type Notes = (text: (name: string) => string) => void;

/** A function of all histograms in a vector, in both forms. */
const estimateEach = (
  ofClassic: (buckets: readonly Bucket[], scalars: readonly number[]) => Estimate,
  ofNative: (histogram: Histogram, scalars: readonly number[], inform: Notes) => number,
): VectorFunction =>
  function* (input, work) {
    const { at, scalars, notes } = input;
    const place = placeOfVector(input);
    const estimates: VectorSample[] = [];
    const { classic, native } = yield* histogramsOf(input, work);
    for (const { name, labels, histogram } of native) {
      if (work.touch(histogram.positive.counts.length + histogram.negative.counts.length)) yield;
      const inform: Notes = (text) => notes.inform(text(shownName(name)), place);
      estimates.push({ labels: computedLabels(labels), at, value: ofNative(histogram, scalars, inform) });
    }
    for (const { name, labels, buckets } of classic) {
      if (work.touch(buckets.length)) yield;
      const { value, forced } = ofClassic(buckets, scalars);
      if (forced !== null) notes.informDecrease(shownName(name), forced, at, place);
      estimates.push({ labels, at, value });
    }
    return estimates;
  };

const quantiles = estimateEach(
  (buckets, [quantile = Number.NaN]) => bucketQuantile(quantile, buckets),
  (histogram, [quantile = Number.NaN], inform) => {
    const { value, effect } = histogramQuantile(quantile, histogram);
    if (effect !== 'none') inform(effect === 'result' ? quantileIsNaN : quantileIsSkewed);
    return value;
  },
);

/** Formats a quantile for a label, like the quantiles of summaries: with a decimal point. */
const quantileText = (quantile: number): string => {
  const text = formatGeneral(quantile);
  return Number.isInteger(quantile) && !text.includes('e') ? `${text}.0` : text;
};

/** Several quantiles of each histogram, each with its own label. */
function* severalQuantiles(input: VectorInput, work: Work): Task<VectorSample[]> {
  const [label = ''] = input.strings;
  const results: VectorSample[] = [];
  for (const [i, quantile] of input.scalars.entries()) {
    if (!isQuantile(quantile))
      input.notes.warn(invalidQuantile(quantile), input.call.args[i + 2]?.place ?? input.call.place);
    for (const sample of yield* quantiles({ ...input, scalars: [quantile] }, work))
      results.push({ ...sample, labels: setComputed(sample.labels, label, quantileText(quantile)) });
  }
  return results;
}

/** Functions of both classic and native histograms. */
export const HISTOGRAM_FUNCTIONS: Readonly<Record<string, VectorFunction>> = {
  histogram_quantile: (input, work) => {
    const [quantile = Number.NaN] = input.scalars;
    if (!isQuantile(quantile))
      input.notes.warn(invalidQuantile(quantile), input.call.args[0]?.place ?? input.call.place);
    return quantiles(input, work);
  },
  histogram_quantiles: severalQuantiles,
  histogram_fraction: estimateEach(
    (buckets, [lower = Number.NaN, upper = Number.NaN]) => bucketFraction(lower, upper, buckets),
    (histogram, [lower = Number.NaN, upper = Number.NaN], inform) => {
      const { value, isPartial } = histogramFraction(lower, upper, histogram);
      if (isPartial) inform(fractionWithoutNaN);
      return value;
    },
  ),
};

/** Functions of native histograms. */
export const NATIVE_HISTOGRAM_FUNCTIONS: Readonly<Record<string, HistogramFunction>> = {
  histogram_avg: ({ sum, count }) => sum / count,
  histogram_count: ({ count }) => count,
  histogram_sum: ({ sum }) => sum,
  histogram_stddev: (histogram) => Math.sqrt(histogramVariance(histogram)),
  histogram_stdvar: histogramVariance,
};
