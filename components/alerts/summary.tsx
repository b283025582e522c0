import { BriefIncidents } from '#components/incidents/brief-incidents.tsx';
import { useOpenIncidents } from '#components/incidents/use-incidents.ts';
import { glyphOfMark } from '#components/marks/glyphs.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useBetween, useTranslate, useTranslations } from '#components/translations.tsx';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { alertsHeadline } from '#lib/status/summaries/alerts.ts';
import { address } from '#lib/view/api.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { AlertCount } from './marks.tsx';

const SEVERITIES = ['critical', 'warning', 'info'] as const;

/** When the latest of the most severe alerts started firing, and which notifications were sent. */
const useLede = () => {
  const t = useTranslations();
  const between = useBetween();
  const { now, clock } = useTimes();
  // Without a receiver, `ReceiverNotice` says that none will ever be sent.
  const hasReceivers = (useRead(address('/api/receivers'), 30_000).data?.receivers.length ?? 0) > 0;
  return ({ alerts, next }: AlertsDto): string => {
    const firing = alerts.filter((alert) => alert.state === 'firing');
    const worst = SEVERITIES.find((severity) => firing.some((alert) => alert.severity === severity));
    const latest = firing
      .filter((alert) => alert.severity === worst)
      .map((alert) => alert.firedAt ?? alert.since)
      .toSorted()
      .at(-1);
    if (latest === undefined) return alerts.length === 0 ? t('alerts.fill') : '';
    const since = t('alerts.since', {
      time: clock(latest),
      forMs: wholeSeconds(now - Date.parse(latest)),
    });
    if (next !== null) return since; // the notifications of the other alerts aren't known here
    const notifications = firing.flatMap(({ notification }) => (notification === null ? [] : [notification]));
    const sent = notifications
      .flatMap(({ state, at }) => (state === 'sent' && at !== null ? [at] : []))
      .toSorted()
      .at(-1);
    const failed = notifications.filter(({ state }) => state === 'failed').length;
    const waiting = notifications.filter(({ state }) => state === 'waiting').length;
    return [
      since,
      ...(notifications.length === 0 && hasReceivers ? [t('alerts.nobody-notified')] : []),
      ...(sent === undefined ? [] : [t('alerts.last-sent', { time: clock(sent) })]),
      ...(failed === 0 ? [] : [t('alerts.failed-count', { count: failed })]),
      ...(waiting > 0
        ? [t('alerts.waiting-count', { count: waiting })]
        : sent === undefined
          ? []
          : [t('alerts.none-waits')]),
    ].join(between);
  };
};

/** The page's summary sentence, and the counts behind it. */
export const Summary = ({ data }: { data: AlertsDto }) => {
  const t = useTranslations();
  const translate = useTranslate();
  const lede = useLede();
  const open = useOpenIncidents();
  const { counts } = data;
  const { mark, title } = alertsHeadline(data);
  return (
    <div className="mb-4 flex flex-wrap items-start gap-x-10 gap-y-3">
      <Lead glyph={glyphOfMark(mark)} headline={translate(title)} className="min-w-[min(100%,420px)] flex-1">
        <p className="lede col-start-2 mt-1" data-testid="lede">
          {lede(data)}
        </p>
        <div className="lede col-start-2 max-sm:col-span-2 max-sm:col-start-1">
          <BriefIncidents incidents={open} hasSummary />
        </div>
        {data.alerts.length === 0 && (
          <p className="col-start-2 mt-3">
            <Link href="/rules" className="btn">
              {t('alerts.to-rules')}
            </Link>
          </p>
        )}
      </Lead>
      <dl
        className="flex gap-x-6 gap-y-2 pt-1 max-sm:w-full max-sm:justify-between max-sm:gap-x-1"
        data-testid="counts"
      >
        {(['critical', 'warning', 'pending', 'suppressed'] as const).map((word) => (
          <div key={word} className="grid gap-px">
            <dt className="note order-2 whitespace-nowrap">{t(`alerts.${word}`)}</dt>
            <dd className="text-18" data-count={word}>
              <AlertCount word={word} count={counts[word]} size={14} />
            </dd>
          </div>
        ))}
        <div className="grid gap-px">
          <dt className="note order-2 whitespace-nowrap">{t('alerts.resolved-24h')}</dt>
          <dd className={`text-18 ${counts.resolved === 0 ? 'zero' : 'font-strong text-ink-2'}`}>
            {counts.resolved}
          </dd>
        </div>
      </dl>
    </div>
  );
};
