import { useTimes } from '#components/shell/use-times.ts';
import { useText, useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { AcknowledgedBy } from './acknowledge.tsx';

/** The details of an alert list every receiver. */
const MAX_LINES = 3;

/** Whether a receiver doesn't take the messages about an alert. */
export const hasFailed = ({ deliveries = [], notification }: AlertDto): boolean =>
  deliveries.length > 0 ? deliveries[0]?.state === 'failing' : notification?.state === 'failed';

/** When a pending alert fires. */
export const FiresIn = ({ alert: { since, forMs } }: { alert: AlertDto }) => {
  const t = useTranslations();
  const leftMs = wholeSeconds(Date.parse(since) + forMs - useTimes().now + 999);
  return leftMs === 0 ? t('alerts.fires-next') : t('alerts.fires-in', { leftMs });
};

/** What the event log knows of an alert at a past time. */
const Recorded = ({ alert: { notification, silencedUntil, inhibitedBy } }: { alert: AlertDto }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  if (silencedUntil !== null) return <p>{t('silences.alert-until', { time: clock(silencedUntil) })}</p>;
  if (inhibitedBy !== null) return <p>{t('alerts.inhibited')}</p>;
  if (notification === null) return <p>{t('alerts.none-recorded')}</p>;
  const { state, receiver, at, error } = notification;
  if (state === 'sent' && at !== null) return <p>{t('alerts.sent-to', { receiver, time: clock(at) })}</p>;
  return state === 'failed' || error !== null ? (
    <p className="text-down-ink">{t('alerts.failed-to', { receiver })}</p>
  ) : (
    <p>{t('notified.sending')}</p>
  );
};

/** Who was told of an alert, and why the others weren't. */
export const Delivery = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const write = useText();
  const { state, acknowledgement, deliveries = [] } = alert;
  if (state === 'resolved') return null;
  if (state === 'pending') return <FiresIn alert={alert} />;
  const lines = [...Map.groupBy(deliveries, ({ text }) => write(text))];
  return (
    <>
      {acknowledgement !== null && (
        <p>
          <AcknowledgedBy acknowledgement={acknowledgement} />
        </p>
      )}
      {lines.length === 0 && <Recorded alert={alert} />}
      {lines.slice(0, MAX_LINES).map(([text, alike]) => {
        const receivers = [...new Set(alike.flatMap(({ receiver }) => receiver ?? []))].join(', ');
        return (
          <p key={text} className={`line-clamp-3 ${alike[0]?.state === 'failing' ? 'text-down-ink' : ''}`}>
            {receivers !== '' && <span className="font-strong">{receivers} · </span>}
            {text}
          </p>
        );
      })}
      {lines.length > MAX_LINES && <p>{t('embed.more', { count: lines.length - MAX_LINES })}</p>}
    </>
  );
};
