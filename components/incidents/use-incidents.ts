import { useCallback, useMemo } from 'react';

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

/** Critical incidents first, then the larger ones. */
export const byUrgency = (a: IncidentDto, b: IncidentDto): number =>
  a.severity.localeCompare(b.severity) || b.nodes.length - a.nodes.length;

/** The open incident of a cluster; the most severe one if there are several. */
export const openIncidentOf = (
  incidents: readonly IncidentDto[] | undefined,
  cluster: string | undefined,
): IncidentDto | undefined =>
  incidents
    ?.filter(({ state, clusters }) => state === 'open' && clusters.some(({ id }) => id === cluster))
    .toSorted(byUrgency)[0];

/** Finds the incident that an event belongs to. */
export const useIncidentOf = (
  incidents: readonly IncidentDto[] | undefined,
): ((event: EventDto) => IncidentDto | undefined) => {
  const { clusters } = useSnapshot();
  const agreeing = clusters
    .filter(({ quorum }) => quorum !== null)
    .map(({ id }) => id)
    .join(' ');
  return useCallback(
    (event) => {
      const known = new Set(agreeing.split(' '));
      return incidents?.find((incident) =>
        isOfIncident(
          {
            id: incident.id,
            since: Date.parse(incident.since),
            endedAt: incident.endedAt === null ? null : Date.parse(incident.endedAt),
            clusters: incident.clusters.map(({ id }) => id),
            nodes: incident.nodes,
            service: incident.service,
          },
          { ...event, at: Date.parse(event.at) },
          (id) => known.has(id),
        ),
      );
    },
    [incidents, agreeing],
  );
};
