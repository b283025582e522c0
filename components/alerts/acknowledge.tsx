import { useRef, useState } from 'react';

import { NameField } from '#components/incidents/name-field.tsx';
import { keepName } from '#components/incidents/reader-name.ts';
import { Button } from '#components/marks/button.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { Ms } from '#lib/model/time.ts';
import { request } from '#lib/view/client/http.ts';

import { useAlertRights } from './use-alert-rights.ts';

const HOUR_MS = 3_600_000;
const SPANS = ['end', '1h', '4h', '1d'] as const;
type Span = (typeof SPANS)[number];
const SPAN_MS: Readonly<Record<Span, Ms | null>> = {
  end: null,
  '1h': HOUR_MS,
  '4h': 4 * HOUR_MS,
  '1d': 24 * HOUR_MS,
};

type Acknowledged = Pick<AlertDto, 'id' | 'labels' | 'state' | 'acknowledgement'>;

/**
 * The alerts that a user can take: those that nobody takes care of, or else all of them, to hand them over. Only alerts
 * that fire can be acknowledged, and silenced ones in advance.
 */
const takeable = (alerts: readonly Acknowledged[]): readonly Acknowledged[] => {
  const open = alerts.filter(({ state }) => state === 'firing' || state === 'suppressed');
  const free = open.filter(({ acknowledgement }) => acknowledgement === null);
  return free.length > 0 ? free : open;
};

const isHandOver = ([first]: readonly Acknowledged[]): boolean => (first?.acknowledgement ?? null) !== null;

const AcknowledgeForm = ({ alerts, onSaved }: { alerts: readonly Acknowledged[]; onSaved: () => void }) => {
  const t = useTranslations();
  const form = useRef<HTMLFormElement>(null);
  const [span, setSpan] = useState<Span>('end');
  const isGiven = isHandOver(alerts);
  const ids = alerts.map(({ id }) => id);
  const save = async (by: string | null): Promise<void> => {
    const spanMs = by === null ? null : SPAN_MS[span];
    await request('post /api/alerts/acknowledge', {
      body: { alerts: ids, by, ...(spanMs === null ? {} : { forMs: spanMs }) },
    });
    onSaved();
  };
  const give = useSubmit(async () => {
    const name = String(new FormData(form.current ?? undefined).get('name')).trim();
    await save(name);
    if (!isGiven) keepName(name); // otherwise it may be a colleague's
  });
  const withdraw = useSubmit(() => save(null));
  const isBusy = give.isBusy || withdraw.isBusy;
  return (
    <form className="grid gap-4" ref={form} onSubmit={give.submit} data-testid="acknowledge-form">
      <NameField label="alerts.acknowledged-name" />
      <Segments
        label={t('silences.for')}
        values={SPANS}
        chosen={span}
        choose={setSpan}
        textOf={(each) => t(each === 'end' ? 'alerts.until-resolved' : `silences.for.${each}`)}
      />
      <Failure message={give.error ?? withdraw.error} />
      <div className="flex gap-2">
        <Button type="submit" className="primary" disabled={isBusy}>
          {t(isGiven ? 'alerts.hand-over' : 'alerts.acknowledge')}
        </Button>
        {isGiven && (
          <Button disabled={isBusy} onClick={withdraw.submit}>
            {t('alerts.withdraw')}
          </Button>
        )}
      </div>
    </form>
  );
};

/** Asks who takes care of some alerts, and until when. */
export const AcknowledgeDialog = ({
  alerts,
  onClose,
}: {
  /** Null closes the dialog. */
  alerts: readonly Acknowledged[] | null;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const taken = takeable(alerts ?? []);
  return (
    <Overlay
      open={alerts !== null}
      onClose={onClose}
      title={t(isHandOver(taken) ? 'alerts.hand-over' : 'alerts.acknowledge')}
      note={t('alerts.acknowledge-note')}
      shape="pop"
    >
      <AcknowledgeForm alerts={taken} onSaved={onClose} />
    </Overlay>
  );
};

/** Opens the dialog for some alerts; nothing if none of them fires, or at a past time. */
export const AcknowledgeButton = ({ alerts }: { alerts: readonly Acknowledged[] }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const [isAsking, setAsking] = useState(false);
  const taken = takeable(alerts);
  const { mayChangeAlerts } = useAlertRights();
  if (isPast || taken.length === 0 || !mayChangeAlerts(taken)) return null;
  return (
    <>
      <Button onClick={() => setAsking(true)}>
        {t(isHandOver(taken) ? 'alerts.hand-over' : 'alerts.acknowledge')}
      </Button>
      <AcknowledgeDialog alerts={isAsking ? alerts : null} onClose={() => setAsking(false)} />
    </>
  );
};

/** Who takes care of an alert, and until when. */
export const AcknowledgedBy = ({
  acknowledgement: { by, until },
}: {
  acknowledgement: NonNullable<AlertDto['acknowledgement']>;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  return until === null
    ? t('alerts.acknowledged-by', { by })
    : t('alerts.acknowledged-until', { by, time: clock(until) });
};
