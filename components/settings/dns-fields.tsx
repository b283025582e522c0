import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { DNS_RCODES, DNS_TYPES, EXAMPLE_RECORDS } from '#lib/model/targets/dns-check.ts';
import type { WatchRequestDto } from '#lib/targets/api/schema.ts';

export type DnsSettings = Pick<WatchRequestDto, 'dnsName' | 'dnsType' | 'dnsRcode' | 'dnsAnswers'>;

const linesOf = (text: string): string[] => text.split('\n').flatMap((line) => line.trim() || []);

/** The query of a DNS check, and what it expects. */
export const DnsFields = ({
  value,
  onChange,
}: {
  value: DnsSettings;
  onChange: (change: DnsSettings) => void;
}) => {
  const t = useTranslations();
  const { dnsName = '', dnsType = 'A', dnsRcode = 'NOERROR', dnsAnswers = [] } = value;
  return (
    <>
      <Field label={t('ui.watch.dns-name')}>
        <input
          className="field font-mono"
          required
          placeholder="db.example.com"
          spellCheck={false}
          value={dnsName}
          onChange={(event) => onChange({ dnsName: event.target.value })}
        />
      </Field>
      <div className="grid grid-cols-2 gap-3">
        <Field label={t('ui.watch.dns-type')}>
          <select
            className="field w-full"
            value={dnsType}
            onChange={(event) => onChange({ dnsType: DNS_TYPES[event.target.selectedIndex] })}
          >
            {DNS_TYPES.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </Field>
        <Field label={t('ui.watch.dns-rcode')}>
          <select
            className="field w-full"
            value={dnsRcode}
            onChange={(event) => onChange({ dnsRcode: DNS_RCODES[event.target.selectedIndex] })}
          >
            {DNS_RCODES.map((each) => (
              <option key={each}>{each}</option>
            ))}
          </select>
        </Field>
      </div>
      <Field label={t('ui.watch.dns-answers')}>
        <textarea
          className="field min-h-14 font-mono text-12"
          rows={2}
          placeholder={EXAMPLE_RECORDS[dnsType]}
          spellCheck={false}
          defaultValue={dnsAnswers.join('\n')}
          onChange={(event) => onChange({ dnsAnswers: linesOf(event.target.value) })}
        />
      </Field>
    </>
  );
};
