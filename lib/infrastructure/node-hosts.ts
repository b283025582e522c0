import type { NodeStatus } from '#lib/events/projection.ts';
import { hostNamed, isLoopback } from '#lib/model/clusters/place.ts';
import { NODE_HOST_METRIC } from '#lib/model/rules/host-queries.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { instantQuery, parsePromql } from '#lib/query/promql/promql.ts';
import type { Queryable } from '#lib/query/promql/value.ts';

import { unread } from './hosts.ts';
import type { Host } from './hosts.ts';

export type NamedNode = Pick<NodeStatus, 'id' | 'name' | 'address' | 'labels'>;

/** All values of `instance` that mean this node. */
export const instancesOf = ({ id, name, address = id, labels }: NamedNode): string[] => [
  id,
  name,
  address,
  labels.instance ?? id,
];

/** Returns a function that finds the `instance` of the node exporter on a node's machine. A node may be that exporter itself. */
export const exporterFinder = (
  hosts: readonly Pick<Host, 'instance' | 'name'>[],
): ((node: NamedNode) => string | undefined) => {
  const instances = new Set(hosts.map(({ instance }) => instance));
  // Of several exporters on one machine, it is always the same one.
  const sorted = hosts.toSorted((a, b) => (a.instance < b.instance ? 1 : -1));
  const byPlace = new Map<string | undefined, string>([
    ...sorted.map(({ instance, name }) => [name, instance] as const),
    ...sorted.map(({ instance }) => [hostNamed(instance), instance] as const),
  ]);
  const localNames = new Set(
    hosts.flatMap(({ instance, name }) => (isLoopback(hostNamed(instance)) ? name : [])),
  );
  /** If loopback leads to several machines, as through tunnels, it says nothing about a node that names its own. */
  const addressOf = ({ id, address = id, labels }: NamedNode): string | undefined =>
    labels.host !== undefined && localNames.size > 1 && isLoopback(hostNamed(address))
      ? undefined
      : hostNamed(address);
  return (node) =>
    instancesOf(node).find((name) => instances.has(name)) ??
    [node.labels.host, addressOf(node), node.labels.node]
      .map((place) => byPlace.get(place))
      .find((instance) => instance !== undefined);
};

const NAMES = parsePromql('node_uname_info');

/** One sample for each node whose host is known. */
export function* nodeHostSamples(
  samples: Queryable,
  nodes: ReadonlyMap<string, NamedNode>,
  at: Ms,
): Task<{ labels: Labels; value: number }[]> {
  const { value } = yield* instantQuery(NAMES, samples, at, {});
  if (value.type !== 'vector' || value.samples.length === 0) return [];
  const exporterOf = exporterFinder(value.samples.map(({ labels }) => unread(labels)));
  const found = [];
  for (const node of nodes.values()) {
    const instance = exporterOf(node);
    if (instance !== undefined)
      found.push({ labels: { __name__: NODE_HOST_METRIC, node: node.id, instance }, value: 1 });
    yield;
  }
  return found;
}
