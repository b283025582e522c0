import { useState } from 'react';
import { toast } from 'sonner';

import { Button } from '#components/marks/button.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Failure, showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { SilenceDraftDto, SilenceDto } from '#lib/alerting/silences/api/schema.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { SilenceButton } from './silence-button.tsx';
import { SilenceDrawer } from './silence-form.tsx';
import { useAlertRights } from './use-alert-rights.ts';

const REFRESH_MS = 5000;
const UNDO_MS = 15_000;

const stateOf = ({ state, reservation }: SilenceDto): SilenceDto['state'] | 'maintenance' | 'overdue' =>
  reservation !== 'held' ? state : state === 'expired' ? 'overdue' : 'maintenance';

const MARKS: Readonly<Record<ReturnType<typeof stateOf>, readonly [GlyphName, string]>> = {
  active: ['suppressed', 'text-unknown-ink'],
  pending: ['pending', 'text-suspect-ink'],
  expired: ['up', 'text-ink-3'],
  maintenance: ['maintenance', 'text-maint'],
  overdue: ['warning', 'text-suspect-ink'],
};

/** Ends a silence and offers to undo that. */
const useExpire = (refresh: () => void) => {
  const t = useTranslations();
  return (silence: SilenceDto): void => {
    const { id, version, matchers, startsAt, endsAt, createdBy, comment, title } = silence;
    const body: SilenceDraftDto = { matchers, startsAt, endsAt, createdBy, comment, title };
    const undo = (): void => {
      // The end is the next version.
      request('put /api/silences/{silence}', { silence: id, version: version + 1, body }).then(
        refresh,
        showFailure,
      );
    };
    request('delete /api/silences/{silence}', { silence: id, version }).then(() => {
      refresh();
      // Nodes are reserved only after a check, which an undo would skip.
      if (silence.reservation !== undefined) toast(t('maintenance.ended'));
      else toast(t('silences.ended'), { duration: UNDO_MS, action: { label: t('ui.undo'), onClick: undo } });
    }, showFailure);
  };
};

/** When a silence starts and ends, relative to now. */
const Span = ({ silence }: { silence: SilenceDto }) => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  if (now === 0) return null;
  const at = silence.state === 'pending' ? silence.startsAt : silence.endsAt;
  const awayMs = Math.abs(Math.floor((Date.parse(at) - now) / 1000) * 1000);
  if (stateOf(silence) === 'overdue') return t('maintenance.overdue', { to: clock(at) });
  return t(`silences.span.${silence.state}`, { awayMs, time: clock(at) });
};

const Row = ({
  silence,
  alerts,
  onExpire,
  onEdit,
}: {
  silence: SilenceDto;
  /** How many alerts it suppresses. */
  alerts: number | undefined;
  /** Null: the page shows a past time, the silence is over, or the reader may not change it. */
  onExpire: (() => void) | null;
  onEdit: () => void;
}) => {
  const t = useTranslations();
  const state = stateOf(silence);
  const [glyph, ink] = MARKS[state];
  const by = silence.comment === '' ? silence.createdBy : `${silence.createdBy}: ${silence.comment}`;
  return (
    <li
      className="grid grid-cols-[104px_minmax(0,1fr)] items-baseline gap-x-2 gap-y-1 border-b border-line py-1.5 @xl:grid-cols-[118px_minmax(0,1fr)_auto]"
      data-silence={state}
    >
      <Marked glyph={glyph} ink={ink} word={t(`silences.${state}`)} />
      <div className="min-w-0">
        {silence.title !== '' && <p className="font-strong">{silence.title}</p>}
        <p className="font-mono text-12 break-words">{silence.matchers.join(', ')}</p>
        <p className="text-12 break-words text-ink-2">
          <Span silence={silence} />
          {silence.state === 'active' && alerts !== undefined && (
            <> · {t('silences.suppresses', { count: alerts })}</>
          )}
          <span className="text-ink-3"> · {by}</span>
        </p>
        {silence.isUnstored === true && <p className="text-12 text-suspect-ink">{t('silences.unstored')}</p>}
      </div>
      {onExpire !== null && (
        <div className="flex gap-2 @max-xl:col-start-2">
          {state !== 'overdue' && (
            <Button onClick={onEdit}>
              {t(state === 'maintenance' ? 'maintenance.extend' : 'silences.edit')}
            </Button>
          )}
          <Button onClick={onExpire}>
            {t(silence.reservation === undefined ? 'silences.expire' : 'maintenance.end')}
          </Button>
        </div>
      )}
    </li>
  );
};

/** Silences and maintenances, with the buttons to change them. */
export const SilenceList = ({
  silences,
  silenced,
  refresh,
}: {
  silences: readonly SilenceDto[];
  silenced?: AlertsDto['silenced'];
  refresh: () => void;
}) => {
  const { isPast } = useInstant();
  const [edited, setEdited] = useState<SilenceDto | null>(null);
  const expire = useExpire(refresh);
  const { mayChangeSilence } = useAlertRights();
  return (
    <>
      <ul className="@container">
        {silences.map((silence) => (
          <Row
            key={silence.id}
            silence={silence}
            alerts={silenced && (silenced[silence.id] ?? 0)}
            onExpire={
              isPast || stateOf(silence) === 'expired' || !mayChangeSilence(silence)
                ? null
                : () => expire(silence)
            }
            onEdit={() => setEdited(silence)}
          />
        ))}
      </ul>
      <SilenceDrawer
        silence={edited}
        matchers={edited === null ? null : edited.matchers.join('\n')}
        onClose={() => setEdited(null)}
      />
    </>
  );
};

/** Silences that are active, pending or expired in the last days, at the page's time. */
export const Silences = ({ silenced, changed }: Pick<AlertsDto, 'silenced'> & { changed: unknown }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const { data, error, refresh } = useRead(address('/api/silences'), REFRESH_MS, changed);
  const [isExpiredShown, setExpiredShown] = useState(false);
  const silences = data?.silences ?? [];
  const expired = silences.filter((each) => stateOf(each) === 'expired');
  const current = silences.filter((each) => stateOf(each) !== 'expired');
  const shown = isExpiredShown ? silences : current;
  return (
    <section className="mt-3.5 border-t border-line-2 pt-2.5" id="silences" data-testid="silences">
      <SectionHead title={t('silences.title')} className="flex-wrap">
        {current.length === 0 && data !== undefined && (
          <span className="note">{t(isPast ? 'silences.none-then' : 'silences.none')}</span>
        )}
        <span className="ml-auto flex flex-wrap gap-2">
          {expired.length > 0 && (
            <Button
              className="ghost"
              aria-expanded={isExpiredShown}
              onClick={() => setExpiredShown(!isExpiredShown)}
            >
              {t('silences.show-expired', { count: expired.length })}
            </Button>
          )}
          <SilenceButton alerts={[]} label="silences.new" />
        </span>
      </SectionHead>
      <Failure message={error?.message} />
      <SilenceList silences={shown} {...{ silenced, refresh }} />
    </section>
  );
};
