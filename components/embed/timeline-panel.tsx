import { Glyph } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';

import { alertsPage, pastOf } from './addresses.ts';
import { alertBand } from './alerts-panel.tsx';
import { PanelFrame, useScope } from './frame.tsx';
import { RangeAxis, RangeStrip } from './range-strip.tsx';
import { Rows } from './rows.tsx';

const SUBJECT_CHARACTERS = 18;

/** Alerts over time, resolved ones included. */
export const TimelinePanel = ({ data }: { data: EmbedOf<'timeline'> }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const { alerts, counts, hasTooManyAlerts, at, rangeMs, past } = data;
  const subjects = useShortNames(
    alerts.map(({ subject }) => subject),
    SUBJECT_CHARACTERS,
    'subject',
  );
  return (
    <PanelFrame
      title={t('embed.panel.timeline')}
      note={useScope(data)}
      href={alertsPage(pastOf(data))}
      glyph={
        hasTooManyAlerts ? 'unknown' : counts.critical > 0 ? 'critical' : counts.firing > 0 ? 'warning' : 'up'
      }
      sentence={hasTooManyAlerts ? t('embed.timeline-too-many') : t('embed.timeline', { ...counts, rangeMs })}
    >
      <Rows items={alerts} total={counts.total} nameOf={({ rule }) => rule} nameShare={0.45}>
        {({ id, rule, subject, state, severity, periods }, name) => {
          const word = state === 'firing' ? severity : state;
          const label = `${rule} ${nameOf('subject', subject)}: ${t(`alerts.${word}`)}`;
          return (
            <li key={id} data-alert={id} data-state={state} title={label}>
              <span className="flex w-[min(65%,280px)] flex-none items-center gap-1.5">
                <Glyph name={word === 'resolved' ? 'up' : word} />
                <span className="truncate">
                  <b>{name}</b>{' '}
                  <span className="text-ink-2">
                    <ShortName kind="subject" name={subject} among={subjects} />
                  </span>
                </span>
              </span>
              <span className="min-w-0 flex-1">
                <RangeStrip
                  bands={periods.map((period) => alertBand(period, severity === 'critical'))}
                  height={14}
                  {...{ at, rangeMs, label }}
                />
              </span>
            </li>
          );
        }}
      </Rows>
      <div className="@xl:ml-[calc(min(65%,280px)+10px)]">
        <RangeAxis at={at} rangeMs={rangeMs} past={past} />
      </div>
    </PanelFrame>
  );
};
