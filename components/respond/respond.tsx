'use client';

import { useRef, useState } from 'react';

import { Runbook } from '#components/alerts/alert-detail.tsx';
import { AlertMark } from '#components/alerts/marks.tsx';
import { NameField } from '#components/incidents/name-field.tsx';
import { keepName } from '#components/incidents/reader-name.ts';
import { Button } from '#components/marks/button.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { Link } from '#components/shell/link.tsx';
import { useJson } from '#components/shell/read.ts';
import { LangProvider, useText, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { request } from '#lib/view/client/http.ts';

const SILENCED_MS = 2 * 3_600_000;

type Action = 'acknowledge' | 'silence';

const AlertList = ({ alerts }: { alerts: readonly (AlertDto & { where: string })[] }) => {
  const t = useTranslations();
  const write = useText();
  return (
    <ul>
      {alerts.map((alert) => (
        <li key={alert.id} className="grid gap-0.5 border-b border-line py-2">
          <span className="flex flex-wrap items-center gap-x-3">
            <AlertMark alert={alert} />
            <b>{alert.rule}</b>
            <span className="text-ink-2">{alert.where}</span>
          </span>
          {alert.annotations.summary !== undefined && <span>{alert.annotations.summary}</span>}
          <span>
            <Runbook annotations={alert.annotations} name={alert.labels.alertname} />
          </span>
          <span className="text-12 text-ink-3">
            {write(alert.explain)}{' '}
            {alert.acknowledgement !== null && t('alerts.acknowledged-by', { by: alert.acknowledgement.by })}
          </span>
        </li>
      ))}
    </ul>
  );
};

const Responses = ({ token }: { token: string }) => {
  const t = useTranslations();
  const form = useRef<HTMLFormElement>(null);
  const [done, setDone] = useState<Action | null>(null);
  const [failure, setFailure] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const { data, error, mutate } = useJson(address('/api/responses/{token}', { token }));
  const respond = (action: Action): void => {
    if (form.current?.reportValidity() !== true) return;
    const by = String(new FormData(form.current).get('name')).trim();
    const span = action === 'silence' ? { forMs: SILENCED_MS } : {};
    setBusy(true);
    setFailure(null);
    request('post /api/responses/{token}', { token, body: { action, by, ...span } })
      .then(async () => {
        keepName(by);
        setDone(action);
        await mutate();
      })
      .catch((cause: unknown) => setFailure(messageOf(cause)))
      .finally(() => setBusy(false));
  };
  if (error !== undefined) return <Failure message={messageOf(error)} />;
  if (data === undefined) return <div className="skeleton h-40" role="status" aria-label={t('ui.loading')} />;
  const { alerts } = data;
  return (
    <>
      <h1 className="verdict" aria-live="polite">
        {done !== null
          ? t(`respond.done.${done}`)
          : alerts.length === 0
            ? t('respond.none')
            : t('respond.title', { count: alerts.length })}
      </h1>
      <AlertList alerts={alerts} />
      {done === null && alerts.length > 0 && (
        <form
          ref={form}
          className="grid gap-4"
          onSubmit={(event) => {
            event.preventDefault();
            respond('acknowledge');
          }}
        >
          <NameField />
          <Failure message={failure} />
          <div className="flex flex-wrap gap-2">
            <Button type="submit" className="primary" disabled={isBusy}>
              {t('alerts.acknowledge')}
            </Button>
            <Button disabled={isBusy} onClick={() => respond('silence')}>
              {t('respond.silence', { forMs: SILENCED_MS })}
            </Button>
          </div>
          <p className="note">{t('alerts.acknowledge-note')}</p>
        </form>
      )}
      <Link href="/alerts" className="text-ink-2 underline">
        {t('respond.all')}
      </Link>
    </>
  );
};

/** The page behind the link in a message. It only shows the alerts until a button is pressed. */
export const Respond = ({ lang, token }: { lang: Lang; token: string }) => (
  <LangProvider value={lang}>
    <main className="mx-auto grid max-w-xl content-start gap-5 p-5">
      <Responses token={token} />
    </main>
  </LangProvider>
);
