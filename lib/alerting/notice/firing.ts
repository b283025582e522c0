import { isGeneral } from '#lib/alerting/told-by-verdict.ts';
import { alertsOf, KINDS } from '#lib/consensus/findings/registry.ts';
import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import { clusterSummary, impactSentence } from '#lib/diagnosis/summary/cluster-summary.ts';
import { conditionCause, nodeCause } from '#lib/diagnosis/summary/node-cause.ts';
import { isSilent } from '#lib/diagnosis/summary/sentences.ts';
import type { ClusterStatus, IncidentStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, harmsClients } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';
import { formatInstant } from '#lib/model/time.ts';
import { checkIn } from '#lib/model/titles.ts';

import { isOutage } from '../notify/outages.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { firingWording, riskOfAlert } from './alert-wording.ts';
import { clusterOf, draftOf, incidentIdOf, isCheck, nodeOf } from './state-alerts.ts';
import { wordingOf } from './topic.ts';
import type { Draft, Facts, Wording } from './topic.ts';

/** Words what fires by the largest thing that the alerts of a message cover: an incident, a cluster or a node. */

/** A longer error gets a line of its own. */
const MAX_REASON = 60;

/** A page shows the state beside its headline. A lock screen has only that, so it says what clients notice. */
const forLockScreen = (summary: Summary): Summary => {
  const { title, impact } = summary;
  const name = String(title.params.name);
  const has = (code: string): boolean => impact.some((text) => text.code === code);
  const isLost = title.code === 'headline.quorum-lost' && has('summary.too-few');
  const isAtRisk = title.code === 'headline.at-risk' && has('summary.just-enough');
  if (!isLost && !isAtRisk) return summary;
  return {
    ...summary,
    title: message(isLost ? 'notice.quorum-lost' : 'notice.at-risk', { name }),
    impact: impact.map((text) =>
      /^summary\.(?:too-few|just-enough)$/.test(text.code) ? { ...text, code: 'notice.voters' } : text,
    ),
  };
};

/** With the reason, if that takes only a few words. */
const downTitle = (node: NodeStatus): Text => {
  const { id, failure } = node;
  const error = failure?.error ?? '';
  if (error !== '' && error.length <= MAX_REASON) return message('notice.failing', { node: id, error });
  const reason = failure === undefined ? (isCrashed(node) ? 'refused' : 'silent') : 'other';
  return message('notice.down', { node: id, reason });
};

const nodeWording = (alert: RoutedAlert, node: NodeStatus, cluster: ClusterStatus, facts: Facts): Wording => {
  const { id, name, state, since, conditions = [] } = node;
  const url = checkIn(facts.naming, cluster.id)?.url ?? null;
  const impact = isCheck(cluster) ? [] : [impactSentence(cluster)];
  if (!isSilent(node)) {
    const isUnstable = alert.labels.alertname !== 'NodeDegraded';
    const title = message(isUnstable ? 'notice.unstable' : 'notice.degraded', { node: id });
    return wordingOf({ title, impact, ...(conditions.length > 0 && conditionCause(node)) }, facts);
  }
  const title = state === 'down' ? downTitle(node) : message('notice.suspect', { node: id });
  const { cause, next } = nodeCause(node, [cluster]);
  // The title or the line with the time has said these.
  const isSaid = ({ code }: Text): boolean =>
    (code === 'check.reason' && title.code === 'notice.failing') ||
    /^(?:cause\.process-gone(?:\.refused)?|incident\.nodes\.silent)$/.test(code);
  const rest = cause.filter((text) => !isSaid(text));
  const sinceAt = formatInstant(
    node.lastHeardAt == null || isCrashed(node) ? since : Math.min(since, node.lastHeardAt),
  );
  return wordingOf(
    {
      title,
      impact: [
        url === null ? message('notice.since', { sinceAt }) : message('notice.url-since', { url, sinceAt }),
        ...impact,
      ],
      cause: rest.length === 0 && isCrashed(node) ? [message('suspicion.crashed')] : rest,
      next: next ?? message('next.logs', { nodes: name }),
    },
    facts,
  );
};

const ALERTS_OF_KIND = new Map(Object.entries(KINDS).map(([name, kind]) => [name, alertsOf(kind)]));

