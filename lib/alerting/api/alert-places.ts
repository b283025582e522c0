import type { Projection } from '#lib/events/projection.ts';

import { nodeClusters } from '../node-clusters.ts';
import { clusterOf } from '../rules/cluster-label.ts';
import type { AlertPlace } from '../service/services.ts';

/** Reduces alerts to what the alert counts of clusters need. */
export const placesOf = (projection: Projection): AlertPlace[] =>
  [...projection.alerts.values()].map(({ state, severity, labels }) => ({
    state,
    severity,
    cluster: clusterOf(labels),
    node: labels.node ?? null,
    ...(labels.instance === undefined ? {} : { clusters: nodeClusters(projection, labels) }),
  }));
