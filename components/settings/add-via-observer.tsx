import { useState } from 'react';
import { toast } from 'sonner';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AddressReportDto } from '#lib/targets/api/schema.ts';
import { address as apiAddress } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { CredentialFields } from './credential-fields.tsx';
import type { Credentials } from './credential-fields.tsx';

/** Adds an address that this instance doesn't reach, so that the user has to say what runs there. */
export const AddViaObserver = ({
  report: { address, scheme },
  typed,
  onAdded,
}: {
  report: AddressReportDto;
  typed: string;
  onAdded: () => void;
}) => {
  const t = useTranslations();
  const { observers = [], systems = [] } = useJson(apiAddress('/api/observers')).data ?? {};
  const [chosen, setChosen] = useState<string>();
  const [kind, setKind] = useState('heartbeat');
  const [name, setName] = useState('');
  const [credentials, setCredentials] = useState<Credentials>({});
  const via = chosen ?? observers[0]?.name;
  const { error, isBusy, submit } = useSubmit(async () => {
    const path = typed.trim().replace(/^(?:\w+:\/\/)?[^/]*\/?/, '/');
    await request('post /api/targets', {
      body: { kind, address, scheme, path, name, via, ...(kind === 'tcp' ? {} : { credentials }) },
    });
    toast(t('ui.watch.added', { address, name }));
    onAdded();
  });
  if (via === undefined) return null;
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <Field label={t('observers.from')}>
        <select className="field" value={via} onChange={({ target }) => setChosen(target.value)}>
          {observers.map((each) => (
            <option key={each.name} value={each.name}>
              {t('observers.from.only', { name: each.name })}
            </option>
          ))}
        </select>
      </Field>
      <Field label={t('ui.watch.as')}>
        <select className="field" value={kind} onChange={({ target }) => setKind(target.value)}>
          <option value="heartbeat">{t('ui.watch.kind.heartbeat')}</option>
          <option value="tcp">{t('ui.watch.kind.tcp')}</option>
          {systems.map(({ id, name: system }) => (
            <option key={id} value={id}>
              {t('ui.watch.kind.system', { system })}
            </option>
          ))}
        </select>
      </Field>
      <Field label={t('ui.watch.name')}>
        <input
          className="field font-mono"
          required
          pattern="[a-z0-9][a-z0-9._\-]{0,62}"
          title={t('ui.watch.name-rule')}
          value={name}
          onChange={({ target }) => setName(target.value)}
        />
      </Field>
      {kind !== 'tcp' && (
        <CredentialFields value={credentials} isTls={scheme === 'https'} onChange={setCredentials} />
      )}
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t('ui.watch.do', { name })}
      </Button>
      <Failure message={error} />
    </form>
  );
};
