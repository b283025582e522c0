import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

/** What an alert is about. */
export const whereOf = ({ subject }: Pick<AlertDto, 'subject'>): string => subject ?? '–';

/** How long the alert has been active. For pending alerts, also after how long it fires. */
export const Elapsed = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  if (now === 0 || alert.state !== 'pending') return since(alert.since);
  const goneMs = Math.min(alert.forMs, wholeSeconds(now - Date.parse(alert.since)));
  return t('alerts.pending-for', { goneMs, forMs: alert.forMs });
};
