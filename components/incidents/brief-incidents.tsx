import { Glyph } from '#components/marks/glyphs.tsx';
import { Link } from '#components/shell/link.tsx';
import { Sentences } from '#components/summary/sentences.tsx';
import { SummaryLines } from '#components/summary/summary.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { byUrgency } from '#lib/status/summaries/incidents.ts';

import { IncidentLink, News } from './news.tsx';
import { useHasUnlisted } from './use-incidents.ts';

const SHOWN = 2;

/** The worst of some open incidents in a line each. @param hasSummary the first gets its whole summary */
export const BriefIncidents = ({
  incidents,
  hasSummary = false,
}: {
  incidents: readonly IncidentDto[];
  hasSummary?: boolean;
}) => {
  const t = useTranslations();
  const more = useHasUnlisted() ? 'summary.at-least-incidents' : 'summary.more-incidents';
  return (
    <ul data-testid="brief-incidents">
      {incidents
        .toSorted(byUrgency)
        .slice(0, SHOWN)
        .map((incident, i) => {
          const { id, severity, summary } = incident;
          const isWhole = hasSummary && i === 0;
          return (
            <li key={id} className="mt-1.5">
              <p className="text-ink">
                <Glyph name={severity} />{' '}
                {isWhole ? <Sentences texts={[summary.title]} /> : <News incident={incident} />}{' '}
                <IncidentLink id={id} />
              </p>
              {isWhole && <SummaryLines summary={summary} />}
            </li>
          );
        })}
      {incidents.length > SHOWN && (
        <li className="mt-1.5">
          <Link href="/incidents" className="quiet">
            {t(more, { count: incidents.length - SHOWN })}
          </Link>
        </li>
      )}
    </ul>
  );
};
