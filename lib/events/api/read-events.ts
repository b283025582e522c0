import 'server-only';

import { iso } from '#lib/http/dto.ts';
import { mapInTurns } from '#lib/http/in-turns.ts';
import { isConfined, mayRead } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { choice, choices, instant, LANG, page, text } from '#lib/http/query.ts';
import type { QueryOf } from '#lib/http/query.ts';
import { EVENT_KINDS } from '#lib/model/event.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

import { IncidentStatusSchema } from '../projection.ts';
import { eventDto } from './dto.ts';
import type { EventDensityDto, EventsDto } from './schema.ts';
import { live } from './services.ts';
import type { EventServices } from './services.ts';

const MAX_EVENTS = 5000;

export interface EventRange {
  /** Null: from the first event. */
  readonly from: Ms | null;
  /** Null: up to the last event. */
  readonly to: Ms | null;
  /** None: all kinds. */
  readonly kinds: readonly string[];
  /** Only those about the alert with this id. */
  readonly alert?: string | null;
  readonly order?: 'newest' | 'oldest';
}

/** Returns the events of a time range, newest first by default, and whether there were too many to return. */
export const eventsIn = async (
  engine: EventServices,
  { order = 'newest', ...range }: EventRange,
): Promise<{ readonly events: readonly Event[]; readonly isCut: boolean }> => {
  const filter = { ...range, cluster: null, node: null };
  const { events, next } = await engine.history.readEvents(filter, MAX_EVENTS, null, order);
  return { events, isCut: next !== null };
};

export const EVENTS_QUERY = {
  ...LANG,
  ...page(100, 10_000),
  at: instant('a past instant (RFC 3339); absent: now'),
  from: instant('from this instant'),
  to: instant('up to this instant; absent: `at`, else now'),
  kind: choices(EVENT_KINDS, 'kinds, joined by commas'),
  cluster: text('only of this cluster'),
  node: text('only of this node'),
  alert: text('only those about the alert with this id'),
  order: choice(['newest', 'oldest'], 'newest first, or oldest'),
};

/**
 * An event about an incident is filed under the first of its clusters, and tells of them all. Notes and owners have only
 * its number, so a token for one cluster gets them with the incident.
 */
const isReadable = ({ kind, detail }: Event): boolean =>
  !isConfined() ||
  !(kind === 'annotation' || kind.startsWith('incident.')) ||
  mayRead(IncidentStatusSchema.safeParse(detail.incident).data?.clusters ?? null);

export const readEvents = async (query: QueryOf<typeof EVENTS_QUERY>): Promise<EventsDto> => {
  const { from, to, at, kind, cluster, node, alert, limit, cursor, order, lang } = query;
  const { events, next } = await live().history.readEvents(
    { from, to: to ?? at, kinds: kind ?? [], cluster, node, alert },
    limit,
    cursor === null ? null : String(cursor),
    order ?? 'newest',
  );
  return { events: await mapInTurns(events.filter(isReadable), (event) => eventDto(event, lang)), next };
};

export const readEventDensity = async (from: Ms, to: Ms, buckets: number): Promise<EventDensityDto> => {
  if (to <= from) throw new Problem('bad-request', 'to must be later than from', 'to');
  const counts = await live().history.eventDensity(from, to, buckets);
  return { from: iso(from), to: iso(to), buckets: counts.map((count) => ({ ...count })) };
};

export const SIX_HOURS_MS = 6 * 3_600_000;
