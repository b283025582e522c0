import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import type { WatchRequestDto } from '#lib/targets/api/schema.ts';

import { DnsFields } from './dns-fields.tsx';
import type { DnsSettings } from './dns-fields.tsx';
import { HttpFields } from './http-fields.tsx';
import type { HttpSettings } from './http-fields.tsx';

export type Check = HttpSettings & DnsSettings & Pick<WatchRequestDto, 'grpcService' | 'ipVersion'>;

const IP_VERSIONS = [null, 4, 6] as const;

/** Leaves out what the user entered for other kinds of target. */
export const checkFor = (kind: string, check: Check): Check => {
  const { ipVersion, grpcService, dnsName, dnsType, dnsRcode, dnsAnswers, ...http } = check;
  if (kind === 'heartbeat') return { ipVersion, ...http };
  if (kind === 'grpc') return { ipVersion, grpcService };
  if (kind === 'dns') return { ipVersion, dnsName, dnsType, dnsRcode, dnsAnswers };
  return kind === 'tcp' ? { ipVersion } : {};
};

/** What a check requests and expects; nothing for other kinds of target. */
export const CheckFields = ({
  kind,
  value,
  onChange,
}: {
  kind: string;
  value: Check;
  onChange: (change: Check) => void;
}) => {
  const t = useTranslations();
  if (!isCheck(kind)) return null;
  return (
    <>
      {kind === 'dns' && <DnsFields value={value} onChange={onChange} />}
      {kind === 'grpc' && (
        <Field label={t('ui.watch.grpc-service')}>
          <input
            className="field font-mono"
            placeholder={t('ui.watch.whole-server')}
            spellCheck={false}
            value={value.grpcService ?? ''}
            onChange={(event) => onChange({ grpcService: event.target.value })}
          />
        </Field>
      )}
      <Field label={t('ui.watch.ip-version')}>
        <select
          className="field"
          value={value.ipVersion ?? ''}
          onChange={(event) => onChange({ ipVersion: IP_VERSIONS[event.target.selectedIndex] })}
        >
          {IP_VERSIONS.map((version) => (
            <option key={version} value={version ?? ''}>
              {version === null ? t('ui.watch.any-ip') : `IPv${version}`}
            </option>
          ))}
        </select>
      </Field>
      {kind === 'heartbeat' && <HttpFields value={value} onChange={onChange} />}
    </>
  );
};
