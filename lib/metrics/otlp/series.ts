import type { Exemplar } from '#lib/model/series/exemplar.ts';
import { labelOf, labelsKey } from '#lib/model/series/labels.ts';
import type { SampleValue } from '#lib/model/series/histogram.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { readsStarts } from '#lib/model/series/features.ts';
import { formatPlain } from '#lib/model/series/format-value.ts';

import { labelName, metricName, unitName } from './names.ts';
import type { Naming } from './names.ts';
import { customHistogram, exponentialHistogram, isRepresentable } from './native-histogram.ts';
import type { Attribute, OtlpExemplar, OtlpMetric, OtlpRequest } from './request.ts';

/** The `otlp` section of the configuration (Prometheus documentation, `<otlp>`). */
export interface OtlpSettings extends Naming {
  readonly promoted: readonly string[];
  readonly promotesAll: boolean;
  /** Not promoted although all others are. */
  readonly ignored: readonly string[];
  /** Whether `target_info` also has the attributes that became `job` and `instance`. */
  readonly keepsIdentifying: boolean;
  readonly promotesScope: boolean;
  /** Whether histograms with explicit bounds become native ones. */
  readonly convertsHistograms: boolean;
}

export interface Converted {
  readonly series: readonly (SeriesPoints & { readonly exemplars: readonly Exemplar[] })[];
  /** Data points that can't be stored, by the reason. */
  readonly rejected: ReadonlyMap<string, number>;
}

const IDENTIFYING = ['service.namespace', 'service.name', 'service.instance.id'];
/** `target_info` gets a sample this often while there are data points, which is half of a query's lookback. */
const INFO_MS: Ms = 150_000;
const NO_VALUE = 1;
const CUMULATIVE: readonly unknown[] = [2, 'AGGREGATION_TEMPORALITY_CUMULATIVE'];

const textOf = (value: Attribute['value']): string => {
  const [[kind, content] = ['', '']] = Object.entries(value ?? {});
  if (kind === 'arrayValue' || kind === 'kvlistValue') return JSON.stringify(plainOf(value));
  return kind === 'doubleValue' ? formatPlain(Number(content)) : String(content);
};
/** An attribute's value as JSON, without the names of its types. */
const plainOf = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value;
  const [[kind, content] = ['', null]] = Object.entries(value);
  const values: unknown =
    typeof content === 'object' && content !== null && 'values' in content ? content.values : [];
  if (kind === 'arrayValue') return Array.isArray(values) ? values.map(plainOf) : [];
  if (kind === 'kvlistValue')
    return Object.fromEntries(
      Array.isArray(values) ? values.map(({ key, value: each }: Attribute) => [key, plainOf(each)]) : [],
    );
  return kind === 'intValue' ? Number(content) : content;
};

/** Converts attributes to labels. Those that get the same name are joined. */
const labelsFrom = (attributes: readonly Attribute[], naming: Naming, prefix = ''): Labels => {
  const labels = new Map<string, string>();
  for (const { key, value } of attributes.toSorted((a, b) => (a.key < b.key ? -1 : 1))) {
    const name = labelName(prefix + key, naming);
    const text = textOf(value);
    if (name === null || name === '__name__' || text === '') continue;
    const before = labels.get(name);
    labels.set(name, before === undefined ? text : `${before};${text}`);
  }
  return Object.fromEntries(labels);
};

const identityOf = (attributes: readonly Attribute[]): Labels => {
  const valueOf = (wanted: string): string => textOf(attributes.find(({ key }) => key === wanted)?.value);
  const has = (wanted: string): boolean => attributes.some(({ key }) => key === wanted);
  const namespace = has('service.namespace') ? `${valueOf('service.namespace')}/` : '';
  return {
    ...(has('service.name') ? { job: namespace + valueOf('service.name') } : {}),
    ...(has('service.instance.id') ? { instance: valueOf('service.instance.id') } : {}),
  };
};

/** The most characters that the labels of an exemplar have (OpenMetrics). */
const MAX_EXEMPLAR_CHARACTERS = 128;

/** Filtered attributes are left out if they are too long. */
const exemplarOf = (
  { filteredAttributes, timeUnixNano, asDouble, asInt = 0, traceId, spanId }: OtlpExemplar,
  pointAt: Ms,
): Exemplar => {
  const ids: Labels = {
    ...(traceId === null ? {} : { trace_id: traceId }),
    ...(spanId === null ? {} : { span_id: spanId }),
  };
  const labels: Labels = {
    ...Object.fromEntries(filteredAttributes.map(({ key, value }) => [key, textOf(value)])),
    ...ids,
  };
  const length = Object.entries(labels).reduce((sum, pair) => sum + [...pair.join('')].length, 0);
  return {
    labels: length > MAX_EXEMPLAR_CHARACTERS ? ids : labels,
    value: asDouble ?? asInt,
    at: timeUnixNano === 0 ? pointAt : timeUnixNano,
  };
};

