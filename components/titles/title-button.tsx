import { useState } from 'react';

import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { titleIn, titleKey } from '#lib/model/titles.ts';
import type { TitledKind } from '#lib/model/titles.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { TitleField } from './title-field.tsx';

interface Titled {
  readonly kind: TitledKind;
  readonly id: string;
}

const TitleForm = ({ kind, id, onSaved }: Titled & { onSaved: () => void }) => {
  const t = useTranslations();
  const [title, setTitle] = useState(titleIn(useSnapshot().naming.titles, kind, id) ?? '');
  const inFile = useJson(address('/api/titles')).data?.inFile ?? [];
  const { error, isBusy, submit } = useSubmit(async () => {
    await request('put /api/titles', { body: { kind, id, title: title.trim() } });
    onSaved();
  });
  if (inFile.some((each) => each.kind === kind && each.id === titleKey(kind, id)))
    return <p>{t('titles.in-file')}</p>;
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <TitleField id={id} value={title} onChange={setTitle} />
      <p className="note">{t('titles.id-stays', { id })}</p>
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t('ui.watch.save')}
      </Button>
      <Failure message={error} />
    </form>
  );
};

/** Changes what people see instead of an id. Only for editors, and not at a past time. */
export const TitleButton = (titled: Titled) => {
  const t = useTranslations();
  if (useIsReadOnly()) return null;
  return (
    <DialogButton label={t('titles.rename')} title={t('titles.rename')} shape="pop">
      {(close) => <TitleForm {...titled} onSaved={close} />}
    </DialogButton>
  );
};
