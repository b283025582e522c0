import type { Labels } from '#lib/model/series/labels.ts';

export interface Query {
  readonly text: string;
  /** Over all samples. Others are evaluated once. */
  readonly isRange?: true;
}

export const QUERIES: readonly Query[] = [
  { text: 'sum by (instance) (rate(requests_total[5m]))' },
  { text: 'sum by (job, code) (rate(requests_total[5m]))' },
  { text: 'topk(10, rate(requests_total[5m]))' },
  { text: 'count(requests_total)' },
  { text: 'sum(requests_total{instance=~"i-1.*",code="500"})' },
  { text: 'sum by (instance) (rate(requests_total{instance="i-77"}[5m]))' },
  { text: 'memory_used_bytes / on (instance) memory_total_bytes' },
  { text: 'max_over_time(memory_used_bytes[10m])' },
  { text: 'sum by (instance) (rate(errors_total[5m]))', isRange: true },
  { text: 'rate(errors_total[5m])', isRange: true },
  { text: 'histogram_quantile(0.99, sum by (le) (rate(latency_seconds_bucket[5m])))', isRange: true },
  {
    text: 'histogram_quantile(0.95, sum by (le, handler) (rate(latency_seconds_bucket[5m])))',
    isRange: true,
  },
  { text: 'avg_over_time(errors_total[5m])', isRange: true },
  { text: 'sum(changes(errors_total[5m]))', isRange: true },
];

/** Every combination of label values. */
export const product = (values: Readonly<Record<string, readonly string[]>>): Labels[] =>
  Object.entries(values).reduce<Labels[]>(
    (made, [name, each]) => made.flatMap((labels) => each.map((value) => ({ ...labels, [name]: value }))),
    [{}],
  );
export const numbered = (prefix: string, count: number): string[] =>
  Array.from({ length: count }, (_, i) => `${prefix}${i}`);

export const CODES = ['200', '204', '404', '500', '503'];
export const BOUNDS = ['0.005', '0.01', '0.025', '0.05', '0.1', '0.25', '0.5', '1', '2.5', '5', '10', '+Inf'];
