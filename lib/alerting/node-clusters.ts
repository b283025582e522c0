import { memberIndexOf } from '#lib/events/member-index.ts';
import type { Projection } from '#lib/events/projection.ts';
import { subjectLabelOf, subjectOf } from '#lib/model/alerts/subject.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';

import { clusterOf } from './rules/cluster-label.ts';

export type Topology = Pick<Projection, 'clusters' | 'nodes'>;

/** The clusters of the node that an alert names by `node` or else by `instance`; none if it names a cluster itself. */
export const nodeClusters = ({ clusters, nodes }: Topology, labels: Labels): ClusterId[] => {
  if (labelOf(labels, 'cluster') !== '') return [];
  const of = (name: string): ClusterId[] => {
    if (name === '') return [];
    const found = [...(memberIndexOf({ clusters, nodes }).get(name) ?? [])];
    // A node may be down before there is a first verdict on its cluster.
    const job = nodes.get(name)?.job;
    return found.length === 0 && job !== undefined ? [job] : found;
  };
  const node = labelOf(labels, 'node');
  // The first check of an address has that as its id, which the other checks of it also answer to.
  const all = of(node);
  const own =
    all.length < 2
      ? all
      : all.filter((id) => clusters.get(id)?.members.some((member) => member.node === node));
  const ofNode = own.length > 0 ? own : all;
  return ofNode.length > 0 ? ofNode : of(labelOf(labels, 'instance'));
};

/** The cluster that an alert names or, if it names none, those of its node. */
export const clustersOf = (topology: Topology, labels: Labels): ClusterId[] =>
  [clusterOf(labels) ?? nodeClusters(topology, labels)].flat();

/** The names by which an alert may mean a node or a host. */
export const machinesOf = ({ node, instance, host }: Labels): string[] =>
  [node, instance, host].filter((name) => name !== undefined);

/** What an alert is about. The address of an exporter stands for the member that has it, unless several do. */
export const subjectIn = (topology: Topology, labels: Labels): string | null => {
  const subject = subjectOf(labels);
  if (subjectLabelOf(labels) !== 'instance') return subject;
  const [member, other] = (memberIndexOf(topology).get(subject ?? '') ?? [])
    .flatMap((id) => topology.clusters.get(id)?.members ?? [])
    .filter(({ node }) => topology.nodes.get(node)?.address === subject);
  return member === undefined || other !== undefined ? subject : member.node;
};
