import { findingIn, hasFinding } from '#lib/consensus/findings/lookup.ts';
import { headlineOf } from '#lib/consensus/verdict/wording.ts';
import type { ClusterStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import { listed, MAX_LISTED } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import { sharedPlace } from '../incidents/places.ts';
import { membersOf } from '../incidents/troubles.ts';
import { currentDiagnosis } from './cluster-summary.ts';
import { nodeCause } from './node-cause.ts';
import type { Cause } from './node-cause.ts';
import { isSilent } from './sentences.ts';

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

/** Like the verdict of their group, names a rack or zone that is offline, whichever other nodes have failed. */
const groupNews = (cluster: ClusterStatus, nodes: readonly NodeStatus[], projection: Projection): Text[] => {
  const { sentence } = cluster;
  const place = findingIn(cluster, 'place-silent')?.place;
  const isThere = ({ labels }: NodeStatus): boolean =>
    Object.entries(labels).some((label) => label.join(' ') === place);
  const there = place === undefined ? [] : membersOf(projection, cluster).filter(isThere);
  const others = nodes.filter((node) => !isThere(node));
  if (
    there.length === 0 ||
    nodes.length - others.length !== there.length ||
    there.some(({ state }) => state !== 'down')
  )
    return [nodesText(nodes)];
  return others.length === 0 ? [sentence] : [sentence, nodesText(others)];
};

const causeOf = (cluster: ClusterStatus, nodes: readonly NodeStatus[], projection: Projection): Cause => {
  const diagnosis = currentDiagnosis(cluster, (id) => projection.nodes.get(id));
  const own = new Set(nodes.map(({ id }) => id));
  if (
    diagnosis?.nodes.every((id) => own.has(id)) === true &&
    nodes.every(({ id, state }) => state !== 'down' || diagnosis.nodes.includes(id))
  )
    return { cause: diagnosis.news, next: diagnosis.next };
  const silent = nodes.filter(isSilent);
  const conditions = nodes.flatMap(({ name, conditions: [worst] = [] }) =>
    worst === undefined ? [] : conditionText(name, worst),
  );
  const [only, second] = silent;
  return {
    cause: [
      ...(only === undefined ? [] : groupNews(cluster, silent, projection)),
      ...conditions.slice(0, MAX_LISTED),
    ],
    next: only !== undefined && second === undefined ? nodeCause(only, [cluster]).next : null,
  };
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
): Cause & { readonly title: Text } => ({
  title: titleOf(cluster, nodes),
  ...causeOf(cluster, nodes, projection),
});
