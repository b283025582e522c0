import { Random } from '#bench/harness/random.ts';
import { bucketQuantile } from '#lib/query/promql/bucket.ts';
import { SpanMetrics } from '#lib/traces/span-metrics.ts';
import type { Span } from '#lib/traces/span.ts';

import { Shop } from './shop.ts';

const TRACES = 20_000;
const LATE_MS = 10_000;

/**
 * The errors in rates and quantiles against every single span. A trace begins each millisecond, and each of its spans
 * arrives up to ten seconds late.
 */
export const measureAccuracy = (): { readonly differences: number; readonly p99Error: number } => {
  const random = new Random(5);
  const shop = new Shop(random);
  const metrics = new SpanMetrics(0);
  const calls = new Map<string, { count: number; failed: number }>();
  const durations: number[] = [];
  const arrivals = Array.from({ length: TRACES + LATE_MS }, (): Span[] => []);
  for (let i = 0; i < TRACES; i += 1) {
    const trace = shop.trace(i * 1000);
    const byId = new Map(trace.map((span) => [span.id, span]));
    for (const span of trace) {
      const caller = byId.get(span.parentId ?? '');
      if (span.kind !== 'server' || caller?.kind !== 'client') continue;
      const key = `${caller.source.service} ${span.source.service}`;
      const call = calls.get(key) ?? { count: 0, failed: 0 };
      calls.set(key, call);
      call.count += 1;
      if (span.status === 'error') call.failed += 1;
      if (key === 'gateway cart') durations.push((span.durationNs ?? 0) / 1e9);
    }
    for (const span of trace) arrivals[i + random.below(LATE_MS + 1)]?.push(span);
  }
  for (const [at, spans] of arrivals.entries()) metrics.add(spans, at);
  const now = metrics.collect(arrivals.length).at(-1)?.values ?? [];
  const valueOf = (metric: string, key: string) =>
    now.find(
      ({ labels }) =>
        labels.__name__ === `traces_service_graph_request_${metric}` &&
        `${labels.client} ${labels.server}` === key,
    );
  let differences = 0;
  for (const [key, { count, failed }] of calls)
    differences +=
      Math.abs((valueOf('total', key)?.value ?? 0) - count) +
      Math.abs((valueOf('failed_total', key)?.value ?? 0) - failed);
  const { positive } = valueOf('server_seconds', 'gateway cart')?.histogram ?? { positive: null };
  let sum = 0;
  const buckets = (positive?.indexes ?? []).map((index, i) => {
    sum += positive?.counts[i] ?? 0;
    return { bound: 2 ** (index / 8), count: sum };
  });
  const exact = durations.toSorted((a, b) => a - b)[Math.floor(durations.length * 0.99)] ?? 0;
  const { value } = bucketQuantile(0.99, [...buckets, { bound: Number.POSITIVE_INFINITY, count: sum }]);
  return { differences, p99Error: Math.abs(value / exact - 1) };
};
