import type { About } from '#components/summary/use-critical.ts';
import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { IncidentLink } from '#components/incidents/news.tsx';
import { SummaryLead } from '#components/summary/summary.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { widestOfService } from '#lib/status/summaries/incidents.ts';

/** The top of a page: the summary of the service incident that reaches furthest, and the other incidents in a line each. */
export const ServiceIncidentLead = ({
  incidents,
  about,
  children,
}: {
  incidents: readonly IncidentDto[];
  about: About;
  children: React.ReactNode;
}) => {
  const first = widestOfService(incidents);
  return (
    first && (
      <SummaryLead
        summary={first.summary}
        mark={first.severity}
        about={about}
        className="min-w-0 grow basis-110"
      >
        <p className="mt-0.5">
          {children} <IncidentLink id={first.id} />
        </p>
        <BriefIncidents incidents={incidents.filter((other) => other !== first)} />
      </SummaryLead>
    )
  );
};