const exemplarsOf = ({
  exemplars,
  timeUnixNano,
}: {
  readonly exemplars: readonly OtlpExemplar[];
  readonly timeUnixNano: Ms;
}): Exemplar[] => exemplars.map((each) => exemplarOf(each, timeUnixNano));

/** Collects samples by series. */
const createSeries = () => {
  const all = new Map<
    string,
    { readonly labels: Labels; readonly samples: Sample[]; readonly exemplars: Exemplar[] }
  >();
  return {
    /**
     * @param value null: the series ends
     * @param start 0: unknown
     */
    add: (
      labels: Labels,
      at: Ms,
      value: SampleValue | null,
      exemplars: readonly Exemplar[] = [],
      start: Ms = 0,
    ): void => {
      const key = labelsKey(labels);
      const series = all.get(key) ?? { labels, samples: [], exemplars: [] };
      all.set(key, series);
      series.exemplars.push(...exemplars);
      const sample: Sample =
        typeof value === 'object' && value !== null
          ? { at, value: Number.NaN, histogram: value, stale: false }
          : { at, value: value ?? Number.NaN, stale: value === null };
      series.samples.push(start === 0 ? sample : { ...sample, start });
    },
    result: (): Converted['series'] =>
      [...all.values()].map(({ labels, samples, exemplars }) => ({
        labels,
        samples: samples.toSorted((a, b) => a.at - b.at),
        exemplars: exemplars.toSorted((a, b) => (a.at ?? 0) - (b.at ?? 0)),
      })),
  };
};
type Series = ReturnType<typeof createSeries>;

type Point = {
  readonly attributes: readonly Attribute[];
  readonly startTimeUnixNano: Ms;
  readonly timeUnixNano: Ms;
  readonly flags: number;
};

interface Described {
  readonly name: string;
  /** The labels of a point, without its name. */
  readonly labelsOf: (point: Point) => Labels;
}

const addMetric = (
  metric: OtlpMetric,
  { name, labelsOf }: Described,
  convertsHistograms: boolean,
  series: Series,
): void => {
  const withStarts = readsStarts();
  const add = (
    point: Point,
    suffix: string,
    value: SampleValue,
    more: Labels = {},
    exemplars: readonly Exemplar[] = [],
  ): void =>
    series.add(
      { ...labelsOf(point), ...more, __name__: name + suffix },
      point.timeUnixNano,
      (point.flags & NO_VALUE) === 0 ? value : null,
      exemplars,
      withStarts ? point.startTimeUnixNano : 0,
    );
  for (const point of metric.gauge?.dataPoints ?? []) add(point, '', point.asDouble ?? point.asInt ?? 0);
  for (const point of metric.sum?.dataPoints ?? [])
    add(point, '', point.asDouble ?? point.asInt ?? 0, {}, exemplarsOf(point));
  for (const point of metric.exponentialHistogram?.dataPoints ?? [])
    add(point, '', exponentialHistogram(point), {}, exemplarsOf(point));
  for (const point of metric.histogram?.dataPoints ?? []) {
    const exemplars = exemplarsOf(point);
    if (convertsHistograms) {
      add(point, '', customHistogram(point), {}, exemplars);
      continue;
    }
    let [count, below] = [0, Number.NEGATIVE_INFINITY];
    if (point.sum !== undefined) add(point, '_sum', point.sum);
    add(point, '_count', point.count);
    for (const [i, bound] of point.explicitBounds.entries()) {
      count += point.bucketCounts[i] ?? 0;
      if (!Number.isFinite(bound)) continue;
      const inside = exemplars.filter(({ value }) => value > below && value <= bound);
      add(point, '_bucket', count, { le: formatPlain(bound) }, inside);
      below = bound;
    }
    const above = exemplars.filter(({ value }) => !(value <= below));
    add(point, '_bucket', point.count, { le: '+Inf' }, above);
  }
  for (const point of metric.summary?.dataPoints ?? []) {
    add(point, '_sum', point.sum);
    add(point, '_count', point.count);
    for (const { quantile, value } of point.quantileValues)
      add(point, '', value, { quantile: formatPlain(quantile) });
  }
};

