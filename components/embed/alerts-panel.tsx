import { AlertCount, AlertMark } from '#components/alerts/marks.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { shortSubject } from '#lib/model/alerts/subject.ts';
import { sinceSpan } from '#lib/view/format/time.ts';

import { alertsPage, pastOf } from './addresses.ts';
import { PanelFrame, usePanelNow, Value, Values, useScope } from './frame.tsx';
import { RangeAxis, RangeStrip } from './range-strip.tsx';
import type { Band } from './range-strip.tsx';
import { Rows } from './rows.tsx';

type Alert = EmbedOf<'alerts'>['alerts'][number];
type Lane = EmbedOf<'alerts'>['lanes'][number];

/** Firing alerts are solid, others are outlined. Critical alerts are taller than warnings. */
export const alertBand = (
  { from, to, value }: Omit<Lane['segments'][number], 'detail'>,
  isCritical: boolean,
): Band => {
  const fill =
    value === 'suppressed' ? 'var(--st-unknown)' : isCritical ? 'var(--st-down)' : 'var(--st-suspect)';
  return { from, to, height: isCritical ? 12 : 7, fill, hollow: value !== 'firing' };
};

const Row = ({
  alert,
  name,
  lane,
  data,
}: {
  alert: Alert;
  name: React.ReactNode;
  lane: Lane | undefined;
  data: EmbedOf<'alerts'>;
}) => {
  const lang = useLang();
  const now = usePanelNow();
  return (
    <li data-alert={alert.id}>
      <span className="w-24 flex-none">
        <AlertMark alert={alert} />
      </span>
      <span className="min-w-0 flex-1 truncate">
        <b className="font-strong">{alert.rule}</b> <span className="text-ink-2">{name}</span>
      </span>
      <span className="panel-roomy flex-none text-ink-3">
        {now === 0 ? '' : sinceSpan(alert.since, lang, now)}
      </span>
      <span className="panel-wide w-36 flex-none">
        <RangeStrip
          bands={lane?.segments.map((each) => alertBand(each, each.detail.severity === 'critical')) ?? []}
          at={data.at}
          rangeMs={data.rangeMs}
          height={14}
          label={`${alert.rule} ${shortSubject(alert.labels)}`}
        />
      </span>
    </li>
  );
};

/** The number of firing alerts, then each alert with its history. */
export const AlertsPanel = ({ data }: { data: EmbedOf<'alerts'> }) => {
  const t = useTranslations();
  const { counts, alerts, lanes } = data;
  const firing = counts.critical + counts.warning;
  const byId = new Map(lanes.map((lane) => [lane.subject, lane]));
  const total = firing + counts.pending + counts.suppressed;
  return (
    <PanelFrame
      title={t('embed.alerts')}
      note={useScope(data)}
      href={alertsPage(pastOf(data))}
      glyph={counts.critical > 0 ? 'critical' : firing > 0 ? 'warning' : 'up'}
      sentence={
        firing > 0
          ? t('embed.alerts-firing', { count: firing })
          : counts.suppressed > 0
            ? t('alerts.suppressed-only', { count: counts.suppressed })
            : t('embed.alerts-none')
      }
    >
      <Values>
        {(['critical', 'warning', 'pending'] as const).map((kind) => (
          <Value key={kind} label={t(`alerts.${kind}`)}>
            <AlertCount word={kind} count={counts[kind]} size={12} />
          </Value>
        ))}
      </Values>
      {alerts.length > 0 && (
        <>
          <Rows
            items={alerts}
            total={total}
            nameOf={({ labels }) => shortSubject(labels)}
            kind="subject"
            nameShare={0.3}
          >
            {(alert, name) => (
              <Row key={alert.id} alert={alert} name={name} lane={byId.get(alert.id)} data={data} />
            )}
          </Rows>
          <div className="panel-wide ml-auto w-36">
            {data.hasTooManyAlerts ? (
              <p className="note">{t('alerts.too-many-drawn')}</p>
            ) : (
              <RangeAxis at={data.at} rangeMs={data.rangeMs} past={data.past} />
            )}
          </div>
        </>
      )}
    </PanelFrame>
  );
};
