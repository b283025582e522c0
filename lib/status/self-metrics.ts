import { createExpositionCache } from '#lib/metrics/exposition/cache.ts';
import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';

const NO_LIMITS = { samples: 0, labels: 0, labelNameBytes: 0, labelValueBytes: 0 } as const;

/** A number in the JSON form of Protocol Buffers. */
const jsonOf = (value: number): number | string => (Number.isFinite(value) ? value : String(value)); // `NaN`, `Infinity` and `-Infinity`

const pairs = (labels: Labels): { name: string; value: string }[] =>
  Object.entries(labels)
    .map(([name, value]) => ({ name, value }))
    .sort((a, b) => (a.name < b.name ? -1 : 1));

interface Sample {
  readonly name: string;
  readonly labels: Labels;
  readonly value: number;
}

/** The parts of a histogram or summary, by the label of each. */
const partsOf = (family: string, label: string, samples: readonly Sample[]) => {
  const of = (suffix: string): number =>
    samples.find(({ name }) => name === `${family}${suffix}`)?.value ?? 0;
  return {
    sampleCount: String(of('_count')),
    sampleSum: jsonOf(of('_sum')),
    parts: samples.flatMap(({ labels, value }) =>
      labels[label] === undefined ? [] : { at: Number(labels[label].replace('Inf', 'Infinity')), value },
    ),
  };
};

/** The value of a metric, as in Prometheus's `MetricFamily`. */
const valueOf = ({ metric, type }: MetricMetadata, samples: readonly Sample[]): object => {
  if (type === 'histogram') {
    const { parts, ...sums } = partsOf(metric, 'le', samples);
    const bucket = parts.map(({ at, value }) => ({ cumulativeCount: String(value), upperBound: jsonOf(at) }));
    return { histogram: { ...sums, bucket } };
  }
  if (type === 'summary') {
    const { parts, ...sums } = partsOf(metric, 'quantile', samples);
    const quantile = parts.map(({ at, value }) => ({ quantile: at, value: jsonOf(value) }));
    return { summary: { ...sums, quantile } };
  }
  return { [type === 'unknown' ? 'untyped' : type]: { value: jsonOf(samples[0]?.value ?? 0) } };
};

const OF_PARTS = ['le', 'quantile'];
const PART = /_(?:bucket|sum|count)$/;

/** Converts our own metrics to the JSON form of Prometheus's `MetricFamily`. @param text of `/metrics` */
export const metricFamilies = (text: string): { readonly name: string }[] => {
  const series: Labels[] = [];
  const cache = createExpositionCache({ add: (labels) => series.push(labels) - 1 }, NO_LIMITS);
  const read = runSync(cache.scrape(Buffer.from(text)));
  if (!read.ok) throw new Error(`our own metrics can’t be read: ${read.issue.what}`);
  const families = new Map(cache.metadata().map((metadata) => [metadata.metric, metadata]));
  const samples = Map.groupBy(
    Array.from(read.changed.refs, (ref, i): Sample => {
      const { __name__: name = '', ...labels } = series[ref] ?? {};
      return { name, labels, value: Number(read.changed.values[i]) };
    }),
    ({ name }) => (families.has(name) ? name : name.replace(PART, '')),
  );
  return [...families.values()]
    .filter(({ metric }) => samples.has(metric))
    .sort((a, b) => (a.metric < b.metric ? -1 : 1))
    .map((family) => {
      const own = Map.groupBy(samples.get(family.metric) ?? [], ({ labels }) =>
        JSON.stringify(pairs(labels).filter(({ name }) => !OF_PARTS.includes(name))),
      );
      return {
        name: family.metric,
        help: family.help,
        type: family.type === 'unknown' ? 'UNTYPED' : family.type.toUpperCase(),
        metric: [...own].map(([key, parts]) => ({
          ...(key === '[]' ? {} : { label: JSON.parse(key) as object }),
          ...valueOf(family, parts),
        })),
      };
    });
};
