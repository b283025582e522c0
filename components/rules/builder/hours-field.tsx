import { useId } from 'react';

import { Field } from '#components/marks/field.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { WEEK } from '#lib/model/rules/hours.ts';
import type { Hours } from '#lib/model/rules/hours.ts';
import { dayName } from '#lib/view/rule-builder/sentence.ts';

import type { BuilderForm } from './builder-form.ts';

const usualHours = (): Hours => ({
  days: WEEK.slice(0, 5),
  from: '09:00',
  to: '17:00',
  timeZone: new Intl.DateTimeFormat().resolvedOptions().timeZone,
});

/** The hours outside of which a rule notifies nobody. */
export const HoursField = ({
  form,
  error,
  change,
}: {
  form: BuilderForm;
  error: string | undefined;
  change: (part: Partial<BuilderForm>) => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const zones = useId();
  const { hours } = form;
  const set = (part: Partial<Hours>): void => change({ hours: hours && { ...hours, ...part } });
  return (
    <div className="grid gap-2">
      <label className="flex min-h-6 items-center gap-2">
        <input
          type="checkbox"
          checked={hours !== null}
          onChange={({ target }) => change({ hours: target.checked ? usualHours() : null })}
        />
        {t('builder.hours')}
      </label>
      {hours !== null && (
        <div className="ml-5.5 grid gap-2">
          <div className="seg justify-self-start" role="group" aria-label={t('builder.hours-days')}>
            {WEEK.map((day) => (
              <button
                key={day}
                type="button"
                className="max-sm:px-1.5"
                aria-pressed={hours.days.includes(day)}
                onClick={() =>
                  set({ days: WEEK.filter((each) => hours.days.includes(each) !== (each === day)) })
                }
              >
                {dayName(day, lang)}
              </button>
            ))}
          </div>
          <div className="grid grid-cols-2 gap-2 *:min-w-0 sm:grid-cols-3">
            {(['from', 'to'] as const).map((end) => (
              <Field key={end} label={t(`builder.hours-${end}`)}>
                <input
                  className="field"
                  type="time"
                  value={hours[end]}
                  onChange={({ target }) => set({ [end]: target.value })}
                />
              </Field>
            ))}
            <div className="max-sm:col-span-full">
              <Field label={t('builder.hours-zone')}>
                <input
                  className="field"
                  list={zones}
                  value={hours.timeZone}
                  onChange={({ target }) => set({ timeZone: target.value })}
                />
              </Field>
              <datalist id={zones}>
                {Intl.supportedValuesOf('timeZone').map((zone) => (
                  <option key={zone}>{zone}</option>
                ))}
              </datalist>
            </div>
          </div>
          {form.critical !== '' && (
            <label className="flex min-h-6 items-center gap-2">
              <input
                type="checkbox"
                checked={form.isCriticalAlways}
                onChange={({ target }) => change({ isCriticalAlways: target.checked })}
              />
              {t('builder.hours-critical')}
            </label>
          )}
          <p className={error === undefined ? 'note' : 'text-12 text-suspect-ink'}>
            {error ?? t('builder.hours-note')}
          </p>
        </div>
      )}
    </div>
  );
};