const pointsOf = (metric: OtlpMetric): readonly unknown[] =>
  (metric.gauge ?? metric.sum ?? metric.histogram ?? metric.exponentialHistogram ?? metric.summary)
    ?.dataPoints ?? [];

const typeOf = ({ gauge, sum, histogram, exponentialHistogram: exponential }: OtlpMetric): string =>
  gauge !== undefined
    ? 'gauge'
    : sum !== undefined
      ? sum.isMonotonic
        ? 'counter'
        : 'gauge'
      : (histogram ?? exponential) !== undefined
        ? 'histogram'
        : 'summary';

/** Why a metric can't be stored; null: it can. */
const problemOf = ({ sum, histogram, exponentialHistogram: exponential }: OtlpMetric): string | null => {
  if (exponential?.dataPoints.every(isRepresentable) === false)
    return 'the buckets of an exponential histogram are too wide; its scale must be −4 or more';
  const temporality = (sum ?? histogram ?? exponential)?.aggregationTemporality;
  return temporality === undefined || CUMULATIVE.includes(temporality)
    ? null
    : 'only cumulative temporality is supported; set it in the exporter, or enable otlp-deltatocumulative';
};

const addTargetInfo = (
  attributes: readonly Attribute[],
  times: ReadonlySet<Ms>,
  settings: OtlpSettings,
  series: Series,
): void => {
  const identity = identityOf(attributes);
  const others = attributes.filter(({ key }) => !IDENTIFYING.includes(key));
  if (others.length === 0 || times.size === 0 || Object.keys(identity).length === 0) return;
  const shown = settings.keepsIdentifying ? attributes : others;
  const labels = { ...labelsFrom(shown, settings), ...identity, __name__: 'target_info' };
  const ascending = [...times].sort((a, b) => a - b);
  let last = Number.NEGATIVE_INFINITY;
  for (const [i, at] of ascending.entries()) {
    // Only at times of data points: a wrong one may be decades away from the others.
    if ((ascending[i + 1] ?? Number.POSITIVE_INFINITY) - last <= INFO_MS) continue;
    series.add(labels, at, 1);
    last = at;
  }
};

/**
 * Converts OTLP metrics to series (OpenTelemetry specification, "Prometheus and OpenMetrics Compatibility").
 * @param isTyped adds the labels `__type__` and `__unit__`
 */
export function* seriesOfOtlp(
  request: OtlpRequest,
  settings: OtlpSettings,
  isTyped: boolean,
): Task<Converted> {
  const series = createSeries();
  const rejected = new Map<string, number>();
  for (const { resource, scopeMetrics } of request.resourceMetrics) {
    const identity = identityOf(resource.attributes);
    const promoted = labelsFrom(
      resource.attributes.filter(({ key }) =>
        settings.promotesAll ? !settings.ignored.includes(key) : settings.promoted.includes(key),
      ),
      settings,
    );
    const times = new Set<Ms>();
    for (const { scope, schemaUrl, metrics } of scopeMetrics) {
      const scoped: Labels =
        settings.promotesScope && scope.name !== ''
          ? {
              ...labelsFrom(scope.attributes, settings, 'otel_scope_'),
              otel_scope_name: scope.name,
              ...(scope.version === '' ? {} : { otel_scope_version: scope.version }),
              ...(schemaUrl === '' ? {} : { otel_scope_schema_url: schemaUrl }),
            }
          : {};
      for (const metric of metrics) {
        yield;
        const kind =
          metric.gauge !== undefined ? 'gauge' : metric.sum?.isMonotonic === true ? 'counter' : 'other';
        const name = metricName(metric.name, metric.unit, kind, settings);
        const problem = name === null ? 'a metric has no usable name' : problemOf(metric);
        if (name === null || problem !== null) {
          const text = problem ?? '';
          rejected.set(text, (rejected.get(text) ?? 0) + pointsOf(metric).length);
          continue;
        }
        const unit = unitName(metric.unit);
        const typed = isTyped ? { __type__: typeOf(metric), ...(unit === '' ? {} : { __unit__: unit }) } : {};
        const labelsOf = (point: Point): Labels => {
          times.add(point.timeUnixNano);
          const own = labelsFrom(point.attributes, settings);
          const more = Object.entries(promoted).filter(([label]) => labelOf(own, label) === '');
          return { ...own, ...Object.fromEntries(more), ...identity, ...scoped, ...typed };
        };
        addMetric(metric, { name, labelsOf }, settings.convertsHistograms, series);
      }
    }
    addTargetInfo(resource.attributes, times, settings, series);
  }
  return { series: series.result(), rejected };
}
