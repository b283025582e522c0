import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { LocalTimeInput } from '#components/marks/local-time-input.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { ReceiverDto, RotationDraftDto, RotationDto } from '#lib/alerting/receivers/api/schema.ts';
import { request } from '#lib/view/client/http.ts';
import { localInput } from '#lib/view/format/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

type Receivers = readonly Pick<ReceiverDto, 'id' | 'name'>[];

const ReceiverSelect = ({
  receivers,
  label,
  ...select
}: React.ComponentProps<'select'> & { receivers: Receivers; label: string }) => (
  <select className="field" aria-label={label} {...select}>
    <option value="">–</option>
    {receivers.map(({ id, name }) => (
      <option key={id} value={id}>
        {name}
      </option>
    ))}
  </select>
);

interface Override {
  readonly receiver: string;
  /** In the browser's time zone, as its inputs write it. */
  readonly from: string;
  readonly to: string;
}

const Overrides = ({
  receivers,
  overrides,
  onChange,
}: {
  receivers: Receivers;
  overrides: readonly Override[];
  onChange: (overrides: readonly Override[]) => void;
}) => {
  const t = useTranslations();
  const edit = (place: number, change: Partial<Override>): void =>
    onChange(overrides.map((each, i) => (i === place ? { ...each, ...change } : each)));
  return (
    <fieldset className="grid justify-items-start gap-2">
      <legend className="note mb-1">{t('ui.rotation.overrides')}</legend>
      {overrides.map(({ receiver, from, to }, i) => (
        <div key={i} className="flex flex-wrap items-end gap-2">
          <ReceiverSelect
            receivers={receivers}
            required
            label={t('ui.rotation.overrides')}
            value={receiver}
            onChange={(event) => edit(i, { receiver: event.target.value })}
          />
          {(['from', 'to'] as const).map((end) => (
            <LocalTimeInput
              key={end}
              className="select"
              required
              aria-label={t(`ui.rotation.${end}`)}
              value={{ from, to }[end]}
              onChange={(event) => edit(i, { [end]: event.target.value })}
            />
          ))}
          <Button onClick={() => onChange(overrides.toSpliced(i, 1))}>{t('ui.watch.remove')}</Button>
        </div>
      ))}
      <Button onClick={() => onChange([...overrides, { receiver: '', from: '', to: '' }])}>
        {t('ui.rotation.add-override')}
      </Button>
    </fieldset>
  );
};

/** The last full hour, without a time zone. */
const thisHour = (): string => `${localInput(new Date(serverNow())).slice(0, 13)}:00`;

/** Edits an on-call rotation: who takes turns, when they hand over, and who stands in. */
export const RotationForm = ({
  rotation,
  receivers,
  onSaved,
}: {
  /** Null for a new rotation. */
  rotation: RotationDto | null;
  receivers: Receivers;
  onSaved: () => void;
}) => {
  const t = useTranslations();
  const [name, setName] = useState(rotation?.name ?? '');
  const [order, setOrder] = useState<readonly string[]>(rotation?.receivers ?? []);
  const [starts, setStarts] = useState(rotation?.starts ?? thisHour);
  const [every, setEvery] = useState<RotationDraftDto['every']>(rotation?.every ?? 'week');
  const [timeZone, setTimeZone] = useState(
    rotation?.timeZone ?? new Intl.DateTimeFormat().resolvedOptions().timeZone,
  );
  const [overrides, setOverrides] = useState<readonly Override[]>(() =>
    (rotation?.overrides ?? []).map(({ receiver, from, to }) => ({
      receiver,
      from: localInput(new Date(from)).slice(0, 16),
      to: localInput(new Date(to)).slice(0, 16),
    })),
  );
  const { error, isBusy, submit } = useSubmit(async () => {
    const body: RotationDraftDto = {
      name: name.trim(),
      receivers: [...order],
      starts,
      every,
      timeZone: timeZone.trim(),
      overrides: overrides.map(({ receiver, from, to }) => ({
        receiver,
        from: new Date(from).toISOString(),
        to: new Date(to).toISOString(),
      })),
    };
    if (rotation === null) await request('post /api/rotations', { body });
    else
      await request('put /api/rotations/{rotation}', {
        rotation: rotation.id,
        version: rotation.version,
        body,
      });
    onSaved();
  });
  /** Replaces a receiver in the order; an empty one leaves it. */
  const place = (i: number, receiver: string): void =>
    setOrder([...order.slice(0, i), ...(receiver === '' ? [] : [receiver]), ...order.slice(i + 1)]);
  return (
    <form className="grid gap-4" onSubmit={submit} data-testid="rotation-form">
      <Field label={t('ui.receiver.name')}>
        <input
          className="field"
          required
          maxLength={200}
          value={name}
          onChange={(event) => setName(event.target.value)}
        />
      </Field>
      <fieldset className="grid gap-2">
        <legend className="note mb-1">{t('ui.rotation.receivers')}</legend>
        {[...order, ''].map((receiver, i) => (
          <ReceiverSelect
            key={i}
            receivers={receivers}
            required={i === 0}
            label={`${t('ui.rotation.receivers')} ${i + 1}`}
            value={receiver}
            onChange={(event) => place(i, event.target.value)}
          />
        ))}
      </fieldset>
      <Segments
        label={t('ui.rotation.every')}
        values={['week', 'day'] as const}
        chosen={every}
        choose={setEvery}
        textOf={(each) => t(`ui.rotation.every.${each}`)}
      />
      <div className="grid grid-cols-[auto_minmax(0,1fr)] gap-3">
        <Field label={t('ui.rotation.starts')}>
          <input
            className="field"
            type="datetime-local"
            required
            value={starts}
            onChange={(event) => setStarts(event.target.value)}
          />
        </Field>
        <Field label={t('ui.rotation.time-zone')}>
          <input
            className="field"
            required
            value={timeZone}
            onChange={(event) => setTimeZone(event.target.value)}
          />
        </Field>
      </div>
      <Overrides
        receivers={receivers.filter(({ id }) => order.includes(id))}
        overrides={overrides}
        onChange={setOverrides}
      />
      <Failure message={error} />
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t('ui.receiver.save')}
      </Button>
    </form>
  );
};
