import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { clusterHref, nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import { isRunbookUrl } from '#lib/model/alerts/rule-annotations.ts';
import { runbookPath } from '#lib/model/alerts/runbooks.ts';
import { withBasePath } from '#lib/model/base-path.ts';

import { AcknowledgeButton } from './acknowledge.tsx';
import { RuleLink } from './rule-link.tsx';
import { SilenceButton } from './silence-button.tsx';

const KINDS = [
  'alert.pending',
  'alert.firing',
  'alert.resolved',
  'alert.suppressed',
  'alert.unsuppressed',
  'alert.acknowledged',
] as const;
const TRANSITIONS_SHOWN = 8;
const REFRESH_MS = 5000;
const GLYPHS: Readonly<Partial<Record<EventDto['kind'], GlyphName>>> = {
  'alert.pending': 'pending',
  'alert.suppressed': 'suppressed',
  'alert.resolved': 'up',
  'alert.acknowledged': 'note',
};

const Transitions = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const { clock, since } = useTimes();
  const { data, error } = useRead(
    address('/api/events', { kind: KINDS, limit: TRANSITIONS_SHOWN, alert: alert.id }),
    0,
    `${alert.state} ${alert.acknowledgement?.at}`, // each change adds a transition
  );
  if (error !== undefined) return <p className="text-down-ink">{error.message}</p>;
  if (data === undefined) return <div className="skeleton h-16" />;
  const { events } = data;
  if (events.length === 0) return <p className="text-ink-3">{t('ui.no-events')}</p>;
  return (
    <ol className="text-12" data-testid="transitions">
      {events.map((event) => (
        <li
          key={event.id}
          className="grid min-h-6 grid-cols-[62px_16px_minmax(0,1fr)_auto] items-center gap-1"
        >
          <time className="text-ink-3" dateTime={event.at}>
            {clock(event.at)}
          </time>
          <Glyph name={GLYPHS[event.kind] ?? (alert.severity === 'critical' ? 'critical' : 'warning')} />
          <span className="truncate">{event.title.text}</span>
          <span className="text-ink-3">{since(event.at)}</span>
        </li>
      ))}
    </ol>
  );
};

const Pairs = ({ title, pairs }: { title: string; pairs: Readonly<Record<string, string>> }) => {
  const entries = Object.entries(pairs);
  if (entries.length === 0) return null;
  return (
    <div className="min-w-0">
      <h3 className="note mb-1">{title}</h3>
      <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-3 gap-y-0.5 text-12">
        {entries.map(([name, value]) => (
          <div key={name} className="contents">
            <dt className="font-mono text-ink-3">{name}</dt>
            <dd className="break-words">{value}</dd>
          </div>
        ))}
      </dl>
    </div>
  );
};

/** A link to the instructions for an alert: those that its rule names in the usual annotation, or else our own. */
export const Runbook = ({
  annotations,
  name,
}: Pick<AlertDto, 'annotations'> & { readonly name?: string | undefined }) => {
  const t = useTranslations();
  const { runbook_url: named = '' } = annotations;
  const own = runbookPath(name);
  const url = isRunbookUrl(named) ? named : own && withBasePath(own);
  return url !== null ? (
    <a href={url} target="_blank" rel="noreferrer" className="btn">
      {t('alerts.runbook')}
    </a>
  ) : null;
};

/** For each receiver, whether and why it was notified, and what happens next. */
const Notifications = ({ alert }: { alert: AlertDto }) => {
  const t = useTranslations();
  const write = useText();
  const between = useBetween();
  const { data, error } = useRead(
    address('/api/alerts/{alert}/notifications', { alert: alert.id }),
    REFRESH_MS,
    `${alert.state} ${alert.acknowledgement?.at}`,
  );
  if (error !== undefined) return <p className="text-down-ink">{error.message}</p>;
  if (data === undefined || data.notifications.length === 0) return null;
  return (
    <div data-testid="notifications">
      <h3 className="note mb-1">{t('alerts.notifications')}</h3>
      <ul>
        {data.notifications.map(({ receiver, isSent, texts }, i) => (
          <li key={i} className="flex flex-wrap items-baseline gap-x-3 py-0.5">
            <span className={isSent ? 'font-strong' : 'text-ink-2'}>{receiver}</span>
            <span className="min-w-0 break-words text-ink-2">{texts.map(write).join(between)}</span>
          </li>
        ))}
      </ul>
    </div>
  );
};

/**
 * The details of one alert: its cause, labels, annotations, rule and recent transitions.
 * @param levels all alerts of its row, which are acknowledged together
 */
export const AlertDetail = ({ alert, levels }: { alert: AlertDto; levels: readonly AlertDto[] }) => {
  const t = useTranslations();
  return (
    <section
      aria-label={t('alerts.details', { rule: alert.rule })}
      className="grid gap-3 py-2 whitespace-normal"
      data-testid="alert-detail"
    >
      <p>
        <span className="note">{t('alerts.explain')}</span> {alert.explain.text}
      </p>
      {alert.expr !== null && (
        <details className="text-12">
          <summary className="cursor-pointer text-ink-2">{t('ui.rules.show-expr')}</summary>
          <code className="font-mono wrap-anywhere">{alert.expr}</code>
        </details>
      )}
      <Notifications alert={alert} />
      <div className="grid gap-x-8 gap-y-3 lg:grid-cols-[1fr_1fr_1.3fr]">
        <Pairs title={t('alerts.labels')} pairs={alert.labels} />
        <Pairs title={t('alerts.annotations')} pairs={alert.annotations} />
        <div className="min-w-0">
          <h3 className="note mb-1">{t('alerts.transitions')}</h3>
          <Transitions alert={alert} />
        </div>
      </div>
      <div className="flex flex-wrap gap-2">
        <AcknowledgeButton alerts={levels} />
        {alert.state !== 'suppressed' && <SilenceButton alerts={[alert]} label="silences.silence" />}
        <Runbook annotations={alert.annotations} name={alert.labels.alertname} />
        <RuleLink alert={alert} className="btn">
          {t('alerts.open-rule', { rule: alert.rule })}
        </RuleLink>
        {alert.node !== null && (
          <Link href={nodeHref(alert.node)} className="btn">
            {t('alerts.open-node', { node: alert.node })}
          </Link>
        )}
        {alert.cluster !== null && (
          <Link href={clusterHref(alert.cluster)} className="btn">
            {t('alerts.open-cluster', { cluster: alert.cluster })}
          </Link>
        )}
      </div>
    </section>
  );
};
