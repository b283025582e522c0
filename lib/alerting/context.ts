import { afterMerges } from '#lib/events/merges.ts';
import type { Projection } from '#lib/events/projection.ts';
import type { AlertContext } from '#lib/model/alerts/alert-matching.ts';

import { nodeClusters } from './node-clusters.ts';
import { routingContext } from './notify/routed-alert.ts';
import type { Alert } from './rules/rule.ts';

/** An alert, as far as silences and inhibition rules look at it. */
export type Matched = Pick<Alert, 'id' | 'labels' | 'clusters' | 'incident'>;

/** What they select it by besides its labels. Unlike its routes, this follows changes while it fires. */
export const currentContext = (projection: Projection, alert: Matched): AlertContext => {
  const clusters = nodeClusters(projection, alert.labels);
  return routingContext({
    // Removing a node ends its alerts, which must stay silenced.
    clusters: clusters.length > 0 ? clusters : alert.clusters,
    incident: projection.alerts.get(alert.id)?.incident ?? afterMerges(projection, alert.incident),
  });
};
