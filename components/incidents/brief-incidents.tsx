import { Glyph } from '#components/marks/glyphs.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';
import { byUrgency } from '#lib/status/summaries/incidents.ts';

import { IncidentLink, News } from './news.tsx';
import { useHasUnlisted } from './use-incidents.ts';

const SHOWN = 2;

/** The worst of some open incidents in a line each. */
export const BriefIncidents = ({ incidents }: { incidents: readonly IncidentDto[] }) => {
  const t = useTranslations();
  const more = useHasUnlisted() ? 'summary.at-least-incidents' : 'summary.more-incidents';
  return (
    <ul data-testid="brief-incidents">
      {incidents
        .toSorted(byUrgency)
        .slice(0, SHOWN)
        .map((incident) => (
          <li key={incident.id} className="mt-1.5 text-ink">
            <Glyph name={incident.severity} /> <News incident={incident} /> <IncidentLink id={incident.id} />
          </li>
        ))}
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