/** Whether the present summary of a cluster says what an alert says. An alert may outlast its fault. */
const isSummarized = (alert: RoutedAlert, cluster: ClusterStatus, { projection }: Facts): boolean => {
  const { alertname, node } = alert.labels;
  if (cluster.level === 'healthy' || isCheck(cluster)) return false;
  if (isOutage(alert)) return harmsClients(effectOf(cluster));
  if (node !== undefined) {
    const status = nodeOf(alert, projection);
    return status !== undefined && (isSilent(status) || status.conditions !== undefined);
  }
  const deciding = ALERTS_OF_KIND.get(findingsIn(cluster)[0]?.kind ?? '') ?? [];
  return (
    isGeneral(alertname) || harmsClients(effectOf(cluster)) || deciding.some(({ name }) => name === alertname)
  );
};

/** Whether alerts are about a cluster as a whole, and not only about some of the nodes that have failed. */
const isWhole = (alerts: readonly RoutedAlert[], cluster: ClusterStatus, { projection }: Facts): boolean => {
  const named = new Set(alerts.map(({ labels }) => labels.node));
  const isFailed = (id: string): boolean => projection.nodes.get(id)?.state === 'down';
  if (named.has(undefined)) return true;
  // A job that has lost one node is no news apart from that node.
  if (cluster.quorum === null && named.size < 2) return false;
  return cluster.members.every(({ node }) => named.has(node) || !isFailed(node));
};

/** One draft for each node, and for each alert about the cluster. */
const singleDrafts = (alerts: readonly RoutedAlert[], cluster: ClusterStatus, facts: Facts): Draft[] =>
  [...Map.groupBy(alerts, (alert) => alert.labels.node ?? (isOutage(alert) ? '' : alert)).values()].flatMap(
    (own) =>
      draftOf(own, (alert) => {
        const node = nodeOf(alert, facts.projection);
        if (node !== undefined) return nodeWording(alert, node, cluster, facts);
        return isOutage(alert) && effectOf(cluster) !== 'hides'
          ? wordingOf(
              { title: message('notice.intermittent', { name: cluster.id }), impact: [cluster.sentence] },
              facts,
            )
          : firingWording(alert, facts);
      }),
  );

const clusterDrafts = (
  alerts: readonly RoutedAlert[],
  cluster: ClusterStatus,
  incident: IncidentStatus | undefined,
  facts: Facts,
): Draft[] => {
  const summarized = alerts.filter((alert) => isSummarized(alert, cluster, facts));
  if (summarized.length === 0 || !isWhole(summarized, cluster, facts))
    return singleDrafts(alerts, cluster, facts);
  const word = (): Wording => {
    // An incident also remembers a failover, but a job may have several, and it is written a moment later.
    const isOwn = incident?.clusters.length === 1 && !harmsClients(effectOf(cluster));
    const summary =
      (isOwn ? incident.summary : undefined) ??
      clusterSummary(cluster, (id) => facts.projection.nodes.get(id));
    return wordingOf(forLockScreen(summary), facts);
  };
  const told = new Set(summarized);
  return [
    ...draftOf(summarized, word),
    ...singleDrafts(
      alerts.filter((alert) => !told.has(alert)),
      cluster,
      facts,
    ),
  ];
};

const incidentDrafts = (alerts: readonly RoutedAlert[], id: string | undefined, facts: Facts): Draft[] => {
  const { projection } = facts;
  const found = projection.incidents.get(id ?? '');
  const incident = found?.endedAt === null ? found : undefined;
  const byCluster = Map.groupBy(alerts, (alert) => clusterOf(alert, projection));
  const summary = incident?.summary;
  // A route may select a part of an incident. The summary is about its worst cluster.
  const worst = projection.clusters.get(summary?.subjects.find(({ kind }) => kind === 'cluster')?.id ?? '');
  if (summary !== undefined && byCluster.size > 1 && worst !== undefined && byCluster.has(worst))
    return draftOf(alerts, () => wordingOf(forLockScreen(summary), facts));
  return [...byCluster].flatMap(([cluster, own]) =>
    cluster === undefined ? [] : clusterDrafts(own, cluster, incident, facts),
  );
};

export const firingDrafts = (alerts: readonly RoutedAlert[], facts: Facts): Draft[] => {
  const { projection } = facts;
  const { state = [], other = [] } = Object.groupBy(alerts, (alert) =>
    clusterOf(alert, projection) === undefined ? 'other' : 'state',
  );
  // A limit has an alert for each stage.
  const limitOf = (alert: RoutedAlert): unknown => riskOfAlert(alert, facts) ?? alert;
  return [
    ...[...Map.groupBy(state, (alert) => incidentIdOf(alert, projection))].flatMap(([id, own]) =>
      incidentDrafts(own, id, facts),
    ),
    ...[...Map.groupBy(other, limitOf).values()].flatMap((own) =>
      draftOf(own, (alert) => firingWording(alert, facts)),
    ),
  ];
};
