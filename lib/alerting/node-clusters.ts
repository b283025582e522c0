import type { ClusterStatus, Projection } from '#lib/events/projection.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';

export type Topology = Pick<Projection, 'clusters' | 'nodes'>;

/** A list of members is replaced when it changes, never modified. */
const namesByMembers = new WeakMap<ClusterStatus['members'], ReadonlySet<string>>();

/** Everything that alerts may call the members of a cluster. */
const namesOf = ({ members }: ClusterStatus, nodes: Topology['nodes']): ReadonlySet<string> => {
  const known = namesByMembers.get(members);
  if (known !== undefined) return known;
  const names = new Set(
    members.flatMap(({ node }) => {
      const { name = node, address = node, labels } = nodes.get(node) ?? {};
      return [node, name, address, labels?.instance ?? node];
    }),
  );
  namesByMembers.set(members, names);
  return names;
};

/** The clusters of the node that an alert names by `node` or else by `instance`; none if it names a cluster itself. */
export const nodeClusters = ({ clusters, nodes }: Topology, labels: Labels): ClusterId[] => {
  if (labelOf(labels, 'cluster') !== '') return [];
  const of = (name: string): ClusterId[] => {
    const found: ClusterId[] = [];
    if (name === '') return found;
    for (const cluster of clusters.values()) if (namesOf(cluster, nodes).has(name)) found.push(cluster.id);
    // A node may be down before there is a first verdict on its cluster.
    const job = nodes.get(name)?.job;
    return found.length === 0 && job !== undefined ? [job] : found;
  };
  const ofNode = of(labelOf(labels, 'node'));
  return ofNode.length > 0 ? ofNode : of(labelOf(labels, 'instance'));
};
