import type { SummaryDto } from '#lib/events/api/schema.ts';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';
import { ownStatusOf } from '#lib/model/status.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { clustersTitle, hasNews, worstVerdict } from './clusters.ts';
import type { Headline } from './headline.ts';
import { plainHeadline, summaryHeadline } from './headline.ts';
import { openIncidentOf, widestOfService } from './incidents.ts';
import { servicesTrouble } from './services.ts';

/** All that the headline about all clusters depends on. */
interface Overview {
  readonly clusters: readonly ClusterRowDto[];
  /** Those of them that stand for hosts. */
  readonly hosts: readonly ClusterRowDto[];
  /** The open ones. */
  readonly incidents: readonly IncidentDto[];
  /** Undefined: they couldn't be read. */
  readonly services: Pick<InfrastructureDto, 'workloads' | 'calls'> | undefined;
}

/** A headline with what it is about, which tells the page what to add. */
type OverviewHeadline = Headline &
  (
    | { readonly about: 'nothing' | 'all' | 'services' | 'service-incident' }
    | { readonly about: 'cluster'; readonly summary: SummaryDto; readonly incident: IncidentDto | undefined }
  );

/** The worst that has happened. Problems with services come first if no cluster has failed. */
export const overviewHeadline = (
  { clusters, hosts, incidents, services }: Overview,
  lang: Lang,
  translate: Translate,
): OverviewHeadline => {
  const worst = worstVerdict(clusters);
  const isAsPlanned = worst === undefined || isPlanned(worst.verdict);
  const ofService = isAsPlanned || !hasNews(worst) ? widestOfService(incidents) : undefined;
  if (ofService !== undefined)
    return { about: 'service-incident', ...summaryHeadline(ofService.severity, ofService.summary) };
  if (worst === undefined)
    return { about: 'nothing', ...plainHeadline('unknown', message('ui.heading.nothing')) };
  const { level } = worst.verdict;
  const mark = ownStatusOf(worst);
  const trouble =
    services && (level === 'healthy' || isAsPlanned) ? servicesTrouble(services, 1, translate) : null;
  if (trouble?.title != null)
    return { about: 'services', mark: 'degraded', title: trouble.title, cause: trouble.details, names: [] };
  if (!hasNews(worst))
    return {
      about: 'all',
      ...plainHeadline(mark, clustersTitle(worst, clusters, hosts, lang, translate), [worst.name]),
    };
  const incident = openIncidentOf(incidents, worst.id);
  const summary =
    incident !== undefined && incident.clusters.length > 1 ? incident.summary : worst.verdict.summary;
  return { about: 'cluster', summary, incident, ...summaryHeadline(mark, summary) };
};
