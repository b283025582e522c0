import { findingIn, hasFinding } from '#lib/consensus/findings/lookup.ts';
import { headlineOf } from '#lib/consensus/findings/sentences/wording.ts';
import type { ClusterStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explain.ts';
import { sharedPlace } from '../troubles/places.ts';

/** The summary for failed nodes of a group without a quorum: since when all of them have been silent. */
export const nodesText = (nodes: readonly NodeStatus[]): Text => {
  const sinceAt = new Date(Math.max(...nodes.map(({ since }) => since))).toISOString();
  const areDown = nodes.every(({ state }) => state === 'down');
  const place = sharedPlace(nodes);
  const params = { count: nodes.length, sinceAt };
  return place === null
    ? message(areDown ? 'incident.nodes' : 'incident.nodes.silent', {
        ...params,
        nodes: listed(nodes.map(({ name }) => name)),
      })
    : message(areDown ? 'incident.place' : 'incident.place.silent', { ...params, place });
};

const titleOf = (cluster: ClusterStatus, nodes: readonly NodeStatus[]): Text => {
  const { name } = cluster;
  const isWhole =
    stopsWrites(effectOf(cluster)) ||
    hasFinding(cluster, 'dependency-lost') ||
    findingIn(cluster, 'place-silent')?.place === sharedPlace(nodes);
  for (const state of isWhole ? [] : (['down', 'suspect'] as const)) {
    const count = nodes.filter((node) => node.state === state).length;
    if (count > 0) return message(`headline.nodes-${state}`, { name, count });
  }
  return headlineOf(cluster);
};

/** For a group without a quorum. It can have several incidents at once, so only the given nodes count. */
export const jobSummary = (
  cluster: ClusterStatus,
  nodes: readonly NodeStatus[],
  projection: Projection,
): Explanation & { readonly title: Text } => ({
  title: titleOf(cluster, nodes),
  ...explain(cluster, (id) => projection.nodes.get(id), { nodes }),
});
