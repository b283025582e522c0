import { linkTo } from '#lib/alerting/link.ts';
import { subjectIn } from '#lib/alerting/node-clusters.ts';
import { subjectLabelOf } from '#lib/model/alerts/subject.ts';
import { checkHref, clusterHref, incidentHref, nodeHref, risksHref } from '#lib/model/hrefs.ts';
import { checkIn } from '#lib/model/titles.ts';

import { clusterIdOf } from '../notify/routed-alert.ts';
import type { RoutedAlert } from '../notify/routed-alert.ts';
import { LIMIT_ALERTS } from '../rules/builtin-rules.ts';
import { incidentIdOf } from './state-alerts.ts';
import type { Facts, Topic } from './topic.ts';

const subjectPath = (alert: RoutedAlert, { projection, naming }: Facts): string => {
  const { labels, isBuiltin } = alert;
  if (isBuiltin === true && LIMIT_ALERTS.has(labels.alertname ?? '')) return risksHref();
  if (isBuiltin === true && labels.watchdog !== undefined) return '/settings/watchdogs';
  const node =
    subjectLabelOf(labels) === 'cluster'
      ? undefined
      : projection.nodes.get(subjectIn(projection, labels) ?? '');
  const cluster = clusterIdOf(alert) ?? node?.job ?? '';
  if (checkIn(naming, cluster) !== undefined) return checkHref(cluster);
  if (node !== undefined) return nodeHref(node.id);
  return projection.clusters.has(cluster) ? clusterHref(cluster) : '/alerts';
};

/** Where the reader of a message learns more: the incident, the page that another program has named, or the subject. */
export const pageOf = (alert: RoutedAlert, facts: Facts): Pick<Topic, 'url' | 'isIncident'> => {
  const { externalUrl, projection } = facts;
  const incident = incidentIdOf(alert, projection);
  if (incident !== undefined) return { url: linkTo(externalUrl, incidentHref(incident)), isIncident: true };
  const { generatorUrl } = alert;
  const isForeign = generatorUrl !== '' && !generatorUrl.startsWith(`${externalUrl}/rules/`);
  return {
    url: isForeign ? generatorUrl : linkTo(externalUrl, subjectPath(alert, facts)),
    isIncident: false,
  };
};
