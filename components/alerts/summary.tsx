import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { useOpenIncidents } from '#components/incidents/use-incidents.ts';
import { glyphOfMark } from '#components/marks/glyphs.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslate, useTranslations } from '#components/translations.tsx';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { byLevel } from '#lib/status/summaries/alert-rows.ts';
import { alertsHeadline } from '#lib/status/summaries/alerts.ts';

import { hasFailed } from './delivery.tsx';

/** The page's headline, and what neither it nor the top of the list says. */
export const Summary = ({ data }: { data: AlertsDto }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const open = useOpenIncidents();
  const { counts, alerts, next } = data;
  const { mark, title } = alertsHeadline(data);
  const withinRows = byLevel(alerts).flatMap(({ otherLevels }) => otherLevels);
  const others = (['pending', 'suppressed', 'resolved'] as const).flatMap((state) => {
    const count = counts[state] - withinRows.filter((alert) => alert.state === state).length;
    return count === 0 || state === mark ? [] : t('alerts.count', { state, count });
  });
  const failed = alerts.filter(hasFailed).length;
  const isToldByList = open.length === 1 && alerts.some(({ incident }) => incident === open[0]?.id);
  return (
    <div className="mb-3">
      <div className="flex flex-wrap items-center justify-between gap-x-10">
        <Lead glyph={glyphOfMark(mark)} headline={translate(title)} />
        <p className="pl-8 text-12 text-ink-2 empty:hidden" data-testid="counts">
          {others.join(' · ')}
        </p>
      </div>
      <div className="sm:pl-8">
        {failed > 0 && (
          <p className="mt-1 text-down-ink">
            {next === null ? t('alerts.failing', { count: failed }) : t('alerts.some-failing')}
          </p>
        )}
        {!isToldByList && <BriefIncidents incidents={open} />}
        {alerts.length === 0 && (
          <p className="lede mt-1">
            {t('alerts.fill')}{' '}
            <Link href="/rules" className="quiet">
              {t('alerts.to-rules')}
            </Link>
          </p>
        )}
      </div>
    </div>
  );
};
