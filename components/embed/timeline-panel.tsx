import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';

import { alertsPage, pastOf } from './addresses.ts';
import { AlertRows } from './alert-rows.tsx';
import { PanelFrame, useSaid, useScope } from './frame.tsx';
import { RangeAxis } from './range-axis.tsx';

/** Alerts over time, resolved ones included. */
export const TimelinePanel = ({ data }: { data: EmbedOf<'timeline'> }) => {
  const t = useTranslations();
  const { total, hasTooManyAlerts } = data;
  return (
    <PanelFrame
      title={t('embed.panel.timeline')}
      note={useScope(data)}
      href={alertsPage(pastOf(data))}
      {...useSaid(data.headline)}
    >
      {total === 0 ? (
        <p className="note">{t(hasTooManyAlerts ? 'embed.timeline-too-many' : 'alerts.none-in-range')}</p>
      ) : (
        <AlertRows data={data} asidePx={(widthPx) => 10 + widthPx * (widthPx > 540 ? 0.33 : 0.22)}>
          {(_row, strip) => <span className="w-[22%] flex-none @xl:w-[33%]">{strip}</span>}
        </AlertRows>
      )}
      <div className="@xl:ml-[67%]">
        <RangeAxis {...data} />
      </div>
    </PanelFrame>
  );
};
