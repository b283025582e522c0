import { formatGeneral, formatTwoDigits } from '#lib/model/series/format-value.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Place } from './ast.ts';
import type { Decrease } from './bucket.ts';
import { quoteText } from './go-quote.ts';

const MAX_ANNOTATIONS = 10;

const limited = (all: readonly string[], kind: string): readonly string[] => {
  if (all.length <= MAX_ANNOTATIONS) return all;
  return [
    ...all.slice(0, MAX_ANNOTATIONS),
    `${all.length - MAX_ANNOTATIONS} more ${kind} annotations omitted`,
  ];
};

interface Decreases extends Decrease {
  readonly place: Place;
  readonly count: number;
  readonly begin: Ms;
  readonly end: Ms;
}

const isoSeconds = (at: Ms): string => new Date(at).toISOString().replace(/\.\d+Z$/, 'Z');

const decreaseText = ({ from, to, largest, count, begin, end }: Decreases): string =>
  `from buckets ${formatGeneral(from)} to ${formatGeneral(to)}, with a max diff of ${formatTwoDigits(largest)}, ` +
  `over ${count} samples from ${isoSeconds(begin)} to ${isoSeconds(end)}`;

/** The warnings and infos of a query result. Each text occurs once, with the last place that caused it. */
export const createAnnotations = () => {
  const warnings = new Map<string, Place>();
  const infos = new Map<string, Place>();
  const decreases = new Map<string, Decreases>();
  const occurrences = new Map<string, number>();
  const counted = (text: string): string => {
    const count = occurrences.get(text) ?? 1;
    return count > 1 ? `${text} (${count} occurrences)` : text;
  };
  const placed = (text: string, place: Place): string => `${text} (${place.line}:${place.column})`;
  return {
    warn(text: string, place: Place) {
      warnings.set(`PromQL warning: ${text}`, place);
    },
    /** Like `warn`, and says how often it happened. */
    warnCounting(text: string, place: Place) {
      const warning = `PromQL warning: ${text}`;
      warnings.set(warning, place);
      occurrences.set(warning, (occurrences.get(warning) ?? 0) + 1);
    },
    inform(text: string, place: Place) {
      infos.set(`PromQL info: ${text}`, place);
    },
    /** Reports that buckets had to be made monotonic, once for all times at which this happened. */
    informDecrease(name: string, decrease: Decrease, at: Ms, place: Place) {
      const text = forcedMonotonicity(name);
      const known = decreases.get(text);
      decreases.set(text, {
        place,
        count: (known?.count ?? 0) + 1,
        begin: Math.min(known?.begin ?? at, at),
        end: Math.max(known?.end ?? at, at),
        from: Math.min(known?.from ?? decrease.from, decrease.from),
        to: Math.max(known?.to ?? decrease.to, decrease.to),
        largest: Math.max(known?.largest ?? 0, decrease.largest),
      });
    },
    warnings: (): readonly string[] =>
      limited(
        Array.from(warnings, ([text, place]) => placed(counted(text), place)),
        'warning',
      ),
    infos: (): readonly string[] =>
      limited(
        [
          ...Array.from(infos, ([text, place]) => placed(text, place)),
          ...Array.from(decreases, ([text, all]) =>
            placed(`PromQL info: ${text}, ${decreaseText(all)}`, all.place),
          ),
        ],
        'info',
      ),
  };
};

export type Annotations = ReturnType<typeof createAnnotations>;

const forMetric = (name: string): string => (name === '' ? '' : ` for metric name ${quoteText(name)}`);

/** The texts are Prometheus's. */
export const invalidQuantile = (quantile: number): string =>
  `quantile value should be between 0 and 1, got ${formatGeneral(quantile)}`;

export const invalidRatio = (ratio: number, capped: number): string =>
  `ratio value should be between -1 and 1, got ${formatGeneral(ratio)}, capping to ${formatGeneral(capped)}`;

export const possibleNonCounter = (name: string): string =>
  `metric might not be a counter, name does not end in _total/_sum/_count/_bucket: ${quoteText(name)}`;

export const badBucketLabel = (name: string, value: string): string =>
  `bucket label "le" is missing or has a malformed value of ${quoteText(value)}${forMetric(name)}`;

export const SORT_IN_RANGE =
  'sort is ineffective for range queries since results are always ordered by labels';

const forcedMonotonicity = (name: string): string =>
  `input to histogram_quantile needed to be fixed for monotonicity (see https://prometheus.io/docs/prometheus/latest/querying/functions/#histogram_quantile)${forMetric(name)}`;

type HistogramOperation = 'addition' | 'subtraction' | 'aggregation';

export const mixedTypes = (name: string): string =>
  `encountered a mix of histograms and floats for metric name ${quoteText(name)}`;

export const MIXED_AGGREGATION = 'encountered a mix of histograms and floats for aggregation';

export const mixedClassicAndNative = (name: string): string =>
  `vector contains a mix of classic and native histograms${forMetric(name)}`;

export const notCounter = (name: string): string =>
  `this native histogram metric is not a counter: ${quoteText(name)}`;

export const notGauge = (name: string): string =>
  `this native histogram metric is not a gauge: ${quoteText(name)}`;

export const mixedBuckets = (name: string): string =>
  `vector contains a mix of histograms with exponential and custom buckets schemas for metric name ${quoteText(name)}`;

export const incompatibleBuckets = (operator: string): string =>
  `incompatible bucket layout encountered for binary operator ${operator}`;

export const incompatibleTypes = (operator: string, left: string, right: string): string =>
  `incompatible sample types encountered for binary operator ${quoteText(operator)}: ${left} ${operator} ${right}`;

export const histogramIgnored = (aggregation: string): string =>
  `ignored histogram in ${aggregation} aggregation`;

export const histogramsIgnored = (name: string): string =>
  `ignored histograms in a range containing both floats and histograms for metric name ${quoteText(name)}`;

export const boundsReconciled = (operation: HistogramOperation): string =>
  `mismatched custom buckets were reconciled during ${operation}`;

export const quantileIsNaN = (name: string): string =>
  `input to histogram_quantile has NaN observations, result is NaN${forMetric(name)}`;

export const quantileIsSkewed = (name: string): string =>
  `input to histogram_quantile has NaN observations, result is skewed higher${forMetric(name)}`;

export const fractionWithoutNaN = (name: string): string =>
  `input to histogram_fraction has NaN observations, which are excluded from all fractions${forMetric(name)}`;

export const notCounterType = (name: string, type: string): string =>
  `metric might not be a counter, __type__ label is not set to "counter" or "histogram", got ${quoteText(type)}: ${quoteText(name)}`;

export const invalidStrategy = (strategy: number): string =>
  `strategy should be 0, 1, or 2 (default), using 2, got ${formatGeneral(strategy)}`;

export const startOverlap = (name: string): string =>
  `sample has start time that overlaps with previous sample timestamp for metric ${quoteText(name)}`;
