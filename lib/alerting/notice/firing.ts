import { isGeneral } from '#lib/alerting/told-by-verdict.ts';
import { alertsOf, KINDS } from '#lib/consensus/findings/registry.ts';
import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import { clusterSummary, impactSentence } from '#lib/diagnosis/summary/cluster-summary.ts';
import { nodeCause } from '#lib/diagnosis/explain/node-cause.ts';
import type { ClusterStatus, NodeStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, harmsClients } from '#lib/model/clusters/finding.ts';
import type { ShownFinding } from '#lib/model/clusters/finding.ts';
import type { Text } from '#lib/model/text.ts';
import { formatInstant } from '#lib/model/time.ts';
import { checkIn } from '#lib/model/titles.ts';

import { downSince } from '../down-since.ts';
import { alertSeverity } from '../notify/message-severity.ts';
import { isOutage } from '../notify/outages.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { isSilent } from '#lib/diagnosis/troubles/troubles.ts';
import { firingWording, riskOfAlert } from './alert-wording.ts';
import { clusterOf, draftOf, incidentIdOf, isCheck, nodeOf, outagesOf } from './state-alerts.ts';
import { wordingOf } from './topic.ts';
import type { Draft, Facts, Wording } from './topic.ts';

/** Words what fires by the largest thing that the alerts of a message cover: an incident, a cluster or a node. */

/** A longer error gets a line of its own. */
const MAX_REASON = 60;

