import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { IncidentLink } from '#components/incidents/news.tsx';
import { openIncidentOf, useIncidents } from '#components/incidents/use-incidents.ts';
import { LEVEL_GLYPH } from '#components/marks/glyphs.tsx';
import { isOfService, ServiceIncidentLead } from '#components/services/incident-lead.tsx';
import { useTroubleText } from '#components/services/service-text.ts';
import { Headline, Lead } from '#components/shell/headline.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { SummaryLead } from '#components/summary/summary.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { hasNews, useHeadline, worstFirst } from './headline.ts';
import { useKinds } from './use-kinds.ts';

/** The page's summary sentence. Problems with services come first if no cluster has failed. */
export const Verdict = ({
  clusters,
  services,
  more,
}: {
  clusters: readonly ClusterRowDto[];
  services: InfrastructureDto | undefined;
  /** Ends the text below it. */
  more?: string;
}) => {
  const t = useTranslations();
  const headline = useHeadline(clusters, useKinds(services).hosts);
  const { at } = useSnapshot();
  const troubleText = useTroubleText();
  const [worst] = worstFirst(clusters);
  const open = (useIncidents() ?? []).filter(({ state }) => state === 'open');
  const incident = openIncidentOf(open, worst?.id);
  if (open.some(isOfService) && (worst === undefined || !hasNews(worst) || isPlanned(worst.verdict)))
    return (
      <ServiceIncidentLead incidents={open}>
        {headline?.sentence} {more}
      </ServiceIncidentLead>
    );
  if (headline === null)
    return at === null ? (
      <div className="skeleton h-14 grow basis-110" />
    ) : (
      <Headline className="min-w-0 grow basis-110">{t('ui.heading.nothing')}</Headline>
    );
  const { level, sentence, lede } = headline;
  const trouble = services === undefined ? null : troubleText(services, 1);
  const ofServices =
    level === 'healthy' || (worst !== undefined && isPlanned(worst.verdict))
      ? (trouble?.headline ?? null)
      : null;
  const unread =
    services !== undefined && services.counts.unknown > 0 && t('services.some-unread', services.counts);
  if (ofServices === null && worst !== undefined && hasNews(worst))
    return (
      <SummaryLead
        summary={
          incident !== undefined && incident.clusters.length > 1 ? incident.summary : worst.verdict.summary
        }
        glyph={LEVEL_GLYPH[level]}
        className="min-w-0 grow basis-110"
      >
        <p className="mt-0.5">
          {lede} {trouble?.detail} {unread} {incident !== undefined && <IncidentLink id={incident.id} />}{' '}
          {more}
        </p>
        <BriefIncidents incidents={open.filter((other) => other !== incident)} />
      </SummaryLead>
    );
  return (
    <Lead
      glyph={LEVEL_GLYPH[ofServices === null ? level : 'degraded']}
      headline={ofServices ?? sentence}
      className="min-w-0 grow basis-110"
    >
      <p className="lede col-start-2 mt-1" data-testid="lede">
        {ofServices === null ? `${lede} ${trouble?.detail ?? ''}` : `${trouble?.detail} ${sentence} ${lede}`}{' '}
        {unread} {more}
      </p>
    </Lead>
  );
};
