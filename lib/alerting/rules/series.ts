import type { Histogram } from '#lib/model/series/histogram.ts';
import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { QueryResult, VectorSample } from '#lib/query/promql/value.ts';

import { overlay } from './labelset.ts';
import type { Alert, Rule } from './rule.ts';

/** A sample that a rule produces. Its timestamp is that of the evaluation. */
export interface RuleSample {
  readonly labels: Labels;
  /** NaN if there is a histogram. */
  readonly value: number;
  readonly histogram?: Histogram | undefined;
}

/** Series by `labelsKey`. */
export type SeriesSet = ReadonlyMap<string, Labels>;

/**
 * Converts the result of a rule's expression to samples. A scalar becomes a sample without labels.
 * @throws Error with Prometheus's message for any other type
 */
export const vectorOf = ({ value }: Pick<QueryResult, 'value'>): readonly VectorSample[] => {
  if (value.type === 'vector') return value.samples;
  if (value.type === 'scalar') return [{ labels: {}, at: value.at, value: value.value }];
  throw new Error('rule result is not a vector or scalar');
};

/**
 * The samples of a recording rule (Prometheus documentation, "Recording rules").
 * @throws Error with Prometheus's message if two samples have the same labels or there are more than `limit`
 */
export const recordSamples = (rule: Rule, vector: readonly VectorSample[], limit = 0): RuleSample[] => {
  const samples = vector.map(({ labels, value, histogram }) => ({
    labels: overlay({ ...labels, __name__: rule.name }, rule.labels),
    value,
    ...(histogram === undefined ? {} : { histogram }),
  }));
  if (new Set(samples.map(({ labels }) => labelsKey(labels))).size < samples.length)
    throw new Error('vector contains metrics with the same labelset after applying rule labels');
  if (limit > 0 && samples.length > limit)
    throw new Error(`exceeded limit of ${limit} with ${samples.length} series`);
  return samples;
};

/**
 * The series `ALERTS` and `ALERTS_FOR_STATE` for the pending and firing alerts of a rule (Prometheus documentation,
 * "Alerting rules").
 */
export const alertSamples = (alerts: ReadonlyMap<string, Alert>): RuleSample[] =>
  [...alerts.values()].flatMap(({ labels, state, activeAt }) =>
    state === 'resolved'
      ? []
      : [
          { labels: overlay(labels, { __name__: 'ALERTS', alertstate: state }), value: 1 },
          {
            labels: overlay(labels, { __name__: 'ALERTS_FOR_STATE' }),
            value: Math.floor(activeAt / 1000),
          },
        ],
  );

export const seriesOf = (samples: readonly RuleSample[]): SeriesSet =>
  new Map(samples.map(({ labels }) => [labelsKey(labels), labels]));

/** The series that no longer exist. Each gets a stale marker. */
export const endedSeries = (before: SeriesSet, now: SeriesSet): Labels[] =>
  [...before].filter(([key]) => !now.has(key)).map(([, labels]) => labels);
