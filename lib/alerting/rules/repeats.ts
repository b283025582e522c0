import type { NodeStatus, Projection } from '#lib/events/projection.ts';
import { hostNamed, isLoopback, placeOf } from '#lib/model/clusters/place.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import { BUILTIN_IDS } from './builtin-rules.ts';
import type { Rule } from './rule.ts';

/** Whether an alert with these labels would only repeat another one. */
export type IsRepeat = (labels: Labels) => boolean;

/** The names of a node's machine. Loopback addresses may be tunnels to any machine. */
const hostsOf = (node: NodeStatus): string[] =>
  [placeOf(node).host ?? [], hostNamed(node.address ?? node.id)].flat().filter((host) => !isLoopback(host));

/** The nodes that `NodeDown` reports, and the hosts that have such a node and none that responds. */
const deadIn = ({ alerts, nodes }: Pick<Projection, 'alerts' | 'nodes'>) => {
  const dead = [...alerts.values()]
    .flatMap(({ rule, ruleId, labels }) =>
      rule === 'NodeDown' && BUILTIN_IDS.has(ruleId) ? (nodes.get(labels.node ?? '') ?? []) : [],
    )
    .filter(({ state }) => state === 'down');
  const hosts = new Set(dead.flatMap(hostsOf));
  for (const node of hosts.size === 0 ? [] : nodes.values())
    if (node.state === 'up' || node.state === 'recovering')
      for (const host of hostsOf(node)) hosts.delete(host);
  return { names: new Set(dead.flatMap(({ id, address }) => [id, address ?? id])), hosts };
};

/**
 * Finds the alerts of a rule that would only say again that a node is down: its scrapes fail, and those of the exporters on its
 * machine. It goes by `NodeDown` and not by the node's state, so that nothing is lost where that rule is turned off.
 * @returns null if the rule has no such alerts
 */
export const repeatsOf = (
  rule: Rule,
  projection: () => Pick<Projection, 'alerts' | 'nodes'>,
): IsRepeat | null => {
  if (rule.name !== 'ScrapeFailing' || !BUILTIN_IDS.has(rule.id)) return null;
  let dead: ReturnType<typeof deadIn> | undefined;
  return ({ node = '', host, instance = '' }) => {
    const { names, hosts } = (dead ??= deadIn(projection()));
    return names.has(node) || names.has(instance) || hosts.has(host ?? hostNamed(instance));
  };
};
