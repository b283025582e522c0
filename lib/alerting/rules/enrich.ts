import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import type { ClusterStatus, NodeStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { conditionText } from '#lib/model/clusters/node-condition.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { RUNBOOKS } from '#lib/model/alerts/runbooks.ts';
import type { Text } from '#lib/model/text.ts';

import type { Enrich } from './alerting.ts';
import { BUILTIN_IDS } from './builtin-rules.ts';
import type { Alert } from './rule.ts';

export interface EnrichOptions {
  readonly projection: () => Topology;
  readonly externalUrl: () => string;
  readonly render: (text: Text) => string;
}

const OF_NODE_STATE = ['NodeDown', 'NodeSuspect'];
const OF_CONDITIONS = ['NodeDegraded', 'NodeUnstable'];

/** Why a node is degraded or unstable, and what to do. */
const conditionsOf = ({ name, conditions = [], failure }: NodeStatus): (Text | null)[] => [
  ...conditions.map((condition) => conditionText(name, condition)),
  failure === undefined ? null : message('check.reason', { ...failure }),
  message(conditions[0]?.kind === 'slow' ? 'next.load' : 'next.logs', { nodes: name }),
];

/** What is wrong with a node, and what to do. The diagnosis comes some seconds later, and large groups get none. */
const causeOf = (node: NodeStatus, clusters: readonly ClusterStatus[]): (Text | null)[] => {
  const { id, name, state, failure, certainty, lastHeardAt } = node;
  const diagnosis = clusters.find((cluster) => cluster.diagnosis?.nodes.includes(id))?.diagnosis;
  if (failure !== undefined)
    return [message('check.reason', { ...failure }), diagnosis?.nodes.length === 1 ? diagnosis.next : null];
  // The diagnosis of a job may be about several unrelated nodes.
  const isOwn = diagnosis?.nodes.length === 1 || clusters.some(({ quorum }) => quorum !== null);
  if (diagnosis !== undefined && isOwn) return [...diagnosis.news, diagnosis.next];
  if (state !== 'down') return [];
  const params = { nodes: name, count: 1, sinceAt: new Date(lastHeardAt ?? node.since).toISOString() };
  if (certainty.kind === 'certain') return [message('suspicion.crashed'), message('next.restart', params)];
  if (node.accepts === undefined) return [message('incident.nodes.silent', params)];
  return node.accepts
    ? [message('cause.frozen', params), message('next.restart', params)]
    : [message('cause.unreachable', params), message('next.host', params)];
};

const headlineOf = ({ sentence, why, diagnosis }: ClusterStatus): (Text | null)[] => [
  sentence,
  why,
  ...(diagnosis?.news ?? []),
  diagnosis?.next ?? null,
];

/** The first member that can't be read. The headline may be about something more urgent. */
const unreadOf = ({ members }: ClusterStatus, { nodes }: Topology): Text[] =>
  members
    .flatMap(({ node, role, readError }) => {
      const { state, failure } = nodes.get(node) ?? {};
      const error = failure?.error ?? readError;
      return state === 'down' || role !== 'unknown' || error === null
        ? []
        : message('verdict.unreadable', { name: node, error });
    })
    .slice(0, 1);

/**
 * Notes the clusters of an alert's node when it begins to fire. Built-in alerts also get what the headline knows, and their
 * runbook: templates can't say that, since it is in no series.
 */
export const createEnrich = ({ projection, externalUrl, render }: EnrichOptions): Enrich => {
  /** Thousands of alerts may quote the same sentence. */
  const rendered = new WeakMap<Text, string>();
  const textOf = (text: Text): string => {
    const known = rendered.get(text) ?? render(text);
    rendered.set(text, known);
    return known;
  };
  const joined = (...parts: (Text | string | null | undefined)[]): string =>
    parts.flatMap((part) => (part == null ? [] : typeof part === 'string' ? part : textOf(part))).join(' ');

  const factsOf = ({ labels, annotations: { summary, description } }: Alert): Labels => {
    const now = projection();
    const node = now.nodes.get(labels.node ?? '');
    const isOfCondition = OF_CONDITIONS.includes(labels.alertname ?? '');
    if (node !== undefined && (isOfCondition || OF_NODE_STATE.includes(labels.alertname ?? ''))) {
      const clusters = nodeClusters(now, labels).flatMap((id) => now.clusters.get(id) ?? []);
      return {
        summary: joined(summary, ...clusters.map(({ sentence }) => sentence)),
        description: joined(
          ...(isOfCondition || node.flags.includes('flapping')
            ? conditionsOf(node)
            : causeOf(node, clusters)),
          description,
        ),
      };
    }
    // A scrape target may have a label `cluster` that means something else.
    const cluster = labels.alertname === 'ScrapeFailing' ? undefined : now.clusters.get(labels.cluster ?? '');
    if (cluster === undefined) return {};
    if (labels.alertname === 'MemberUnreadable')
      return { description: joined(...unreadOf(cluster, now), cluster.sentence, description) };
    return {
      description:
        cluster.level === 'healthy'
          ? joined(
              labels.alertname === 'WriteCheckFailing' ? cluster.why : null,
              description,
              cluster.sentence,
            )
          : joined(...headlineOf(cluster), description),
    };
  };

  const annotationsOf = (alert: Alert): Labels => {
    const runbook = RUNBOOKS.find((name) => name === alert.labels.alertname);
    return {
      ...alert.annotations,
      ...factsOf(alert),
      ...(runbook === undefined ? {} : { runbook_url: `${externalUrl()}/runbooks#${runbook}` }),
    };
  };

  return (alert, before) => {
    const isNew = alert.state === 'firing' && before?.state !== 'firing';
    const clusters = isNew ? nodeClusters(projection(), alert.labels) : (before?.clusters ?? []);
    const placed = clusters.length === 0 || alert.state === 'pending' ? alert : { ...alert, clusters };
    // An alert that its rule no longer returns keeps its last annotations, which are complete.
    const isExpanded = alert.annotations !== before?.annotations;
    return isExpanded && BUILTIN_IDS.has(alert.ruleId)
      ? { ...placed, annotations: annotationsOf(alert) }
      : placed;
  };
};
