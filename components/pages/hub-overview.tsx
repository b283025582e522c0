import { SubjectLead } from '#components/summary/subject-lead.tsx';
import { useCritical } from '#components/summary/use-critical.ts';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { Totals } from '#components/overview/counts.tsx';
import { useHeadline } from '#components/overview/use-headline.ts';
import { useKinds } from '#components/overview/use-kinds.ts';
import { Verdict } from '#components/overview/verdict.tsx';
import { useTroubleText } from '#components/services/service-text.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { useBetween, useTranslations } from '#components/translations.tsx';
import { statusRank } from '#lib/model/status.ts';
import type { Status } from '#lib/model/status.ts';
import type { SitesDto } from '#lib/sites/api/schema.ts';
import { NOTHING_CRITICAL } from '#lib/status/summaries/critical.ts';

import { sumOf, useSiteText } from '#components/sites/marks.tsx';
import { SiteItems } from '#components/sites/site-items.tsx';
import { SiteSection } from '#components/sites/site-section.tsx';
import { SiteTable } from '#components/sites/site-table.tsx';
import { useSites } from '#components/sites/use-sites.ts';
import { isCheck } from '#lib/status/summaries/clusters.ts';

type Own = Pick<React.ComponentProps<typeof Verdict>, 'clusters' | 'services'>;

/** @param data absent: it couldn't be read */
const useSitesHeadline = (
  data: SitesDto | undefined,
): { level: Status; sentence: string; lede: string[]; isPlanned?: true } => {
  const t = useTranslations();
  const textOf = useSiteText();
  if (data?.worst == null) return { level: 'unknown', sentence: t('sites.unread'), lede: [] };
  const { worst, counts } = data;
  const { healthy, unknown } = counts.sites;
  const total = sumOf(counts.sites);
  const troubled = total - healthy - unknown - (counts.plannedSites ?? 0);
  const sentence = t('sites.headline', { site: worst.name, text: textOf(worst) });
  if (troubled + unknown > 0)
    return {
      level: worst.level,
      sentence,
      lede: [
        ...(troubled > 0 && total > 1 ? [t('sites.troubled', { count: troubled, total })] : []),
        ...(unknown > 0 ? [t('sites.unknown', { count: unknown })] : []),
      ],
    };
  const { critical } = counts.alerts;
  if (critical > 0)
    return { level: 'critical', sentence: t('sites.critical', { count: critical }), lede: [] };
  if (counts.incidents > 0)
    return { level: 'degraded', sentence: t('sites.open', { count: counts.incidents }), lede: [] };
  if (worst.isPlanned === true) return { level: 'healthy', sentence, lede: [], isPlanned: true };
  return { level: 'healthy', sentence: t('sites.healthy', { count: total }), lede: [] };
};

/** The worse of the sites and of what the hub monitors itself makes the headline. The other follows it. */
const HubVerdict = ({ data, clusters, services }: Own & { data: SitesDto | undefined }) => {
  const t = useTranslations();
  const between = useBetween();
  const own = useHeadline(clusters, useKinds(undefined).hosts);
  const troubleText = useTroubleText();
  const { level, sentence, lede, isPlanned } = useSitesHeadline(data);
  const ofServices = services === undefined ? null : (troubleText(services, 1)?.headline ?? null);
  const { count, probes } = useCritical() ?? NOTHING_CRITICAL;
  const isCritical = count + probes.length > 0;
  const isOwnFirst =
    level === 'healthy'
      ? ofServices !== null ||
        clusters.some(({ verdict }) => verdict.level !== 'healthy' || verdict.diagnosis !== null)
      : statusRank(own?.level ?? 'healthy') <= statusRank(level);
  if ((own !== null && isOwnFirst) || (isCritical && level === 'healthy'))
    return <Verdict clusters={clusters} services={services} more={[sentence, ...lede].join(between)} />;
  const here = [isCritical && own?.level === 'healthy' ? [] : (own?.sentence ?? []), ofServices ?? []]
    .flat()
    .join(between);
  return (
    <SubjectLead
      about={{}}
      mark={isPlanned ? 'maintenance' : level}
      headline={sentence}
      className="min-w-0 grow basis-110"
      lede={
        <p className="lede col-start-2 mt-1" data-testid="lede">
          {[...lede, ...(here === '' ? [] : [t('sites.here', { text: here })])].join(between)}
        </p>
      }
    />
  );
};

/** The top of a hub's Overview. The children are its own clusters. */
export const HubOverview = ({ children, ...own }: Own & { children: React.ReactNode }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const list = useSites();
  const { data, error } = list;
  const isLoading = data === undefined && error === undefined;
  return (
    <>
      <div className="mt-1.5 mb-5 flex items-start gap-x-6">
        {isPast && <Verdict {...own} />}
        {!isPast &&
          (isLoading ? <div className="skeleton h-16 grow" /> : <HubVerdict data={data} {...own} />)}
        {(isPast || data !== undefined) && (
          <Totals clusters={own.clusters.filter((each) => !isCheck(each))} ofSites={data?.counts} />
        )}
        {own.clusters.length > 0 && (
          <span className="wide">
            <EmbedButton panel="overview" />
          </span>
        )}
      </div>
      {children}
      <SiteSection list={list}>{data !== undefined && <SiteTable sites={data.sites} />}</SiteSection>
      {data !== undefined && (
        <div className="grid gap-x-8 xl:grid-cols-2">
          <SiteItems
            title={t('sites.incidents')}
            items={data.incidents}
            omitted={data.counts.incidents - data.incidents.length}
            namesSites
          />
          <SiteItems
            title={t('sites.alerts')}
            items={data.alerts}
            omitted={data.counts.alerts.critical + data.counts.alerts.warning - data.alerts.length}
            namesSites
          />
        </div>
      )}
    </>
  );
};
