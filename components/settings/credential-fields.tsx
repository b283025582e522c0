import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { SASL_MECHANISMS } from '#lib/model/targets/access.ts';
import type { WatchRequestDto } from '#lib/targets/api/schema.ts';
import type { SystemForm } from '#lib/model/targets/system-form.ts';

import { PairsField } from './pairs-field.tsx';

export type Credentials = NonNullable<WatchRequestDto['credentials']>;

const MECHANISMS = SASL_MECHANISMS.filter((each) => each !== 'OAUTHBEARER');

/** The login for a target, and its certificates if it has TLS. Empty fields are left out of the value. */
export const CredentialFields = ({
  value,
  isTls,
  form = {},
  isMysqlLogin,
  onChange,
}: {
  value: Credentials;
  isTls: boolean;
  /** That of the target's system, as far as it is known. */
  form?: SystemForm | undefined;
  isMysqlLogin: boolean;
  onChange: (value: Credentials) => void;
}) => {
  const t = useTranslations();
  const propsOf = (name: Exclude<keyof Credentials, 'headers' | 'saslMechanism' | 'insecureSkipVerify'>) => ({
    value: value[name] ?? '',
    spellCheck: false,
    onChange: (event: { target: { value: string } }) =>
      onChange({ ...value, [name]: event.target.value || undefined }),
  });
  return (
    <div className="grid gap-3">
      {isMysqlLogin && <p className="note">{t('ui.watch.credentials.mysql')}</p>}
      {isTls &&
        (['ca', 'cert', 'key'] as const).map((name) => (
          <Field key={name} label={t(`ui.watch.credentials.${name}`)}>
            <textarea
              className="field min-h-14 font-mono text-12"
              rows={2}
              placeholder="-----BEGIN …"
              autoComplete="off"
              {...propsOf(name)}
            />
          </Field>
        ))}
      <Field label={t('ui.watch.credentials.username')}>
        <input className="field" autoComplete="off" {...propsOf('username')} />
      </Field>
      {(isMysqlLogin ? (['password'] as const) : (['password', 'token'] as const)).map((name) => (
        <Field key={name} label={t(`ui.watch.credentials.${name}`)}>
          <input className="field" type="password" autoComplete="new-password" {...propsOf(name)} />
        </Field>
      ))}
      {(form.settings?.includes('sasl_mechanism') === true || value.saslMechanism !== undefined) && (
        <Field label={t('ui.watch.credentials.mechanism')}>
          <select
            className="field"
            value={value.saslMechanism ?? ''}
            onChange={({ target }) =>
              onChange({ ...value, saslMechanism: MECHANISMS.find((each) => each === target.value) })
            }
          >
            <option value="">{t('ui.watch.credentials.any-mechanism')}</option>
            {MECHANISMS.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </Field>
      )}
      <details hidden={isMysqlLogin}>
        <summary className="cursor-pointer text-ink-2">{t('ui.watch.credentials.headers')}</summary>
        <div className="mt-3">
          <PairsField
            label={t('ui.watch.credentials.headers-note')}
            example="X-Api-Key: …"
            initial={value.headers}
            onChange={(headers) =>
              onChange({ ...value, headers: Object.keys(headers).length === 0 ? undefined : headers })
            }
          />
        </div>
      </details>
    </div>
  );
};
