import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { AudienceDto } from '#lib/alerting/receivers/api/schema.ts';
import { sentLabels } from '#lib/alerting/rules/cluster-label.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { addressOf, isAddressable, routesOf } from '../addressing.ts';
import type { Routing } from './outbox-row.ts';

export type Audience = Omit<AudienceDto, 'forwardsAlerts'>;

/** Routes alerts that don't exist yet, as the dispatcher would. Silences and inhibition aren't considered. */
export const audienceOf = (alerts: readonly Labels[], routing: Routing, topology: Topology): Audience => {
  const { routes, receivers, rotations, externalLabels } = routing;
  const usable = [...receivers.values()].filter((receiver) => isAddressable(receiver, routes));
  const taken = alerts.map((labels) => {
    const clusters = nodeClusters(topology, labels);
    const alert = {
      labels: sentLabels({ labels, clusters }, externalLabels),
      clusters,
      ...addressOf(labels, routing),
    };
    return Map.groupBy(
      routes.flatMap((root) => routesOf(root, alert)),
      ({ route }) => route.receiver,
    );
  });
  return {
    choices: [...new Set(usable.map(({ name }) => name))],
    unrouted: taken.filter((each) => !usable.some(({ id }) => each.has(id))).length,
    receivers: usable.flatMap(({ id, name }) => {
      const own = taken.flatMap((each) => each.get(id) ?? []).map(({ route }) => route);
      if (own.length === 0) return [];
      return {
        name,
        alerts: taken.filter((each) => each.has(id)).length,
        escalateAfterMs: Math.min(...own.map(({ escalateAfterMs = 0 }) => escalateAfterMs)),
        isScheduled:
          rotations.some((rotation) => rotation.receivers.includes(id)) ||
          own.some(({ muted = [], active }) => muted.length > 0 || active !== undefined),
      };
    }),
  };
};
