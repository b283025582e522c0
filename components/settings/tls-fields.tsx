import { useState } from 'react';

import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { TLS_VERSION_NAMES } from '#lib/model/targets/access.ts';
import type { WatchRequestDto } from '#lib/targets/api/schema.ts';

type Credentials = NonNullable<WatchRequestDto['credentials']>;

/** The values of `tls_config`, in a section that opens once they are needed. */
export const TlsFields = ({
  value,
  isNeeded,
  onChange,
}: {
  value: Credentials;
  isNeeded: boolean;
  onChange: (value: Credentials) => void;
}) => {
  const t = useTranslations();
  // It doesn't close by itself, which would take the field away from under the user's hands.
  const [wasNeeded, setWasNeeded] = useState(isNeeded);
  if (isNeeded && !wasNeeded) setWasNeeded(true);
  const pemField = (name: 'ca' | 'cert' | 'key') => (
    <Field label={t(`ui.watch.credentials.${name}`)}>
      <textarea
        className="field min-h-14 w-full font-mono text-12"
        rows={2}
        placeholder="-----BEGIN …"
        autoComplete="off"
        spellCheck={false}
        value={value[name] ?? ''}
        onChange={({ target }) => onChange({ ...value, [name]: target.value || undefined })}
      />
    </Field>
  );
  return (
    <details open={wasNeeded}>
      <summary className="cursor-pointer text-ink-2">{t('ui.watch.credentials.tls')}</summary>
      <div className="mt-3 grid grid-cols-2 gap-3">
        {pemField('ca')}
        <Field label={t('ui.watch.credentials.server-name')}>
          <input
            className="field w-full font-mono"
            autoComplete="off"
            spellCheck={false}
            value={value.serverName ?? ''}
            onChange={({ target }) => onChange({ ...value, serverName: target.value.trim() || undefined })}
          />
        </Field>
        <label className="col-span-2 flex items-center gap-2">
          <input
            type="checkbox"
            checked={value.insecureSkipVerify === true}
            onChange={({ target }) => onChange({ ...value, insecureSkipVerify: target.checked || undefined })}
          />
          {t('ui.watch.credentials.skip-verify')}
        </label>
        {pemField('cert')}
        {pemField('key')}
        {(['minVersion', 'maxVersion'] as const).map((name) => (
          <Field
            key={name}
            label={t(`ui.watch.credentials.${name === 'minVersion' ? 'min' : 'max'}-version`)}
          >
            <select
              className="field w-full"
              value={value[name] ?? ''}
              onChange={({ target }) =>
                onChange({ ...value, [name]: TLS_VERSION_NAMES.find((each) => each === target.value) })
              }
            >
              <option value="">{t('ui.watch.credentials.usual-version')}</option>
              {TLS_VERSION_NAMES.map((each) => (
                <option key={each} value={each}>
                  {each.replace('TLS1', 'TLS 1.')}
                </option>
              ))}
            </select>
          </Field>
        ))}
      </div>
    </details>
  );
};
