import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { LocalTimeInput } from '#components/marks/local-time-input.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useText, useTranslations } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';
import type { RiskDto } from '#lib/risks/api/schema.ts';
import { request } from '#lib/view/client/http.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';
import { localInput } from '#lib/view/format/time.ts';

const USUAL_MS: Ms = 30 * 86_400_000;

const toTheMinute = (at: Ms): string => localInput(new Date(at)).slice(0, -3);

const Form = ({ risk: { id, limit, acceptance }, onDone }: { risk: RiskDto; onDone: () => void }) => {
  const t = useTranslations();
  const [reason, setReason] = useState(acceptance?.reason ?? '');
  const [until, setUntil] = useState(() =>
    toTheMinute(acceptance === null ? serverNow() + USUAL_MS : Date.parse(acceptance.until)),
  );
  const { error, isBusy, submit } = useSubmit(async () => {
    if (reason.trim() === '') throw new Error(t('risks.needs-reason'));
    if (!(Date.parse(until) > serverNow())) throw new Error(t('risks.needs-future'));
    const body = { reason, until: new Date(until).toISOString() };
    await request('put /api/risks/{risk}/acceptance', { risk: id, body });
    onDone();
  });
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <Field label={t('risks.reason')}>
        <input
          className="field"
          maxLength={1000}
          value={reason}
          onChange={({ target }) => setReason(target.value)}
        />
      </Field>
      <Field label={t('risks.until')}>
        <LocalTimeInput
          className="field w-auto"
          value={until}
          onChange={({ target }) => setUntil(target.value)}
        />
      </Field>
      <p className="note">{t(limit === null ? 'risks.accept-note' : 'risks.accept-limit-note')}</p>
      <Failure message={error} />
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t(acceptance === null ? 'risks.accept' : 'silences.save')}
      </Button>
    </form>
  );
};

/** Accepts a risk, or changes the reason and the date. */
export const AcceptButton = ({ risk, onChange }: { risk: RiskDto; onChange: () => void }) => {
  const t = useTranslations();
  const write = useText();
  return (
    <DialogButton
      label={t(risk.acceptance === null ? 'risks.accept' : 'silences.edit')}
      title={t('risks.accept-title')}
      note={write(risk.title)}
      shape="pop"
    >
      {(close) => (
        <Form
          risk={risk}
          onDone={() => {
            close();
            onChange();
          }}
        />
      )}
    </DialogButton>
  );
};
