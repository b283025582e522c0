import type { IncidentDto } from '#lib/incidents/api/schema.ts';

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

/** Whether an incident is open and about a service. */
export const isOfService = ({ state, service }: IncidentDto): boolean =>
  state === 'open' && service !== undefined;

/** The open incident of a service that reaches furthest. */
export const widestOfService = (incidents: readonly IncidentDto[]): IncidentDto | undefined =>
  incidents.filter(isOfService).sort((a, b) => b.summary.subjects.length - a.summary.subjects.length)[0];
