import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import type { CallDto, InfrastructureDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';
import { message } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';
import { ownStatusOf, worstStatus } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';

import type { Headline } from './headline.ts';
import { summaryHeadline } from './headline.ts';
import { widestOfService } from './incidents.ts';

type Seen = Pick<InfrastructureDto, 'workloads' | 'calls'>;

interface Trouble {
  /** Null: it is over. */
  readonly title: Text | null;
  readonly detail: Text;
}

const callTrouble = (
  { from, to, isFailing, isTcp, currentErrorShare, counted }: CallDto,
  translate: Translate,
): Trouble => {
  const names = {
    from: from.name || translate(message('services.other-callers')),
    to: to.name || translate(message('ui.state.unknown')),
  };
  const detail =
    counted === null || (isFailing && currentErrorShare === null)
      ? message('services.silent', names)
      : message('services.counted', {
          ...names,
          unit: isTcp ? 'connections' : 'requests',
          failed: Math.round(counted.failed),
          total: Math.round(counted.total),
          spanMs: 1000 * Math.round(counted.spanMs / 1000),
          untilAt: counted.until,
        });
  if (!isFailing) return { title: null, detail };
  return {
    title: isTcp
      ? message('service.failing', { service: names.to, unit: 'connections' })
      : message('headline.requests-fail', { name: names.to }),
    detail,
  };
};

const workloadTrouble = ({ name, desired, ready }: WorkloadDto): Trouble => ({
  title: message('headline.replicas', { name }),
  detail: message('services.missing', { name, ready: ready ?? 0, desired: desired ?? 0 }),
});

/**
 * What is wrong with services: the worst present problem as a title, if there is one, and as details the present
 * problems and then those of the last minutes.
 * @param most how many problems it names
 */
export const servicesTrouble = (
  { workloads, calls }: Seen,
  most: number,
  translate: Translate,
): { readonly title: Text | null; readonly details: readonly Text[] } => {
  const troubles = [
    ...workloads.filter(({ isDegraded }) => isDegraded).map(workloadTrouble),
    ...calls
      .filter(({ isFailing, hasFailed }) => isFailing || hasFailed)
      .map((call) => callTrouble(call, translate)),
  ].slice(0, most);
  return { title: troubles[0]?.title ?? null, details: troubles.map(({ detail }) => detail) };
};

/** The headline of the map of services. */
export const servicesHeadline = (
  services: Seen & Pick<InfrastructureDto, 'counts'>,
  incidents: readonly IncidentDto[],
  translate: Translate,
): Headline => {
  const incident = widestOfService(incidents);
  if (incident !== undefined) return summaryHeadline(incident.severity, incident.summary);
  const { title, details } = servicesTrouble(services, 2, translate);
  const said = { cause: details, names: services.workloads.map(({ name }) => name) };
  if (title !== null)
    return { mark: worstStatus(['degraded', ...services.workloads.map(ownStatusOf)]), title, ...said };
  if (details.length > 0) return { mark: 'recovering', title: message('services.failed-lately'), ...said };
  if (services.workloads.length === 0)
    return { mark: 'unknown', title: message('embed.services-none'), ...said };
  return services.counts.unknown > 0
    ? { mark: 'unknown', title: message('services.none-known'), ...said }
    : { mark: 'up', title: message('services.well'), ...said };
};
