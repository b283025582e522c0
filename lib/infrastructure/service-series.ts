import { serviceAlerts } from '#lib/diagnosis/incidents/services.ts';
import type { Projection } from '#lib/events/projection.ts';
import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { SERVICE_METRICS } from '#lib/model/service.ts';
import type { ServiceFailure } from '#lib/model/service.ts';

import { quantilesOf } from './calls.ts';
import type { Call } from './calls.ts';
import type { Infrastructure } from './infrastructure.ts';
import { isPagedAsCluster } from './paged-services.ts';
import { serviceHealth } from './service-health.ts';

export interface ServiceSample {
  readonly labels: Labels;
  readonly value: number;
}

const areOfSample = (calls: readonly Call[]): boolean => calls.every(({ isOfSample }) => isOfSample);

/** Nothing for an unknown value. @param incoming the calls to one service */
const sampleOf = (
  metric: string,
  incoming: readonly Call[],
  value: number | null,
  more: Labels = {},
): ServiceSample[] => {
  const { id = '', namespace = '' } = incoming[0]?.to ?? {};
  const labels = {
    __name__: metric,
    service: id,
    ...(namespace !== '' && { namespace }),
    ...(areOfSample(incoming) && { service_namespace: SAMPLE_NAMESPACE }),
    ...more,
  };
  return value === null || id === '' ? [] : [{ labels, value }];
};

/** The rates and error ratios of all services, and by id what an incident would say of those whose state is known. */
export const readServices = (
  { calls, pods, workloads }: Pick<Infrastructure, 'calls' | 'pods' | 'workloads'>,
  projection: Projection,
): { readonly samples: ServiceSample[]; readonly failures: Map<string, ServiceFailure> } => {
  const firing = new Set(serviceAlerts(projection).keys());
  const byId = new Map(workloads.map((workload) => [workload.id, workload]));
  const samples: ServiceSample[] = [];
  const failures = new Map<string, ServiceFailure>();
  for (const { service, incoming, errorRatio, causedRatio, ...names } of serviceHealth(calls, firing)) {
    const rates = incoming.flatMap(({ requestsPerSecond }) => requestsPerSecond ?? []);
    // Every process of the sample is a monitored node.
    const isPaged =
      (causedRatio ?? 0) > 0 &&
      !firing.has(service.id) &&
      (areOfSample(incoming) || isPagedAsCluster(service, pods, projection));
    samples.push(
      ...sampleOf(
        SERVICE_METRICS.requests,
        incoming,
        rates.length === 0 ? null : rates.reduce((a, b) => a + b),
      ),
      ...sampleOf(SERVICE_METRICS.errors, incoming, errorRatio),
      ...sampleOf(SERVICE_METRICS.caused, incoming, isPaged ? 0 : causedRatio),
    );
    const { ready = null, desired = null } = byId.get(service.id) ?? {};
    if (causedRatio !== null)
      failures.set(service.id, {
        ...names,
        errorRatio: Math.min(errorRatio ?? 0, causedRatio),
        isTcp: incoming.every(({ isTcp }) => isTcp),
        replicas: ready !== null && desired !== null && ready < desired ? { ready, desired } : null,
      });
  }
  return { samples, failures };
};

/** The median and the 99th percentile of each service. @param calls with their durations */
export const latencySamples = (calls: readonly Call[]): ServiceSample[] =>
  [...Map.groupBy(calls, ({ to }) => to.id).values()].flatMap((incoming) => {
    const histograms = incoming.flatMap(({ buckets }) => (buckets?.size ? [buckets] : []));
    // Proxies may have different buckets, and only common bounds add up.
    const bounds = [...(histograms[0]?.keys() ?? [])].filter((bound) =>
      histograms.every((each) => each.has(bound)),
    );
    const { p50Ms, p99Ms } = quantilesOf(
      new Map(
        bounds.map((bound) => [bound, histograms.reduce((sum, each) => sum + (each.get(bound) ?? 0), 0)]),
      ),
    );
    return Object.entries({ '0.5': p50Ms, '0.99': p99Ms }).flatMap(([quantile, ms]) =>
      sampleOf(SERVICE_METRICS.latency, incoming, ms === null ? null : ms / 1000, { quantile }),
    );
  });
