import { useRef, useState } from 'react';
import useSWR from 'swr';

import { NameField } from '#components/incidents/name-field.tsx';
import { keepName } from '#components/incidents/reader-name.ts';
import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { LocalTimeInput } from '#components/marks/local-time-input.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { labelText } from '#components/marks/label-text.ts';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import type { SilenceDraftDto, SilenceDto, SilencePreviewDto } from '#lib/alerting/silences/api/schema.ts';
import { request } from '#lib/view/client/http.ts';
import { localInput } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { AlertMark } from './marks.tsx';

const HOUR_MS = 3_600_000;
const SPANS = { '1h': HOUR_MS, '2h': 2 * HOUR_MS, '4h': 4 * HOUR_MS, '1d': 24 * HOUR_MS } as const;
const SPAN_NAMES = ['1h', '2h', '4h', '1d'] as const;
type Span = (typeof SPAN_NAMES)[number] | 'until';

const PREVIEWED = 8;
const REFRESH_MS = 5000;

const linesOf = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');

/** The alerts that the matchers select now, refreshed while the user types. */
const Preview = ({ matchers }: { matchers: string }) => {
  const t = useTranslations();
  const lines = linesOf(useDebounced(matchers));
  const { data, error } = useSWR<SilencePreviewDto, Error>(
    lines.length === 0 ? null : ['/api/silences/preview', lines.join('\n')],
    () => request('post /api/silences/preview', { body: { matchers: lines } }),
    { keepPreviousData: true, shouldRetryOnError: false, refreshInterval: REFRESH_MS },
  );
  if (lines.length === 0) return null;
  if (error !== undefined) return <Failure message={error.message} className="text-12" />;
  if (data === undefined) return <div className="skeleton h-8" />;
  return (
    <div aria-live="polite" data-testid="silence-preview">
      <p className="font-strong">{t('silences.selects', { count: data.count })}</p>
      <ul>
        {data.alerts.slice(0, PREVIEWED).map((alert) => (
          <li
            key={alert.id}
            className="grid min-h-6 grid-cols-[96px_minmax(0,1fr)] items-center gap-x-2 text-12"
          >
            <AlertMark alert={alert} />
            <span className="truncate">
              {alert.rule} <span className="text-ink-3">{labelText(alert.labels)}</span>
            </span>
          </li>
        ))}
      </ul>
      {data.count > PREVIEWED && (
        <p className="note">{t('ui.more-like-it', { count: data.count - PREVIEWED })}</p>
      )}
    </div>
  );
};

const EndField = ({
  span,
  until,
  onSpan,
  onUntil,
}: {
  span: Span;
  until: string;
  onSpan: (span: Span) => void;
  onUntil: (until: string) => void;
}) => {
  const t = useTranslations();
  return (
    <div className="grid justify-items-start gap-1.5">
      <span className="note">{t('silences.for')}</span>
      <Segments
        label={t('silences.for')}
        values={[...SPAN_NAMES, 'until'] as const}
        chosen={span}
        choose={onSpan}
        textOf={(each) => t(`silences.for.${each}`)}
      />
      {span === 'until' && (
        <LocalTimeInput
          className="select"
          step="1"
          required
          aria-label={t('silences.until')}
          value={until}
          onChange={(event) => onUntil(event.target.value)}
        />
      )}
    </div>
  );
};

/** Creates or edits a silence. */
const SilenceForm = ({
  silence,
  matchers: given,
  onSaved,
}: {
  silence: SilenceDto | null;
  matchers: string;
  onSaved: () => void;
}) => {
  const t = useTranslations();
  const [matchers, setMatchers] = useState(given);
  const [span, setSpan] = useState<Span>(silence === null ? '2h' : 'until');
  const [until, setUntil] = useState(() =>
    localInput(silence === null ? new Date(serverNow() + SPANS['2h']) : new Date(silence.endsAt)),
  );
  const [start, setStart] = useState(() =>
    silence?.state === 'pending' ? localInput(new Date(silence.startsAt)) : '',
  );
  const isReserved = silence?.reservation !== undefined;
  const form = useRef<HTMLFormElement>(null);
  const { error, isBusy, submit } = useSubmit(async () => {
    // The edit would make a plain silence of it.
    if (isReserved && Date.parse(silence.endsAt) <= serverNow()) throw new Error(t('maintenance.too-late'));
    const fields = new FormData(form.current ?? undefined);
    const createdBy = String(fields.get('name')).trim();
    const startsAt = start === '' ? null : new Date(start);
    const body: SilenceDraftDto = {
      matchers: linesOf(matchers),
      ...(startsAt === null ? {} : { startsAt: startsAt.toISOString() }),
      ...(span === 'until' ? { endsAt: new Date(until).toISOString() } : { forMs: SPANS[span] }),
      title: String(fields.get('title')),
      createdBy,
      comment: String(fields.get('comment')),
    };
    if (silence === null) await request('post /api/silences', { body });
    else
      await request('put /api/silences/{silence}', { silence: silence.id, version: silence.version, body });
    keepName(createdBy);
    onSaved();
  });

  return (
    <form className="grid gap-4" data-testid="silence-form" ref={form} onSubmit={submit}>
      {!isReserved && (
        <>
          <Field label={t('silences.matchers')}>
            <textarea
              className="field font-mono text-12"
              rows={Math.max(3, matchers.split('\n').length)}
              required
              spellCheck={false}
              placeholder={'alertname="NodeDown"'}
              value={matchers}
              onChange={(event) => setMatchers(event.target.value)}
            />
            <span className="note">{t('silences.matchers-note')}</span>
          </Field>
          <Preview matchers={matchers} />
        </>
      )}
      <EndField span={span} until={until} onSpan={setSpan} onUntil={setUntil} />
      {silence?.state !== 'active' && (
        <Field label={t('silences.start')}>
          <LocalTimeInput
            className="field"
            step="1"
            value={start}
            onChange={(event) => setStart(event.target.value)}
          />
        </Field>
      )}
      <Field label={t('silences.maintenance-title')}>
        <input
          className="field"
          name="title"
          required={isReserved}
          maxLength={200}
          defaultValue={silence?.title}
        />
      </Field>
      <Field label={t('silences.comment')}>
        <input className="field" name="comment" maxLength={4000} defaultValue={silence?.comment} />
      </Field>
      <NameField />
      <Failure message={error} />
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t(silence === null ? 'silences.silence' : 'silences.save')}
      </Button>
    </form>
  );
};

/** The drawer with the form of a silence. */
export const SilenceDrawer = ({
  silence = null,
  matchers,
  onClose,
}: {
  /** The silence to edit; absent: a new one. */
  silence?: SilenceDto | null;
  /** The initial matchers, one per line; null closes the drawer. */
  matchers: string | null;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const isReserved = silence?.reservation !== undefined;
  return (
    <Overlay
      open={matchers !== null}
      onClose={onClose}
      title={t(
        silence === null ? 'silences.new' : isReserved ? 'maintenance.extend-title' : 'silences.edit-title',
      )}
      note={t(isReserved ? 'maintenance.extend-note' : 'silences.note')}
      shape="drawer"
    >
      <SilenceForm silence={silence} matchers={matchers ?? ''} onSaved={onClose} />
    </Overlay>
  );
};
