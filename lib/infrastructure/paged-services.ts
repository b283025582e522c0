import type { Projection } from '#lib/events/projection.ts';

import type { CallEnd } from './calls.ts';
import { isPodOf } from './infrastructure.ts';
import { workloadId } from './workloads.ts';
import type { Pod } from './workloads.ts';

/**
 * Whether a service is a monitored cluster whose incident has a critical alert already. It is that cluster if it has
 * its name, or if one of its pods is a member.
 */
export const isPagedAsCluster = (
  service: CallEnd,
  pods: readonly Pod[],
  { alerts, incidents, clusters, nodes }: Projection,
): boolean => {
  const isService = (id: string): boolean => {
    const cluster = clusters.get(id);
    const members = cluster?.members.flatMap(({ node }) => nodes.get(node) ?? []) ?? [];
    if (cluster?.name === service.name)
      return members.every(({ labels: { namespace = service.namespace } }) =>
        [namespace, ''].includes(service.namespace),
      );
    const own = pods.filter(({ owner }) => workloadId(owner) === service.id);
    return members.some((node) =>
      own.some(isPodOf({ address: node.address ?? node.id, labels: node.labels })),
    );
  };
  return incidents
    .values()
    .some(
      (incident) =>
        incident.endedAt === null &&
        incident.clusters.some(isService) &&
        alerts
          .values()
          .some(
            ({ state, severity, labels }) =>
              state === 'firing' &&
              severity === 'critical' &&
              (incident.clusters.includes(labels.cluster ?? '') ||
                incident.nodes.includes(labels.node ?? '')),
          ),
    );
};
