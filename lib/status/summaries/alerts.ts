import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

import type { Headline } from './headline.ts';
import { byUrgency } from './incidents.ts';

const titleOf = ({ counts, alerts }: Pick<AlertsDto, 'counts' | 'alerts'>): Text => {
  const { critical, warning, pending, suppressed } = counts;
  const notices = alerts.filter((alert) => alert.state === 'firing' && alert.severity === 'info').length;
  if (critical > 0)
    return message(warning > 0 ? 'alerts.both-fire' : 'alerts.critical-fire', { critical, warning });
  if (warning > 0) return message('alerts.warning-fire', { warning });
  if (notices > 0) return message('alerts.info-fire', { count: notices });
  if (suppressed > 0) return message('alerts.suppressed-only', { count: suppressed });
  return pending > 0 ? message('alerts.pending-only', { pending }) : message('alerts.none');
};

/** How many alerts fire. The open incidents are their cause. */
export const alertsHeadline = (
  listing: Pick<AlertsDto, 'counts' | 'alerts'>,
  incidents: readonly IncidentDto[] = [],
): Headline => {
  const marks = ['critical', 'warning', 'suppressed', 'pending'] as const;
  const summaries = incidents
    .toSorted(byUrgency)
    .slice(0, 2)
    .map(({ summary }) => summary);
  return {
    mark: marks.find((word) => listing.counts[word] > 0) ?? 'up',
    title: titleOf(listing),
    cause: summaries.map(({ title }) => title),
    names: summaries.flatMap(({ subjects }) => subjects.map(({ name }) => name)),
  };
};
