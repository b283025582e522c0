import { Marked } from '#components/marks/glyphs.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { limitInUnit, quantityText } from '#lib/messages/unit-text.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { AcknowledgedBy } from './acknowledge.tsx';

/** What an alert is about. */
export const whereOf = ({ subject }: Pick<AlertDto, 'subject'>): string => subject ?? '–';

/** The value and the threshold of an alert, in their unit. */
export const readingOf = (
  { value, limit, unit }: AlertDto,
  lang: Lang,
): { readonly value: string; readonly limit: string | null } => ({
  value: value === null ? '?' : quantityText(value, unit, lang),
  limit: limit && limitInUnit(limit, unit, lang),
});

/** How long the alert has been active. For pending alerts, also after how long it fires. */
export const Elapsed = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  if (now === 0 || alert.state !== 'pending') return since(alert.since);
  const goneMs = Math.min(alert.forMs, wholeSeconds(now - Date.parse(alert.since)));
  return t('alerts.pending-for', { goneMs, forMs: alert.forMs });
};

/** The receiver of the last notification, and the outcome. */
export const LastNotification = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  const { notification, state } = alert;
  if (state === 'pending') {
    const leftMs = wholeSeconds(Date.parse(alert.since) + alert.forMs - now + 999);
    return (
      <span className="text-ink-2">
        {leftMs === 0 ? t('alerts.waits') : t('alerts.fires-in', { leftMs })}
      </span>
    );
  }
  if (alert.silencedUntil !== null)
    return (
      <span className="text-ink-2">{t('silences.alert-until', { time: clock(alert.silencedUntil) })}</span>
    );
  if (alert.inhibitedBy !== null) return <span className="text-ink-2">{t('alerts.inhibited')}</span>;
  if (alert.acknowledgement !== null)
    return (
      <span className="text-ink-2">
        <AcknowledgedBy acknowledgement={alert.acknowledgement} />
      </span>
    );
  if (notification === null) return <span className="text-ink-3">{t('alerts.not-notified')}</span>;
  return (
    <span className="inline-flex flex-wrap items-center gap-x-3">
      {notification.state === 'sent' ? (
        <span>{t('alerts.sent', { time: notification.at === null ? '' : clock(notification.at) })}</span>
      ) : notification.state === 'failed' ? (
        <Marked glyph="down" ink="text-down-ink" word={t('alerts.send-failed')} />
      ) : (
        <span className="text-ink-2">{t('alerts.waits')}</span>
      )}
      <span className="text-ink-3">{notification.receiver}</span>
    </span>
  );
};
