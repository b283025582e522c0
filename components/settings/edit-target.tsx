import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Failure, useSubmit } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { CheckFields } from './check-fields.tsx';
import type { Check } from './check-fields.tsx';
import { CredentialFields } from './credential-fields.tsx';
import type { Credentials } from './credential-fields.tsx';
import { VantageField } from './vantage-field.tsx';
import type { Vantage } from './vantage-field.tsx';

export const EditTarget = ({
  target,
  onSaved,
}: {
  target: AddedTargetsDto['targets'][number];
  onSaved: () => void;
}) => {
  const t = useTranslations();
  const [name, setName] = useState(target.name);
  const [url, setUrl] = useState(`${target.scheme}://${target.address}${target.path}`);
  const [check, setCheck] = useState<Check>({});
  const [intervalMs, setIntervalMs] = useState(target.intervalMs);
  const [zone, setZone] = useState(target.zone);
  const [vantage, setVantage] = useState<Vantage>({});
  // Undefined: the stored ones stay.
  const [credentials, setCredentials] = useState<Credentials | undefined>(
    target.hasCredentials ? undefined : {},
  );
  const [, written = target.scheme, address = '', path = '/'] =
    /^(?:(\w+):\/\/)?([^/]*)(\/.*)?$/.exec(url.trim()) ?? [];
  const scheme = /^(?:https|tls|rediss)$/i.test(written) ? 'https' : 'http';
  const { error, isBusy, submit } = useSubmit(async () => {
    await request('put /api/targets/{target}', {
      target: target.id,
      body: { name, scheme, address, path, intervalMs, zone, ...check, ...vantage, credentials },
    });
    onSaved();
  });
  return (
    <form className="grid gap-3" onSubmit={submit}>
      <Field label={t('ui.watch.name')}>
        <input className="field font-mono" value={name} onChange={(event) => setName(event.target.value)} />
      </Field>
      <Field label={t('ui.watch.address')}>
        <input className="field font-mono" value={url} onChange={(event) => setUrl(event.target.value)} />
      </Field>
      {['heartbeat', 'tcp', 'exporter'].includes(target.kind) && (
        <div className="grid grid-cols-2 gap-3">
          <Field label={t('ui.watch.interval')}>
            <input
              className="field w-full"
              type="number"
              required
              min={1}
              max={60}
              step="any"
              defaultValue={(target.intervalMs ?? (target.kind === 'exporter' ? 15_000 : 1000)) / 1000}
              onChange={(event) => setIntervalMs(Math.round(1000 * Number(event.target.value)))}
            />
          </Field>
          <Field label={t('ui.watch.zone')}>
            <input
              className="field w-full"
              value={zone ?? ''}
              onChange={(event) => setZone(event.target.value)}
            />
          </Field>
        </div>
      )}
      <VantageField kind={target.kind} value={{ ...target, ...vantage }} onChange={setVantage} />
      {target.kind === 'heartbeat' && (
        <CheckFields
          value={{ ...target, ...check }}
          onChange={(change) => setCheck({ ...check, ...change })}
        />
      )}
      {credentials === undefined ? (
        <Button type="button" className="justify-self-start" onClick={() => setCredentials({})}>
          {t('ui.watch.replace-credentials')}
        </Button>
      ) : (
        target.kind !== 'tcp' && (
          <CredentialFields value={credentials} isTls={scheme === 'https'} onChange={setCredentials} />
        )
      )}
      <Button type="submit" className="primary justify-self-start" disabled={isBusy}>
        {t('ui.watch.save')}
      </Button>
      <Failure message={error} />
    </form>
  );
};
