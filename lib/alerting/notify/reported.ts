import { isGeneral, isOfState } from '#lib/alerting/told-by-verdict.ts';
import { SEVERITIES } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { latestDelivery } from './notification-log.ts';
import type { Delivery, NotificationLogEntry } from './notification-log.ts';
import { isOutage, isSignOfOutage } from './outages.ts';
import type { Route } from './route.ts';
import { clusterIdOf } from './routed-alert.ts';
import type { RoutedAlert } from './routed-alert.ts';
import { isSparing } from './waits.ts';

/** Compares an alert with the last message of its group, to tell news from what the reader knows. */

interface Group {
  readonly route: Route;
  readonly memory: NotificationLogEntry;
  readonly alerts: ReadonlyMap<string, RoutedAlert>;
}

/** Nodes of an incident that fail within this time of each other are one outage. */
const TOGETHER_MS: Ms = 60_000;

export const rankOf = ({ labels }: RoutedAlert): number => SEVERITIES.indexOf(severityOf(labels));

const kindOf = (alert: RoutedAlert): string => JSON.stringify([alert.labels.alertname, clusterIdOf(alert)]);

/** What gets worse: the node or cluster of built-in alerts, which have a name for each stage, or else the rule. */
const subjectOf = ({ labels, isBuiltin }: RoutedAlert): string =>
  JSON.stringify(isBuiltin === true ? [labels.node, labels.node ?? labels.cluster] : labels.alertname);

/** Whether a built-in alert is about the state of a cluster or of its members. */
export const isOfCluster = (alert: RoutedAlert): boolean =>
  alert.isBuiltin === true && clusterIdOf(alert) !== undefined && isOfState(alert.labels.alertname);

/** What a message reported as firing. */
interface Reported {
  readonly all: readonly RoutedAlert[];
  readonly criticalKinds: ReadonlySet<string>;
  readonly lesserSubjects: ReadonlySet<string>;
  /** The alerts for which it described the state of a cluster. */
  readonly byCluster: ReadonlyMap<string | undefined, readonly RoutedAlert[]>;
  /** When the last critical alert of each incident began. */
  readonly latest: ReadonlyMap<string | undefined, Ms>;
}

const NOTHING: Delivery = { at: 0, firing: [], resolved: [] };

/** Thousands of alerts may be compared with one message. */
const reportedBy = new WeakMap<Delivery, Reported>();
const reportedIn = ({ alerts, memory }: Group): Reported => {
  const delivery = latestDelivery(memory) ?? NOTHING;
  const known = reportedBy.get(delivery);
  if (known !== undefined) return known;
  const all = delivery.firing.flatMap((id) => alerts.get(id) ?? []);
  const { critical = [], lesser = [] } = Object.groupBy(all, ({ labels }) =>
    severityOf(labels) === 'critical' ? 'critical' : 'lesser',
  );
  const reported = {
    all,
    criticalKinds: new Set(critical.map(kindOf)),
    lesserSubjects: new Set(lesser.map(subjectOf)),
    byCluster: Map.groupBy(all.filter(isOfCluster), clusterIdOf),
    latest: new Map(
      critical
        .toSorted((a, b) => a.startsAt - b.startsAt)
        .map(({ incident, startsAt }) => [incident, startsAt]),
    ),
  };
  // After a restart, a group gets its alerts one by one.
  if (all.length === delivery.firing.length) reportedBy.set(delivery, reported);
  return reported;
};

const stillFires = ({ alerts }: Group, { id }: RoutedAlert): boolean => alerts.get(id)?.endsAt === null;

/** Whether a critical alert follows a lesser one about the same thing. */
export const isWorsening = (group: Group, alert: RoutedAlert): boolean =>
  reportedIn(group).lesserSubjects.has(subjectOf(alert));

/** Whether the last message had a critical alert with the same name and cluster. */
export const isKnownKind = (group: Group, alert: RoutedAlert): boolean =>
  reportedIn(group).criticalKinds.has(kindOf(alert));

/** Whether the last message had no alert with the same name, and none that is more severe and still fires. */
export const isNewIn = (group: Group, alert: RoutedAlert): boolean =>
  !reportedIn(group).all.some(
    (other) =>
      other.labels.alertname === alert.labels.alertname ||
      (rankOf(other) > rankOf(alert) && stillFires(group, other)),
  );

/** Whether an alert is about one more node of an outage that was just reported, as for a slower check of a dead host. */
export const isStraggler = (group: Group, { labels, incident, startsAt }: RoutedAlert): boolean =>
  labels.node !== undefined &&
  incident !== undefined &&
  startsAt - (reportedIn(group).latest.get(incident) ?? -Infinity) <= TOGETHER_MS;

/**
 * The reported alerts that make this one no news to a person. A message describes a cluster as a whole, so it has told
 * of every general alert whose condition held by then, and an outage needs neither further signs nor warnings.
 */
export const coverOf = (group: Group, alert: RoutedAlert): readonly RoutedAlert[] => {
  if (!isSparing(group.route) || !isOfCluster(alert)) return [];
  const { labels, startsAt, activeAt = startsAt } = alert;
  const told = reportedIn(group).byCluster.get(clusterIdOf(alert)) ?? [];
  if (severityOf(labels) === 'critical' && !isSignOfOutage(alert)) return [];
  const wasTold =
    labels.node === undefined &&
    isGeneral(labels.alertname) &&
    activeAt <= (latestDelivery(group.memory)?.at ?? 0);
  return told.filter((other) => (wasTold || isOutage(other)) && rankOf(other) >= rankOf(alert));
};

/** Whether an alert adds nothing to one that was reported and still fires. */
export const isImplied = (group: Group, alert: RoutedAlert): boolean =>
  coverOf(group, alert).some((other) => other.id !== alert.id && stillFires(group, other));
