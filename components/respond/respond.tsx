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
import { LangProvider, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { LinkedAlertsDto } from '#lib/alerting/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { request } from '#lib/view/client/http.ts';

const SILENCED_MS = 2 * 3_600_000;

type Action = 'acknowledge' | 'silence';

type Topic = LinkedAlertsDto['topics'][number];

const Links = ({ topic: { url, isIncident, runbook } }: { topic: Topic }) => {
  const t = useTranslations();
  return (
    <span className="flex flex-wrap gap-2">
      {/^https?:\/\//i.test(url) && (
        <a href={url} className="btn">
          {t('notice.open', { isIncident: isIncident ? 'yes' : 'no' })}
        </a>
      )}
      <Runbook annotations={runbook === null ? {} : { runbook_url: runbook }} />
    </span>
  );
};

/** @param Title the first one heads the page */
const TopicText = ({ topic, Title }: { topic: Topic; Title: 'h1' | 'h2' }) => {
  const t = useTranslations();
  const { severity, title, details, cause, next } = topic;
  return (
    <section className="grid gap-2 border-b border-line pb-4 wrap-anywhere">
      <AlertMark alert={{ state: 'firing', severity }} />
      <Title className={Title === 'h1' ? 'verdict' : 'font-semibold'}>{title}</Title>
      {details.map((text) => (
        <p key={text} className="text-ink-2">
          {text}
        </p>
      ))}
      {(
        [
          ['notice.cause', cause],
          ['notice.next', next],
        ] as const
      ).map(
        ([label, text]) =>
          text !== null && (
            <p key={label}>
              <span className="text-ink-3">{t(label)}</span>
              {text}
            </p>
          ),
      )}
      <Links topic={topic} />
    </section>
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
  const { alerts, topics } = data;
  const by = [...new Set(alerts.flatMap(({ acknowledgement }) => acknowledgement?.by ?? []))].join(', ');
  return (
    <>
      {topics.length === 0 && <h1 className="verdict">{t('respond.none')}</h1>}
      {topics.map((topic, i) => (
        <TopicText key={i} topic={topic} Title={i === 0 ? 'h1' : 'h2'} />
      ))}
      <p role="status" className="text-ink-2 empty:hidden">
        {done !== null && <b className="block text-ink">{t(`respond.done.${done}`)}</b>}
        {alerts.length > 0 &&
          [[...new Set(alerts.map(({ rule }) => rule))].join(', '), by && t('alerts.acknowledged-by', { by })]
            .filter(Boolean)
            .join(' · ')}
      </p>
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
