import { isQuote } from '#lib/diagnosis/explain/own-words.ts';
import { currentTitles, textDto } from '#lib/http/dto.ts';
import { promptOr, within } from '#lib/http/prompt.ts';
import { readOpenIncidents } from '#lib/incidents/api/incidents.ts';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { readInfrastructure } from '#lib/status/infrastructure.ts';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Translate } from '#lib/messages/translator.ts';
import type { CriticalDto } from '#lib/status/critical-schema.ts';
import { readCritical } from '#lib/status/critical.ts';
import type { CriticalQuery } from '#lib/status/critical.ts';
import { NO_STRIPS } from '#lib/status/dto.ts';
import { readClusters } from '#lib/status/read.ts';
import { snapshot } from '#lib/status/snapshot.ts';
import { kindsOf, worstFirst, worstVerdict } from '#lib/status/summaries/clusters.ts';
import { UNREAD_CRITICAL, withCritical } from '#lib/status/summaries/critical.ts';
import type { Headline } from '#lib/status/summaries/headline.ts';
import { overviewHeadline } from '#lib/status/summaries/overview.ts';

import type { EmbedOptions } from './options.ts';
import type { HeadlineDto } from './schema.ts';
import { live } from './services.ts';

/** Writes the parts that a headline puts into its sentences. */
export const translatorOf =
  ({ lang }: Pick<EmbedOptions, 'lang'>): Translate =>
  (text) =>
    renderText(text, lang, currentTitles(), new Date());

export const headlineDto = (
  { mark, title, cause, names, within }: Headline,
  { lang }: EmbedOptions,
): HeadlineDto => ({
  mark,
  title: textDto(title, lang),
  cause: cause.filter((text) => !isQuote(text)).map((text) => textDto(text, lang)),
  names: [...names],
  ...(within !== undefined && { within }),
});

/** The open incidents; none if they can't be read in time. */
export const incidentsFor = (options: EmbedOptions): Promise<readonly IncidentDto[]> =>
  promptOr(readOpenIncidents(options), []);

/** Long enough that a busy moment doesn't put the headline in doubt. */
const CRITICAL_MS = 3000;

/** The critical alerts and failing probes of a panel's subject. */
export const criticalFor = ({ at }: EmbedOptions, about: CriticalQuery = {}): Promise<CriticalDto> =>
  within(
    CRITICAL_MS,
    readCritical({ ...about, at }).catch(() => UNREAD_CRITICAL),
    () => UNREAD_CRITICAL,
  );

/** Services, their calls and hosts, the worst first. */
export const servicesFor = ({ at }: EmbedOptions, limit: number): Promise<InfrastructureDto> =>
  readInfrastructure({ workload: null, node: null, only: null, q: null, rangeMs: null, at, limit });

const MAX_HOSTS = 1000;

/** All clusters as the Overview has them: worst first, by kind, and with its headline. They have no strips. */
export const readAllClusters = async (options: EmbedOptions) => {
  const [{ at, clusters }, { nodes }, incidents, services, critical] = await Promise.all([
    readClusters({ ...options, strips: NO_STRIPS }),
    snapshot(live(), options.at).state(),
    incidentsFor(options),
    promptOr<InfrastructureDto | undefined>(servicesFor(options, MAX_HOSTS), undefined),
    criticalFor(options),
  ]);
  const exporters = services?.hosts.flatMap(({ node }) => nodes.get(node ?? '')?.clusters ?? []) ?? [];
  const kinds = kindsOf(
    clusters,
    exporters.map(({ id }) => id),
  );
  const sorted = worstFirst(clusters);
  const said = overviewHeadline(
    { clusters, hosts: kinds.hosts, incidents, services },
    options.lang,
    translatorOf(options),
  );
  const headline = {
    ...headlineDto(withCritical(said, critical), options),
    level: worstVerdict(clusters)?.verdict.level ?? 'unknown',
  };
  const criticalIds = sorted.flatMap(({ id, status, verdict }) =>
    status === 'critical' && verdict.level === 'healthy' ? id : [],
  );
  return { at, clusters: sorted, kinds, headline, criticalIds };
};
