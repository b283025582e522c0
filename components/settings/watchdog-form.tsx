import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { fromLines, toLines } from '#components/marks/label-text.ts';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { WatchdogDto, WatchdogWithUrlDto } from '#lib/alerting/watchdogs/api/schema.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';
import { request } from '#lib/view/client/http.ts';

const KINDS = ['period', 'cron'] as const;

const textsOf = (watchdog: WatchdogDto | null) => ({
  name: watchdog?.name ?? '',
  period: watchdog?.periodMs == null ? '1h' : formatDuration(watchdog.periodMs),
  cron: watchdog?.cron ?? '',
  timeZone: watchdog?.cron == null ? new Intl.DateTimeFormat().resolvedOptions().timeZone : watchdog.timeZone,
  grace: watchdog === null ? '5m' : formatDuration(watchdog.graceMs),
  labels: toLines(watchdog?.labels ?? {}),
});

/** Edits a watchdog: when its pings are due, and how late they may be. */
export const WatchdogForm = ({
  watchdog,
  onSaved,
}: {
  /** Null for a new one. */
  watchdog: WatchdogDto | null;
  /** @param withUrl the watchdog, if it has a new ping URL */
  onSaved: (withUrl: WatchdogWithUrlDto | null) => void;
}) => {
  const t = useTranslations();
  const [kind, setKind] = useState<(typeof KINDS)[number]>(watchdog?.cron == null ? 'period' : 'cron');
  const [texts, setTexts] = useState(() => textsOf(watchdog));
  const bound = (name: keyof typeof texts) => ({
    value: texts[name],
    onChange: ({ target }: { target: { value: string } }) => setTexts({ ...texts, [name]: target.value }),
  });
  const spanOf = (text: string): number => {
    const ms = parseSpan(text);
    if (ms === null) throw new Error(t('watchdogs.bad-duration', { text }));
    return ms;
  };
  const save = useSubmit(async () => {
    const labels = fromLines(texts.labels);
    if (labels === null) throw new Error(t('ui.rules.label-wrong'));
    const body = {
      name: texts.name.trim(),
      ...(kind === 'period'
        ? { periodMs: spanOf(texts.period) }
        : { cron: texts.cron.trim(), timeZone: texts.timeZone.trim() }),
      graceMs: spanOf(texts.grace),
      labels,
      isPaused: watchdog?.isPaused ?? false,
    };
    if (watchdog === null) return onSaved(await request('post /api/watchdogs', { body }));
    await request('put /api/watchdogs/{watchdog}', {
      watchdog: watchdog.id,
      version: watchdog.version,
      body,
    });
    return onSaved(null);
  });
  const replaceUrl = useSubmit(async () => {
    if (watchdog !== null)
      onSaved(await request('post /api/watchdogs/{watchdog}/url', { watchdog: watchdog.id, body: {} }));
  });
  return (
    <form className="grid gap-4" onSubmit={save.submit}>
      <Field label={t('ui.receiver.name')}>
        <input className="field" required maxLength={200} {...bound('name')} />
      </Field>
      <div className="flex">
        <Segments
          label={t('watchdogs.schedule')}
          values={KINDS}
          chosen={kind}
          choose={setKind}
          textOf={(each) => t(`watchdogs.kind.${each}`)}
        />
      </div>
      {kind === 'period' ? (
        <Field label={t('watchdogs.period')}>
          <input className="field font-mono" required {...bound('period')} />
        </Field>
      ) : (
        <div className="grid gap-4 sm:grid-cols-2">
          <Field label={t('watchdogs.cron')}>
            <input className="field font-mono" required placeholder="30 2 * * *" {...bound('cron')} />
          </Field>
          <Field label={t('ui.rotation.time-zone')}>
            <input className="field font-mono" required {...bound('timeZone')} />
          </Field>
        </div>
      )}
      <Field label={t('watchdogs.grace-field')}>
        <input className="field font-mono" required {...bound('grace')} />
      </Field>
      <Field label={t('ui.rules.labels')}>
        <textarea className="field font-mono" rows={2} placeholder="team: storage" {...bound('labels')} />
      </Field>
      <Failure message={save.error} />
      <div className="flex">
        <Button type="submit" className="primary" disabled={save.isBusy}>
          {t('ui.receiver.save')}
        </Button>
      </div>
      {watchdog !== null && (
        <div className="grid justify-items-start gap-2 border-t border-line-2 pt-4">
          <p className="note">{t('watchdogs.replace-note')}</p>
          <Button disabled={replaceUrl.isBusy} onClick={replaceUrl.submit}>
            {t('watchdogs.replace')}
          </Button>
          <Failure message={replaceUrl.error} />
        </div>
      )}
    </form>
  );
};
