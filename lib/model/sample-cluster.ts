import type { Ms } from './time.ts';

/** Marks what the sample cluster sends: `service.namespace` of spans, `service_namespace` of their series and of log lines. */
export const SAMPLE_NAMESPACE = 'quorate-sample';

/** A time in which the sample cluster was monitored, with the names and addresses that it had. */
export interface SampleRun {
  readonly from: Ms;
  readonly to: Ms;
  /** Also the names of its scrape jobs. */
  readonly clusters: readonly string[];
  readonly nodes: readonly string[];
  readonly addresses: readonly string[];
}

/** The ids of its clusters. */
export const SAMPLE_CLUSTERS = ['kv', 'px', 'services'] as const;
