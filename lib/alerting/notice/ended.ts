import type { ClusterStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, harmsClients } from '#lib/model/clusters/finding.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { listed } from '#lib/model/strings/listed.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Text } from '#lib/model/text.ts';
import { formatInstant } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityRank } from '../notify/message-severity.ts';
import { isDataLoss, isOutage } from '../notify/outages.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { endedWording } from './alert-wording.ts';
import { clusterOf, draftOf, incidentIdOf, isCheck, nodeOf, outagesOf } from './state-alerts.ts';
import { beganAt, wordingOf } from './topic.ts';
import type { Draft, Facts } from './topic.ts';

/** Words what has ended. An alert also ends when its rule is disabled, so a recovery is claimed only if the state shows it. */

/** What is well again in one cluster. */
interface Recovery {
  readonly cluster: ClusterStatus;
  readonly alerts: readonly RoutedAlert[];
  readonly title: Text;
  readonly ms: Ms;
}

const isUp = (id: string | undefined, { nodes }: Projection): boolean =>
  ['up', 'recovering'].includes(nodes.get(id ?? '')?.state ?? '');

/** How long the trouble of some alerts lasted. They may have kept firing after its subject was well. */
const lengthOf = (alerts: readonly RoutedAlert[], wellSince: Ms): Ms => {
  const from = alerts.reduce((min, alert) => Math.min(min, beganAt(alert)), Infinity);
  const to = alerts.reduce((max, { endsAt }) => Math.max(max, endsAt ?? 0), from);
  return (wellSince > from ? Math.min(wellSince, to) : to) - from;
};

/** Null: its state doesn't show that the worst of these alerts is over. */
const recoveryOf = (
  cluster: ClusterStatus,
  alerts: readonly RoutedAlert[],
  facts: Facts,
): Recovery | null => {
  const { projection, heard } = facts;
  const { id: name, since, level } = cluster;
  const effect = effectOf(cluster);
  const isUntold = !alerts.some(({ id }) => heard.has(id));
  const outages = alerts.filter(isOutage);
  if (outages.length > 0 && (harmsClients(effect) || effect === 'hides')) return null;
  const recorded = outagesOf(outages, cluster, projection);
  // Some systems take writes without a leader. An incident that has closed no longer says whether they did.
  const needsLeader = cluster.quorum !== null && QUORUM[cluster.quorum.rule].stopsWithoutLeader;
  if (recorded.length > 0 || (outages.length > 0 && needsLeader)) {
    // The record also has the seconds before an alert's condition held.
    const ms = Math.max(lengthOf(outages, since), ...recorded.map(({ lastMs = 0 }) => lastMs));
    const lost =
      recorded.length > 0 && recorded.every(({ isPartial }) => isPartial === true) ? 'some' : 'writes';
    const title = isUntold
      ? message('past.outage', { name, ms, lost })
      : message('notice.writes-again', { name, ms, lost });
    return { cluster, alerts, title, ms };
  }
  const downs = alerts.filter(
    ({ labels }) => labels.alertname === 'NodeDown' && isUp(labels.node, projection),
  );
  if (downs.length > 0) {
    const ms = lengthOf(
      downs,
      downs.reduce((max, alert) => Math.max(max, nodeOf(alert, projection)?.since ?? 0), 0),
    );
    const params = { nodes: listed(downs.map(({ labels }) => labels.node ?? '')), count: downs.length, ms };
    return { cluster, alerts, title: message(isUntold ? 'notice.was-down' : 'notice.up-again', params), ms };
  }
  const ms = lengthOf(alerts, since);
  return level === 'healthy'
    ? { cluster, alerts, title: message('notice.healthy-again', { name, ms }), ms }
    : null;
};

/** How a cluster stands now, unless the title has said all. */
const stateOf = ({ cluster, title }: Recovery, { projection }: Facts): Text[] => {
  const { level, leader, members, sentence } = cluster;
  if (isCheck(cluster) && level === 'healthy')
    return [message('notice.passes', { sinceAt: formatInstant(cluster.since) })];
  if (
    level === 'healthy' &&
    leader?.state === 'one' &&
    members.length > 1 &&
    members.every(({ node }) => isUp(node, projection))
  )
    return [message('notice.all-up', { count: members.length, leader: leader.node })];
  return title.code === 'notice.healthy-again' ? [] : [sentence];
};

const togetherOf = (all: readonly Recovery[], { heard }: Facts): Text =>
  message('notice.recovered', {
    kind: all.every(({ cluster }) => isCheck(cluster)) ? 'check' : 'cluster',
    isUntold: all.some(({ alerts }) => alerts.some(({ id }) => heard.has(id))) ? 'no' : 'yes',
    count: all.length,
    ms: all.reduce((max, { ms }) => Math.max(max, ms), 0),
  });

const namesOf = (all: readonly Recovery[]): Text =>
  message('summary.names', { names: listed(all.map(({ cluster }) => cluster.id).sort(compareNaturally)) });

/** @param firing the alerts of the same message that fire, which tell how their clusters stand */
export const endedDrafts = (
  alerts: readonly RoutedAlert[],
  firing: readonly RoutedAlert[],
  facts: Facts,
): Draft[] => {
  const { projection } = facts;
  const troubled = new Set(firing.map((alert) => clusterOf(alert, projection)));
  const byCluster = Map.groupBy(alerts, (alert) =>
    isDataLoss(alert) ? undefined : clusterOf(alert, projection),
  );
  const recoveries: Recovery[] = [];
  const others: RoutedAlert[] = [];
  for (const [cluster, own] of byCluster) {
    const recovery = cluster === undefined ? null : recoveryOf(cluster, own, facts);
    if (recovery !== null) recoveries.push(recovery);
    // One stage of a fault has given way to another.
    else if (cluster === undefined || !troubled.has(cluster)) others.push(...own);
  }
  const causeOf = ({ cluster, alerts: own }: Recovery): string => {
    const incident = own.map((alert) => incidentIdOf(alert, projection)).find(Boolean);
    return JSON.stringify([
      incident ?? { cluster: cluster.id },
      own.reduce((max, alert) => Math.max(max, severityRank(alert)), 0),
    ]);
  };
  return [
    ...[...Map.groupBy(recoveries, causeOf).values()].flatMap((all) =>
      draftOf(
        all.flatMap((each) => each.alerts),
        () => {
          const [only, second] = all;
          if (only === undefined || second !== undefined)
            return wordingOf({ title: togetherOf(all, facts), impact: [namesOf(all)] }, facts);
          return wordingOf(
            { title: only.title, impact: troubled.has(only.cluster) ? [] : stateOf(only, facts) },
            facts,
          );
        },
      ),
    ),
    ...others.flatMap((alert) => draftOf([alert], () => endedWording(alert, facts))),
  ];
};
