import { Glyph } from '#components/marks/glyphs.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { clockTime } from '#lib/view/format/time.ts';

import { PanelFrame, usePanelNow } from './frame.tsx';

/** For users of the clusters: when each had trouble, and for how long. Names no nodes and no causes. */
export const IncidentsPanel = ({ data }: { data: EmbedOf<'incidents' | 'status'> }) => {
  const t = useTranslations();
  const lang = useLang();
  const now = usePanelNow();
  const { incidents, counts, rangeMs } = data;
  const isCritical = incidents.some(({ severity, endedAt }) => endedAt === null && severity === 'critical');
  return (
    <PanelFrame
      title={t('embed.panel.incidents')}
      href={null}
      glyph={counts.ongoing === 0 ? 'up' : isCritical ? 'critical' : 'warning'}
      sentence={
        counts.ongoing > 0
          ? t('embed.incidents.ongoing', { count: counts.ongoing })
          : t('embed.incidents.over')
      }
    >
      {counts.total === 0 ? (
        <p className="note">{t('embed.incidents.none', { rangeMs })}</p>
      ) : (
        <ul className="panel-rows">
          {incidents.map(({ severity, since, endedAt, clusters }) => (
            <li key={`${since} ${clusters.join()}`} data-incident={severity}>
              <Glyph name={endedAt === null ? severity : 'up'} />
              <b className="min-w-0 truncate">{clusters.join(', ')}</b>
              <span className="panel-roomy">{t(`embed.incidents.${severity}`)}</span>
              <span className="text-ink-3">{now === 0 ? '' : clockTime(since, lang, now)}</span>
              <span className="ml-auto">
                {endedAt === null
                  ? t('embed.uptime.ongoing')
                  : t('embed.incidents.lasted', { spanMs: Date.parse(endedAt) - Date.parse(since) })}
              </span>
            </li>
          ))}
        </ul>
      )}
      {counts.total > incidents.length && (
        <p className="note">{t('embed.more', { count: counts.total - incidents.length })}</p>
      )}
    </PanelFrame>
  );
};
