import { createContext, use, useMemo } from 'react';

import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useEventRefresh } from '#components/shell/use-event-refresh.ts';
import { address } from '#lib/view/api.ts';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { isOfIncident } from '#lib/diagnosis/incident-events.ts';
import type { EventDto } from '#lib/events/api/schema.ts';

const REFRESH_MS = 10_000;
/** Open incidents come first. For older ones, the event list shows the individual events. */
const LISTED = 50;

/** The newest event about an incident. Incidents are read again when it changes. */
export const useIncidentNews = (): string | undefined =>
  useSnapshot().events.find(({ kind }) => kind.startsWith('incident.') || kind === 'annotation')?.id;

const useList = () =>
  useRead(address('/api/incidents', { limit: LISTED }), useEventRefresh(REFRESH_MS), useIncidentNews());

/** Whether more incidents are open than `useIncidents` returns. */
export const useHasUnlisted = (): boolean => {
  const { data } = useList();
  return (
    data !== undefined && data.counts.open > data.incidents.filter(({ state }) => state === 'open').length
  );
};

/** Open incidents and the latest closed ones, at the page's time; undefined until they are loaded. */
export const useIncidents = (): readonly IncidentDto[] | undefined => {
  const { data, error } = useList();
  return useMemo(() => data?.incidents ?? (error === undefined ? undefined : []), [data, error]);
};

const FirstContext = createContext<{
  readonly at: string | null;
  readonly read: readonly IncidentDto[];
} | null>(null);
/** The open incidents that the server has read for a page, and for which time; null: now. */
export const FirstIncidentsProvider = FirstContext.Provider;

/** The open incidents at the page's time. Until they are loaded, those that came with the page. */
export const useOpenIncidents = (): readonly IncidentDto[] => {
  const first = use(FirstContext);
  const { text: at } = useInstant();
  return (useIncidents() ?? (first?.at === at ? first.read : [])).filter(({ state }) => state === 'open');
};

/** Finds the incident that an event belongs to. */
export const useIncidentOf = (
  incidents: readonly IncidentDto[] | undefined,
): ((event: EventDto) => IncidentDto | undefined) => {
  const { clusters } = useSnapshot();
  return useMemo(() => {
    const agreeing = new Set(clusters.flatMap(({ id, quorum }) => (quorum === null ? [] : id)));
    const parsed = (incidents ?? []).map((incident) => ({
      ...incident,
      since: Date.parse(incident.since),
      endedAt: incident.endedAt === null ? null : Date.parse(incident.endedAt),
      clusters: incident.clusters.map(({ id }) => id),
    }));
    return (event) => {
      const logged = { ...event, at: Date.parse(event.at) };
      return incidents?.[parsed.findIndex((each) => isOfIncident(each, logged, (id) => agreeing.has(id)))];
    };
  }, [incidents, clusters]);
};
