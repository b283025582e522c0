import { AlertCount } from '#components/alerts/marks.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { sinceSpan } from '#lib/view/format/time.ts';

import { alertsPage, pastOf } from './addresses.ts';
import { AlertRows } from './alert-rows.tsx';
import { PanelFrame, usePanelNow, useSaid, useScope, Value, Values } from './frame.tsx';
import { RangeAxis } from './range-axis.tsx';

/** The number of firing alerts, then each alert with its history. */
export const AlertsPanel = ({ data }: { data: EmbedOf<'alerts'> }) => {
  const t = useTranslations();
  const lang = useLang();
  const now = usePanelNow();
  const { counts, rows } = data;
  return (
    <PanelFrame
      title={t('embed.alerts')}
      note={useScope(data)}
      href={alertsPage(pastOf(data))}
      {...useSaid(data.headline)}
    >
      <Values>
        {(['critical', 'warning', 'pending'] as const).map((kind) => (
          <Value key={kind} label={t(`alerts.${kind}`)}>
            <AlertCount word={kind} count={counts[kind]} size={12} />
          </Value>
        ))}
      </Values>
      {rows.length > 0 && (
        <>
          <AlertRows data={data} asidePx={(widthPx) => (widthPx > 560 ? 230 : widthPx > 385 ? 75 : 0)}>
            {({ since }, strip) => (
              <>
                <span className="panel-roomy flex-none text-ink-3">
                  {now !== 0 && since !== null && sinceSpan(since, lang, now)}
                </span>
                <span className="panel-wide w-36 flex-none">{strip}</span>
              </>
            )}
          </AlertRows>
          <div className="panel-wide ml-auto w-36">
            {data.hasTooManyAlerts ? (
              <p className="note">{t('alerts.too-many-drawn')}</p>
            ) : (
              <RangeAxis {...data} />
            )}
          </div>
        </>
      )}
    </PanelFrame>
  );
};
