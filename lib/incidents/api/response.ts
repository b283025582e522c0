import { eventsIn } from '#lib/events/api/read-events.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { isoOrNull } from '#lib/http/dto.ts';
import type { Ms } from '#lib/model/time.ts';

import type { IncidentPageDto } from './schema.ts';
import type { IncidentServices } from './services.ts';

/** When people were told of an incident, and when one of them responded. @param until wall clock */
export const responseTo = async (
  engine: IncidentServices,
  { id, since }: IncidentStatus,
  alerts: IncidentPageDto['alerts'],
  until: Ms,
): Promise<Pick<IncidentPageDto, 'notifiedAt' | 'acknowledgedAt'>> => {
  const { events } = await eventsIn(engine, {
    from: since,
    to: until,
    kinds: ['notification.sent', 'alert.acknowledged', 'incident.owned'],
    order: 'oldest',
  });
  const own = new Set<unknown>(alerts.map((alert) => alert.id));
  // An alert keeps its id, so an earlier message may be the resolution of an earlier incident.
  const firedAt = Math.min(...alerts.map((alert) => Date.parse(alert.since)));
  const related = events.filter(
    ({ at, detail }) =>
      detail.incident === id ||
      (at >= firedAt && Array.isArray(detail.alerts) && detail.alerts.some((each) => own.has(each))),
  );
  return {
    notifiedAt: isoOrNull(related.find(({ kind }) => kind === 'notification.sent')?.at ?? null),
    acknowledgedAt: isoOrNull(related.find(({ kind }) => kind !== 'notification.sent')?.at ?? null),
  };
};
