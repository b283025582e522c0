import { afterMerges } from '#lib/events/merges.ts';
import type { Event } from '#lib/model/event.ts';
import type { ChooseKept, EventFilter } from '#lib/storage/state/state-store.ts';

import { resolvedAlertOf, respondsTo, RESPONSE_KINDS } from '../first-responses.ts';
import type { IncidentAlert } from '../first-responses.ts';

const PAGE = 1000;

/** The id of the incident that a note or an opening is about. */
export const incidentIdOf = ({ detail: { incident } }: Event): unknown => Object(incident).id ?? incident;

/** What stays of the incidents that were open at a checkpoint: their openings and notes, and their first responses. */
export const keptForIncidents: ChooseKept = async (log, { eventId, projection }) => {
  const { incidents = [], alerts = [] } = projection;
  if (incidents.length === 0) return [];
  async function* expiring(kinds: EventFilter['kinds']): AsyncGenerator<Event> {
    const filter = { from: null, to: null, kinds, cluster: null, node: null };
    for (let cursor: string | null = '0'; cursor !== null;) {
      const { events, next }: Awaited<ReturnType<typeof log.readEvents>> = await log.readEvents(
        filter,
        PAGE,
        cursor,
        'oldest',
      );
      for (const event of events) {
        if (Number(event.id) > Number(eventId)) return;
        yield event;
      }
      cursor = next;
    }
  }
  const merges = new Map(projection.merges);
  const alertsOf = new Map<unknown, IncidentAlert[]>(incidents.map(({ id }) => [id, []]));
  const add = (alert: IncidentAlert): void =>
    void alertsOf.get(afterMerges({ merges }, alert.incident))?.push(alert);
  alerts.forEach(add);
  const kept: Pick<Event, 'id' | 'detail'>[] = [];
  for await (const event of expiring(['alert.resolved', 'annotation', 'incident.opened']))
    if (event.kind === 'alert.resolved') resolvedAlertOf(event).forEach(add);
    else if (alertsOf.has(incidentIdOf(event))) kept.push(event);
  const tests = incidents.map((each) => [each.id, respondsTo(each, alertsOf.get(each.id) ?? [])] as const);
  const [untold, unanswered] = [new Map(tests), new Map(tests)];
  for await (const event of expiring(RESPONSE_KINDS)) {
    const waiting = event.kind === 'notification.sent' ? untold : unanswered;
    const firstOf = [...waiting].flatMap(([id, isAbout]) => (isAbout(event) ? id : []));
    for (const id of firstOf) waiting.delete(id);
    if (firstOf.length > 0) kept.push({ id: event.id, detail: { ...event.detail, firstOf } });
  }
  return kept;
};
