import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import type { Ms } from '#lib/model/time.ts';

const OFFERED: readonly Ms[] = [60_000, 300_000, 3_600_000];

/** How often each member of a cluster gets a read. 0: never. Null: the default. */
export const ReadCheckField = ({
  stored,
  onChange,
}: {
  stored: Ms | null;
  onChange: (value: Ms | null) => void;
}) => {
  const t = useTranslations();
  // The API takes other intervals, too.
  const intervals = [...new Set(stored ? [...OFFERED, stored] : OFFERED)].toSorted((a, b) => a - b);
  return (
    <Field label={t('ui.watch.read-check')}>
      <select
        className="field"
        defaultValue={stored ?? ''}
        onChange={({ target: { value } }) => onChange(value === '' ? null : Number(value))}
      >
        <option value="">{t('ui.watch.read-default', { everyMs: CLIENT_CHECK.calmMs })}</option>
        {intervals.map((everyMs) => (
          <option key={everyMs} value={everyMs}>
            {t('ui.watch.read-every', { everyMs })}
          </option>
        ))}
        <option value={0}>{t('ui.watch.read-off')}</option>
      </select>
    </Field>
  );
};