/** A page shows the state beside its headline. A lock screen has only that, so it says what clients notice. */
const forLockScreen = (summary: Summary): Summary => {
  const [present, ...rest] = summary.impact;
  // A page leads with an outage that is over, but this message is about what is still wrong.
  if (summary.title.code === 'summary.resumed' && present !== undefined)
    return forLockScreen({ ...summary, title: present, impact: [...rest, summary.title] });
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

/** That a node is down, with the reason if that takes only a few words. @returns also what the title leaves to the cause */
const downTexts = (
  node: NodeStatus,
  name: string,
  url: string | null,
): { readonly title: Text; readonly cause: readonly Text[] } => {
  const { failure } = node;
  if (failure === undefined) {
    const isRefused = isCrashed(node);
    const title = message('notice.down', { name, reason: isRefused ? 'refused' : 'silent' });
    return { title, cause: isRefused ? [message('suspicion.crashed')] : [] };
  }
  const title = message('notice.down', { name, reason: 'other' });
  if (failure.error === '') return { title, cause: [message('check.reason', { ...failure })] };
  const error = failure.error.replace(`${url} `, '');
  const [, status, expected] = /^answered (\d{3})\b.*, expected (.+)$/.exec(error) ?? [];
  if (status !== undefined && expected !== undefined)
    return {
      title: message('notice.failing', { name, error: `HTTP ${status}` }),
      cause: [message('notice.status', { status, expected })],
    };
  return error.length <= MAX_REASON
    ? { title: message('notice.failing', { name, error }), cause: [] }
    : { title, cause: [message('notice.error', { error: failure.error })] };
};

/** Causes that only say what those texts and the line with the time do. */
const RESTATED =
  /^(?:check\.reason|cause\.failing|cause\.process-gone(?:\.refused)?|incident\.nodes(?:\.silent)?)$/;

const nodeWording = (alert: RoutedAlert, node: NodeStatus, cluster: ClusterStatus, facts: Facts): Wording => {
  const { id, name, state } = node;
  const url = checkIn(facts.naming, cluster.id)?.url ?? null;
  const isAlone = cluster.members.length === 1;
  const impact = isAlone ? [] : [impactSentence(cluster)];
  if (!isSilent(node)) {
    const isUnstable = alert.labels.alertname !== 'NodeDegraded';
    const title = message(isUnstable ? 'notice.unstable' : 'notice.degraded', { node: id });
    return wordingOf({ title, impact, ...nodeCause(node, [cluster]) }, facts);
  }
  const own =
    state === 'down'
      ? downTexts(node, isAlone ? cluster.id : id, url)
      : { title: message('notice.suspect', { node: id }), cause: [] };
  const { cause, next } = nodeCause(node, [cluster]);
  const further = cause.filter(({ code }) => state !== 'down' || !RESTATED.test(code));
  const sinceAt = formatInstant(downSince(node));
  return wordingOf(
    {
      title: own.title,
      impact: [
        url === null ? message('notice.since', { sinceAt }) : message('notice.url-since', { url, sinceAt }),
        ...impact,
      ],
      cause: further.length > 0 ? further : own.cause,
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
  const isOf = ({ kind }: ShownFinding): boolean =>
    ALERTS_OF_KIND.get(kind)?.some(({ name }) => name === alertname) === true;
  // Some systems take writes without a quorum.
  if (isOutage(alert)) return harmsClients(effectOf(cluster)) || findingsIn(cluster).some(isOf);
  if (node !== undefined) {
    const status = nodeOf(alert, projection);
    return status !== undefined && (isSilent(status) || status.conditions !== undefined);
  }
  return (
    isGeneral(alertname) || harmsClients(effectOf(cluster)) || findingsIn(cluster).slice(0, 1).some(isOf)
  );
};

/** Whether alerts are only warnings, although the clients of a cluster suffer. A route may select them, and their title must not be that of the outage. */
const isBeside = (alerts: readonly RoutedAlert[], cluster: ClusterStatus): boolean =>
  harmsClients(effectOf(cluster)) &&
  alerts.every((alert) => alertSeverity(alert) !== 'critical' && !isOutage(alert));

/** Whether alerts are about a cluster as a whole, and not only about some of the nodes that have failed. */
const isWhole = (alerts: readonly RoutedAlert[], cluster: ClusterStatus, { projection }: Facts): boolean => {
  const named = new Set(alerts.map(({ labels }) => labels.node));
  if (isBeside(alerts, cluster)) return false;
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
        const hasStopped = isOutage(alert) && outagesOf([alert], cluster, facts.projection).length > 0;
        return hasStopped && effectOf(cluster) !== 'hides'
          ? wordingOf(
              { title: message('notice.intermittent', { name: cluster.id }), impact: [cluster.sentence] },
              facts,
            )
          : firingWording(alert, facts);
      }),
  );

const clusterDrafts = (alerts: readonly RoutedAlert[], cluster: ClusterStatus, facts: Facts): Draft[] => {
  const summarized = alerts.filter((alert) => isSummarized(alert, cluster, facts));
  if (summarized.length === 0 || !isWhole(summarized, cluster, facts))
    return singleDrafts(alerts, cluster, facts);
  const statusOf = (id: string): NodeStatus | undefined => facts.projection.nodes.get(id);
  const word = (first: RoutedAlert): Wording => {
    const [only] = cluster.members.flatMap(({ node }) => statusOf(node) ?? []);
    // Of a server without replicas, nobody would say that it has no primary.
    return only?.state === 'down' && cluster.members.length === 1
      ? nodeWording(first, only, cluster, facts)
      : wordingOf(forLockScreen(clusterSummary(cluster, statusOf)), facts);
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
  const byCluster = Map.groupBy(alerts, (alert) => clusterOf(alert, projection));
  const summary = found?.endedAt === null ? found.summary : undefined;
  // A route may select a part of an incident. The summary is about its worst cluster.
  const worst = projection.clusters.get(summary?.subjects.find(({ kind }) => kind === 'cluster')?.id ?? '');
  if (
    summary !== undefined &&
    byCluster.size > 1 &&
    worst !== undefined &&
    byCluster.has(worst) &&
    !isBeside(alerts, worst)
  )
    return draftOf(alerts, () => wordingOf(forLockScreen(summary), facts));
  return [...byCluster].flatMap(([cluster, own]) =>
    cluster === undefined ? [] : clusterDrafts(own, cluster, facts),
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
