/** Optional parts of PromQL, by the names that Prometheus gives them in `--enable-feature`. */
export const PROMQL_FEATURES = [
  'promql-experimental-functions',
  'promql-binop-fill-modifiers',
  'promql-delayed-name-removal',
  'type-and-unit-labels',
  'use-start-timestamps',
] as const;

/** Optional ways to take in samples, by the same kind of names. */
export const INGESTION_FEATURES = [
  'created-timestamp-zero-ingestion',
  'otlp-deltatocumulative',
  'st-storage',
] as const;

/** Former options of Prometheus that are always enabled. */
export const PERMANENT_FEATURES = [
  'promql-at-modifier',
  'promql-negative-offset',
  'promql-duration-expr',
  'promql-extended-range-selectors',
  'promql-per-step-stats',
] as const;

type Feature = (typeof PROMQL_FEATURES | typeof INGESTION_FEATURES)[number];

/** Set once when a thread starts, like Prometheus's command line: a query means the same wherever it is parsed. */
let enabled: ReadonlySet<string> = new Set();

/** Enables optional parts in this thread, and disables all others. Other names are ignored. */
export const enableFeatures = (names: Iterable<string>): void => {
  enabled = new Set(names);
};

export const hasFeature = (name: Feature): boolean => enabled.has(name);

/** Whether the start timestamps of incoming samples are read. */
export const readsStarts = (): boolean =>
  hasFeature('st-storage') || hasFeature('created-timestamp-zero-ingestion');
