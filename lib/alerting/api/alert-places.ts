import type { Projection } from '#lib/events/projection.ts';

import { clustersOf, machinesOf } from '../node-clusters.ts';
import type { AlertPlace } from '../service/services.ts';
import { isCriticalNews } from '../told-by-verdict.ts';

/** Reduces alerts to what the statuses and alert counts of their subjects need. */
export const placesOf = (projection: Projection): AlertPlace[] =>
  [...projection.alerts.values()].map((alert) => ({
    state: alert.state,
    severity: alert.severity,
    clusters: clustersOf(projection, alert.labels),
    machines: machinesOf(alert.labels),
    service: alert.labels.service ?? null,
    isNews: alert.state === 'firing' && isCriticalNews(projection, alert),
  }));
