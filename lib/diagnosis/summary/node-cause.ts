import { findingIn } from '#lib/consensus/findings/lookup.ts';
import { isCrashed, safeStep } from '#lib/consensus/findings/safe-step.ts';
import { risky, starting } from '#lib/consensus/findings/step.ts';
import { nextStepFor, toldOf } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { findingsIn } from '#lib/model/clusters/finding.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import type { Text } from '#lib/model/text.ts';

import { quotesOf } from './own-words.ts';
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

export const returnStep = (
  text: Text,
  nodes: readonly NodeStatus[],
  clusters: readonly ClusterStatus[],
): Text =>
  safeStep(
    starting(text),
    nodes.map(({ id }) => id),
    clusters,
    (id) => nodes.find((node) => node.id === id),
  );

export const restartStep = (
  text: Text,
  nodes: readonly NodeStatus[],
  clusters: readonly ClusterStatus[],
): Text => {
  const params = { nodes: nodes.map(({ name }) => name).join(', '), count: nodes.length };
  const step = risky('restart', text, message('next.not-responding', params));
  return safeStep(
    step,
    nodes.map(({ id }) => id),
    clusters,
    (id) => nodes.find((node) => node.id === id),
  );
};

/** By its own probes. The diagnosis comes some seconds later, and large groups get none. */
export const ownCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  const { name, state, failure, lastHeardAt, since, accepts } = node;
  if (failure !== undefined) return { cause: [message('check.reason', { ...failure })], next: null };
  if (state !== 'down') return { cause: [], next: null };
  // The port of a member that receives a copy of the data is closed, but the others know that it is joining.
  if (clusters.some((cluster) => findingIn(cluster, 'recovering')?.subjects.includes(node.id)))
    return {
      cause: [message('why.recovering', { nodes: name })],
      next: message('next.wait', { nodes: name }),
    };
  const params = { nodes: name, count: 1, sinceAt: new Date(lastHeardAt ?? since).toISOString() };
  const next = restartStep(message('next.restart', params), [node], clusters);
  if (isCrashed(node)) return { cause: [message('suspicion.crashed')], next };
  if (accepts === undefined) return { cause: [message('incident.nodes.silent', params)], next: null };
  return accepts
    ? { cause: [message('cause.frozen', params)], next }
    : {
        cause: [message('cause.unreachable', params)],
        next: returnStep(message('next.host', params), [node], clusters),
      };
};

/** The part of a diagnosis that is about one node, without the other nodes that it lists. */
const diagnosedCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  const { id, name } = node;
  const {
    news = [],
    next = null,
    nodes = [],
    withPlace = [],
    restarts = [],
  } = clusters.find(({ diagnosis }) => diagnosis?.nodes.includes(id))?.diagnosis ?? {};
  const own = (text: Text): Text[] => {
    if (nodes.length === 1) return [text];
    if (!namesIn(text).includes(name)) return [];
    // The outage of a rack or zone counts all its nodes.
    return [withPlace.includes(id) ? text : { ...text, params: { ...text.params, nodes: name, count: 1 } }];
  };
  const step = (next && own(next)[0]) ?? null;
  return {
    cause: news.flatMap(own),
    next: step && restartStep(step, restarts.includes(id) ? [node] : [], clusters),
  };
};

/** What a node has stated or shown itself; null: nothing. */
const directCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause | null => {
  const { id, name } = node;
  for (const cluster of clusters)
    for (const finding of findingsIn(cluster)) {
      const own = { ...finding, subjects: [id], moreSubjects: 0 };
      const told = finding.subjects.includes(id) ? toldOf(own, name) : null;
      if (told === null) continue;
      const quotes = quotesOf(
        cluster.members.filter((each) => each.node === id),
        () => node,
      );
      return { cause: [told, ...quotes], next: nextStepFor(own, cluster, () => node) };
    }
  return null;
};

/** Why a node is down or suspect, and what to do. It is about no other node. */
export const nodeCause = (node: NodeStatus, clusters: readonly ClusterStatus[]): Cause => {
  const direct = directCause(node, clusters);
  if (direct !== null) return direct;
  const diagnosed = diagnosedCause(node, clusters);
  // A process that waits for its dependency looks frozen, and recovers with it.
  const [step = null] = isCrashed(node) ? [] : clusters.flatMap((cluster) => dependencyStep(cluster) ?? []);
  const probed = ownCause(node, clusters);
  const next = step ?? diagnosed.next ?? probed.next;
  return {
    cause: node.failure === undefined && diagnosed.cause.length > 0 ? diagnosed.cause : probed.cause,
    next: next && returnStep(next, [node], clusters),
  };
};
