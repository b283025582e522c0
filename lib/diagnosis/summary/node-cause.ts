import { nextStepFor, toldOf } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import type { Text } from '#lib/model/text.ts';

import { namesIn } from './sentences.ts';

export type Cause = Pick<Summary, 'cause' | 'next'>;

/** Why a node is degraded or unstable, and what to do. */
export const conditionCause = ({ name, conditions = [], failure }: NodeStatus): Cause => ({
  cause: [
    ...conditions.map((condition) => conditionText(name, condition)),
    ...(failure === undefined ? [] : [message('check.reason', { ...failure })]),
  ],
  next: message(conditions[0]?.kind === 'slow' ? 'next.load' : 'next.logs', { nodes: name }),
});

/** The advice for everything that needs a cluster that is lost; null: it needs none such. */
const dependencyStep = (cluster: ClusterStatus): Text | null => {
  const lost = findingsIn(cluster).find(({ kind }) => kind === 'dependency-lost' || kind === 'store-lost');
  return lost === undefined ? null : nextStepFor(lost, cluster);
};

/** By its own probes. The diagnosis comes some seconds later, and large groups get none. */
const probedCause = ({ name, state, certainty, lastHeardAt, since, accepts }: NodeStatus): Cause => {
  if (state !== 'down') return { cause: [], next: null };
  const params = { nodes: name, count: 1, sinceAt: new Date(lastHeardAt ?? since).toISOString() };
  if (certainty.kind === 'certain')
    return { cause: [message('suspicion.crashed')], next: message('next.restart', params) };
  if (accepts === undefined) return { cause: [message('incident.nodes.silent', params)], next: null };
  return accepts
    ? { cause: [message('cause.frozen', params)], next: message('next.restart', params) }
    : { cause: [message('cause.unreachable', params)], next: message('next.host', params) };
};

/** The part of a diagnosis that is about one node, without the other nodes that it lists. */
const diagnosedCause = ({ id, name }: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  const {
    news = [],
    next = null,
    nodes = [],
    withPlace = [],
  } = clusters.find(({ diagnosis }) => diagnosis?.nodes.includes(id))?.diagnosis ?? {};
  if (nodes.length === 1) return { cause: news, next };
  const own = (text: Text): Text[] => {
    if (!namesIn(text).includes(name)) return [];
    // The outage of a rack or zone counts all its nodes.
    return [withPlace.includes(id) ? text : { ...text, params: { ...text.params, nodes: name, count: 1 } }];
  };
  return { cause: news.flatMap(own), next: (next && own(next)[0]) ?? null };
};

/** What a node has stated or shown itself; null: nothing. */
const directCause = ({ id, name }: NodeStatus, clusters: readonly ClusterStatus[]): Cause | null => {
  for (const cluster of clusters)
    for (const finding of findingsIn(cluster)) {
      const told = finding.subjects.includes(id) ? toldOf(finding, name) : null;
      const own = { ...finding, subjects: [name], moreSubjects: 0 };
      if (told !== null) return { cause: [told], next: nextStepFor(own, cluster) };
    }
  return null;
};

/** Why a node is down or suspect, and what to do. It is about no other node. */
export const nodeCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  const direct = directCause(node, clusters);
  if (direct !== null) return direct;
  const diagnosed = diagnosedCause(node, clusters);
  // A process that waits for its dependency looks frozen, and recovers with it.
  const isCrashed = node.state === 'down' && node.certainty.kind === 'certain' && node.failure === undefined;
  const [step = null] = isCrashed ? [] : clusters.flatMap((cluster) => dependencyStep(cluster) ?? []);
  if (node.failure !== undefined)
    return { cause: [message('check.reason', { ...node.failure })], next: step ?? diagnosed.next };
  const probed = probedCause(node);
  return {
    cause: diagnosed.cause.length > 0 ? diagnosed.cause : probed.cause,
    next: step ?? diagnosed.next ?? probed.next,
  };
};
