import { SEVERITIES } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { severityOf } from '../rules/severity-label.ts';
import { firstWaitMs, isUrgent } from './alert-group.ts';
import type { AlertChecks, Group } from './alert-group.ts';
import { isConditional } from './escalation.ts';
import { latestDelivery } from './notification-log.ts';
import type { Delivery } from './notification-log.ts';
import type { RoutedAlert } from './routed-alert.ts';

const rankOf = ({ labels }: RoutedAlert): number => SEVERITIES.indexOf(severityOf(labels));

/** Whether a firing alert is the first with its `alertname` in the group, and none that fires there is more severe. */
const isNewIn = (group: Group, alert: RoutedAlert): boolean =>
  !group.alerts
    .values()
    .some(
      (other) =>
        other.labels.alertname === alert.labels.alertname ||
        (other.endsAt === null && rankOf(other) > rankOf(alert)),
    );

const kindOf = ({ labels }: RoutedAlert): string => JSON.stringify([labels.alertname, labels.cluster]);

/** What gets worse: the node or cluster of built-in alerts, which have a name for each stage, or else the rule. */
const subjectOf = ({ labels, isBuiltin }: RoutedAlert): string =>
  JSON.stringify(isBuiltin === true ? [labels.node, labels.node ?? labels.cluster] : labels.alertname);

/** What a message reported as firing. */
interface Reported {
  readonly criticalKinds: ReadonlySet<string>;
  readonly lesserSubjects: ReadonlySet<string>;
}

/** Thousands of alerts may be compared with one message. */
const reportedBy = new WeakMap<Delivery, Reported>();
const reportedIn = ({ alerts }: Group, delivery: Delivery): Reported => {
  const known = reportedBy.get(delivery);
  if (known !== undefined) return known;
  const { critical = [], lesser = [] } = Object.groupBy(
    delivery.firing.flatMap((id) => alerts.get(id) ?? []),
    ({ labels }) => (severityOf(labels) === 'critical' ? 'critical' : 'lesser'),
  );
  const reported = {
    criticalKinds: new Set(critical.map(kindOf)),
    lesserSubjects: new Set(lesser.map(subjectOf)),
  };
  reportedBy.set(delivery, reported);
  return reported;
};

/** When a firing alert must be sent; Infinity: with the next `group_interval`. */
const dueAtOf = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): Ms => {
  const { route, memory } = group;
  const last = latestDelivery(memory);
  const afterWait = alert.startsAt + firstWaitMs(route);
  if (last !== null && isUrgent(alert, checks)) {
    const { criticalKinds, lesserSubjects } = reportedIn(group, last);
    // Many subjects that get worse one after another share messages.
    if (lesserSubjects.has(subjectOf(alert)))
      return Math.max(last.at + route.groupWaitMs, alert.startsAt + (route.escalateAfterMs ?? 0));
    // Further nodes of an incident share messages, but the outage of another cluster is news.
    const isApart = route.byIncident !== true || alert.labels.node === undefined;
    if (alert.isBuiltin !== true || (isApart && !criticalKinds.has(kindOf(alert)))) return afterWait;
  }
  const isFirst = last === null && isConditional(route, checks, at);
  return isFirst || (route.byIncident === true && isNewIn(group, alert)) ? afterWait : Infinity;
};

/**
 * Makes a group due earlier if an alert must not wait for the next `group_interval`: a rise in severity, a new outage, a
 * new kind of alert in an incident, or the first one of a receiver that wasn't on call or to which nothing escalated.
 */
export const hasten = (group: Group, alert: RoutedAlert, checks: AlertChecks, at: Ms): void => {
  const dueAt = alert.endsAt === null ? Math.max(at, dueAtOf(group, alert, checks, at)) : Infinity;
  if (dueAt < group.memory.nextFlushAt) group.memory = { ...group.memory, nextFlushAt: dueAt };
};
