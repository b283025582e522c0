import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { useOpenIncidents } from '#components/incidents/use-incidents.ts';
import { useKinds } from '#components/overview/use-kinds.ts';
import { Verdict } from '#components/overview/verdict.tsx';
import { incidentHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { SummaryLead } from '#components/summary/summary.tsx';
import { useLang, useTranslate, useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { overviewHeadline } from '#lib/status/summaries/overview.ts';

/** The Overview's headline, with its cause. The impact on a single cluster stands beside its map. */
export const TopologyHead = ({ services }: { services: InfrastructureDto | undefined }) => {
  const t = useTranslations();
  const { clusters, at } = useSnapshot();
  const incidents = useOpenIncidents();
  const headline = overviewHeadline(
    { clusters, hosts: useKinds(services).hosts, incidents, services },
    useLang(),
    useTranslate(),
  );
  if (at === null || headline.about !== 'cluster') return <Verdict {...{ clusters, services }} />;
  const { mark, summary, incident } = headline;
  return (
    <div className="flex items-start gap-x-6">
      <SummaryLead
        mark={mark}
        about={{}}
        summary={{
          ...summary,
          impact: summary.subjects.filter(({ kind }) => kind === 'cluster').length > 1 ? summary.impact : [],
          next: null,
        }}
        className="min-w-0 flex-1"
      >
        <BriefIncidents incidents={incidents.filter((other) => other !== incident)} />
      </SummaryLead>
      {incident !== undefined && (
        <Link href={incidentHref(incident.id)} className="btn wide mt-0.5">
          {t('incidents.one', { id: incident.id })}
        </Link>
      )}
    </div>
  );
};
