import { Glyph } from '#components/marks/glyphs.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { nameLength } from '#lib/model/strings/short-names.ts';

import { PanelFrame, usePanelClock, useScope } from './frame.tsx';
import { Rows } from './rows.tsx';

const MAX_NAMED = 2;
/** A longer list is counted, since shortening it would drop a whole name. */
const LIST_CHARACTERS = 22;

/** For users of the clusters: when each had trouble, and for how long. Names no nodes and no causes. */
export const IncidentsPanel = ({ data }: { data: EmbedOf<'incidents' | 'status'> }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const titlesOf = (ids: readonly string[]): string => ids.map((id) => nameOf('cluster', id)).join(', ');
  const clock = usePanelClock();
  const { incidents, counts, rangeMs } = data;
  const isCritical = incidents.some(({ severity, endedAt }) => endedAt === null && severity === 'critical');
  return (
    <PanelFrame
      title={t('embed.panel.incidents')}
      note={useScope(data)}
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
        <Rows
          items={incidents}
          total={counts.total}
          nameOf={({ clusters }) =>
            clusters.length > MAX_NAMED ||
            (clusters.length > 1 && nameLength(titlesOf(clusters)) > LIST_CHARACTERS)
              ? t('embed.uptime.many', { count: clusters.length })
              : titlesOf(clusters)
          }
          nameShare={0.45}
        >
          {({ severity, since, endedAt, isUnmonitored, clusters }, name) => (
            <li key={`${since} ${clusters.join()}`} data-incident={severity} title={titlesOf(clusters)}>
              <Glyph name={endedAt === null ? severity : isUnmonitored ? 'unknown' : 'up'} />
              <b className="min-w-0 truncate">{name}</b>
              <span className="panel-roomy">{t(`embed.incidents.${severity}`)}</span>
              <span className="panel-roomy text-ink-3">{clock(since)}</span>
              <span className="ml-auto">
                {endedAt === null
                  ? t('embed.uptime.ongoing')
                  : isUnmonitored
                    ? t('incidents.state.unmonitored')
                    : t('embed.incidents.lasted', { spanMs: Date.parse(endedAt) - Date.parse(since) })}
              </span>
            </li>
          )}
        </Rows>
      )}
    </PanelFrame>
  );
};
